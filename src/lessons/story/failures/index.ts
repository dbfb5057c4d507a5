/**
 * A zone fails, and then one more node (SIGMOD'17 §2.1). A write waits while a read succeeds, until a
 * rebooted node has caught up by gossip (§3.3). Aurora then replaces the node that stays down (§2.2).
 */
import type { Act } from '../../../sim/aurora/intervention.ts';
import { UNEXPLAINED } from '../../captions/library/step.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { findWordRead, UPCOMING_READ } from '../word-requests.ts';
import { createWordRun, wordIn } from '../word-run.ts';
import { actionForOwnAct, lineAfter, RATE_US } from './actions.ts';
import { failuresCaption } from './captions.ts';
import { lastCommittedWrite, overlapOf, progressOf } from './progress.ts';

/** Each zone has two spare nodes, because the reader may kill the first. */
const CLUSTER = { hostsPerZone: 4 };

const WITHOUT_COUNT = [...UNEXPLAINED, 'count'] as const;

/** The arrow of a finished copy stays, so that a still picture shows where the data came from. */
function repairPicture(moment: QuestionMoment): ClusterChoice {
  const { write, repairs, lastKillUs } = progressOf(moment);
  return {
    write,
    upcoming: UPCOMING_READ,
    // The count would split in two for the membership change, which the story does not explain.
    hide: [...WITHOUT_COUNT, 'messages'],
    copies: repairs.flatMap(({ source: from, to }) => (from ? { from, to, label: 'copied' } : [])),
    stopwatch: { fromUs: lastKillUs, since: 'since the failure' },
  };
}

function chooseFollowed(moment: QuestionMoment): ClusterChoice {
  const { write, hasJustRead, isPending, isRepairing, catchUps, gossip } = progressOf(moment);
  if (isRepairing) return repairPicture(moment);
  // Until the SELECT reaches its instance, only the write tells the picture which row to follow.
  const select = hasJustRead && findWordRead(moment);
  if (select)
    return { follows: 'read', write: lastCommittedWrite(moment), select, hide: WITHOUT_COUNT };
  if (!write) return { write, upcoming: UPCOMING_READ, hide: WITHOUT_COUNT };
  if (!isPending) return { follows: 'write', write, hide: [...UNEXPLAINED, 'messages'] };
  const overlap = moment.leadInIndex !== 0 && overlapOf(moment);
  if (overlap)
    return {
      follows: 'write',
      write: overlap.write,
      hide: [...WITHOUT_COUNT, 'messages', 'elapsed time'],
      selections: Object.fromEntries(overlap.acked.map((id) => [id, { isSelected: true }])),
    };
  const copies = gossip ? [{ from: gossip.from, to: gossip.to, label: 'gossip' }] : [];
  return { follows: 'write', write, hide: UNEXPLAINED, catchUps, copies };
}

/** A spare node is drawn only once it is used. */
const choosePicture = (moment: QuestionMoment): ClusterChoice => ({
  ...chooseFollowed(moment),
  showsSpares: false,
});

export const question: Question = {
  steps: [
    'A zone',
    'Commit',
    'One more',
    'Three copies',
    'Read',
    'Reboot',
    'Catch up',
    'Commit again',
    'Result',
  ],
  isGuided: true,
  wordIn,
  lineAfter,
  opening: () => ({ run: createWordRun(CLUSTER), at: { timeUs: 1_000, n: 0 }, rateUs: RATE_US }),
  caption(moment) {
    const caption = failuresCaption(moment);
    const actionFor = (act: Act) => actionForOwnAct(moment, act);
    const leadIn = caption?.leadIn?.map((text) => ({ ...text, actionFor })) ?? [];
    return caption && { ...caption, leadIn, actionFor };
  },
  createRenderer: (measure) => createQuestionRenderer(measure, choosePicture),
};
