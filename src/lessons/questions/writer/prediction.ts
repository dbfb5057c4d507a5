import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import { notesOfType } from '../../kit/observations.ts';
import type { Prediction } from '../../kit/question.ts';
import { canChooseMoment, KILL_WRITER, PLANNED_CRASHES } from './crash-moments.ts';
import { awaitsReadBack } from './endings.ts';

const CHOICES = {
  survives: 'It survives',
  lost: 'It is discarded',
  torn: 'Half of it is applied',
  depends: 'It depends',
};

export const prediction: Prediction = {
  prompt: {
    id: 'writer.prompt',
    claim: {},
    headline: 'The writer crashes during this write. What happens to it?',
    detail:
      'Its redo records are sent, but no ack has arrived yet. A failover will make a read replica the writer.',
    subject: {
      parts: ['machine:W', 'messages:redo'],
      label: 'about to crash',
      phrase: 'The writer',
    },
  },
  choices: Object.values(CHOICES),
  depends: { choice: CHOICES.depends, results: [CHOICES.survives, CHOICES.lost] },
  plannedActs: PLANNED_CRASHES,
  test: (moment) => (canChooseMoment(moment) ? undefined : KILL_WRITER),
  observe(notes, moment) {
    if (awaitsReadBack(moment)) return null;
    const [recovery] = notesOfType(notes, 'recovery-points');
    if (!recovery) return null;
    const commit = notesOfType(notes, 'commit-queued', 0, recovery.timeUs).at(-1);
    const [opened] = notesOfType(notes, 'volume-opened', recovery.timeUs);
    if (!commit || !opened) return null;
    // If the first recovery was interrupted, a later one may have kept less.
    const attempts = notesOfType(notes, 'recovery-points', 0, opened.timeUs);
    return attempts.every((each) => isKeptByRecovery(each, commit.lsn))
      ? CHOICES.survives
      : CHOICES.lost;
  },
};
