import { notesOfType } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

const CHOICES = { survives: 'It survives', lost: 'It is lost', torn: 'Half of it is applied' };

export const prediction: Prediction = {
  prompt: {
    headline: 'The writer crashes now. What happens to this write?',
    detail:
      'Its redo records are sent, but no ack has arrived. A failover will make a read replica the writer.',
  },
  choices: Object.values(CHOICES),
  plannedActs: ['W', 'A1', 'A2'].map((target) => ({ op: 'crash', target })),
  outlines: [{ ids: ['W'], label: 'crashes' }],
  observe(notes) {
    const [recovery] = notesOfType(notes, 'recovery-points');
    if (!recovery) return null;
    const commit = notesOfType(notes, 'commit-queued', 0, recovery.timeUs).at(-1);
    const [opened] = notesOfType(notes, 'volume-opened', recovery.timeUs);
    if (!commit || !opened) return null;
    // If the first recovery was interrupted, a later one may have kept less.
    const attempts = notesOfType(notes, 'recovery-points', 0, opened.timeUs);
    return attempts.every(({ vdl }) => commit.lsn <= vdl) ? CHOICES.survives : CHOICES.lost;
  },
};
