import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { spellOrdinal } from '../../../text/format.ts';
import { crashActs } from '../../fault-acts.ts';
import { failurePeriods, KILL_ORDER } from '../../kit/failure-periods.ts';
import {
  commitsWithin,
  isSelectAct,
  notesOfType,
  pastInterventions,
} from '../../kit/observations.ts';
import type { FollowUp, Prediction } from '../../kit/question.ts';
import { untilWriteEnds } from './failure-run.ts';
import { canReadWord } from './word-steps.ts';

export const prediction: Prediction = {
  prompt: {
    id: 'quorum.prompt',
    subject: { parts: ['nodes'], label: 'the six storage nodes', phrase: 'These six nodes' },
    claim: {},
    headline: 'Storage nodes fail one by one. Which failure stops writes?',
    detail: 'These six nodes hold one protection group, and a client keeps writing to it.',
  },
  choices: ['The first', 'The third', 'The fourth'],
  test: ({ view, group, write }) => {
    // After the reader's own kills, a write has to commit or stall before the caption says so.
    const { reachable, writeQuorum, copies } = groupQuorumStatus(view, group, write);
    if (reachable === copies) return undefined;
    return { label: 'Continue', until: untilWriteEnds(reachable, writeQuorum) };
  },
  plannedActs: crashActs(KILL_ORDER),
  observe(notes, moment) {
    const { group } = moment;
    const periods = failurePeriods(moment);
    const writing = periods.filter(
      ({ fromUs, toUs }) => commitsWithin(notes, fromUs, toUs).length > 0,
    );
    const tolerated = Math.max(0, ...writing.map(({ down }) => down.length));
    // While a quorum is left, a lack of commits means only that the next kill came too soon.
    if (tolerated < group.copies - minQuorumSize(group.write)) return null;
    return periods.some(({ down }) => down.length === tolerated + 1)
      ? `The ${spellOrdinal(tolerated + 1)}`
      : null;
  },
};

const READ_CHOICES = {
  none: 'No, it needs a read quorum',
  all: 'Yes, from all that are left',
  one: 'Yes, from a single segment',
};

/** A reader who has just learned the read quorum has good reason to expect that reads need it. */
export const followUp: FollowUp = {
  prompt: {
    id: 'quorum.follow-up',
    step: 'Read',
    claim: {},
    headline: 'If only two nodes remain, can the replica read your row?',
    subject: {
      parts: ['machine:R1'],
      label: 'the read replica',
      phrase: 'read your row',
    },
    detail:
      'It skipped your record, because it has not cached that page. The page must come from storage.',
  },
  isDue: (moment) =>
    canReadWord(moment) && groupQuorumStatus(moment.view, moment.group, null).reachable > 1,
  choices: Object.values(READ_CHOICES),
  observe(notes, moment) {
    const acts = pastInterventions(moment);
    const read = acts.findIndex(({ act }) => isSelectAct(act));
    const [fromUs = Infinity, toUs] = [read, read + 1].map((i) => acts[i]?.at.timeUs);
    const [first, ...later] = notesOfType(notes, 'page-answered', fromUs, toUs);
    if (!first) return null;
    const isSameRead = ({ page, instance }: Pick<typeof first, 'page' | 'instance'>): boolean =>
      page === first.page && instance === first.instance;
    const endUs =
      notesOfType(notes, 'page-admitted', first.timeUs).find(isSameRead)?.timeUs ?? Infinity;
    const hasWaitedForMore = later.some((note) => isSameRead(note) && note.timeUs < endUs);
    return hasWaitedForMore ? READ_CHOICES.all : READ_CHOICES.one;
  },
};
