/** The actions and captions with which the question tests what survives failed nodes. */

import {
  type GroupQuorumStatus,
  groupQuorumStatus,
} from '../../../analysis/requests/write/group-status.ts';
import { ORDERS_TABLE } from '../../../sim/aurora/script-builders.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import { isSelectAct, pastInterventions } from '../../kit/observations.ts';
import {
  hasNote,
  statefulMatcher,
  untilCommits,
  untilNote,
  untilWriteStage,
} from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  PauseCondition,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { selectAct } from '../../kit/uncached-rows.ts';

/** Long enough for a read to be retried on other nodes. */
const READ_TIMEOUT_US = millis(6);
export const RATE_US = 700;

/** Pauses when a newly sent write is one ack short of its quorum. */
function untilOneAckShort(): PauseCondition {
  const matcher = statefulMatcher(() => {
    let isSent = false;
    return (event) => {
      isSent ||= hasNote(event, 'batch-sent');
      return isSent && hasNote(event, 'acked', ({ copies, needed }) => copies === needed - 1);
    };
  });
  return { ...matcher, timeoutUs: millis(3) };
}

/** Plays until a write commits or, with too few nodes `left`, until it stalls. */
export const untilWriteEnds = (left: number, writeQuorum: number): PauseCondition =>
  left < writeQuorum ? untilOneAckShort() : untilWriteStage('answered', null, millis(10));

/**
 * Returns an action that reads the whole table. The table does not fit in the writer's buffer
 * cache, so a storage node has to serve a page.
 */
export function readAllRowsAction(endpoint: string): QuestionAction {
  return {
    label: 'Read all rows',
    acts: [selectAct({ table: ORDERS_TABLE, where: [] }, endpoint)],
    until: { ...untilNote('page-answered', READ_TIMEOUT_US), lingerUs: 60, rateUs: 2 * RATE_US },
  };
}

/** Returns the node that has served a page since the user's latest act, if that was a read. */
export function servingHost(moment: QuestionMoment): string | undefined {
  const { page, group } = moment;
  const last = pastInterventions(moment).at(-1);
  const builtUs = page?.stages[2]?.timeUs ?? -1;
  if (!last || !isSelectAct(last.act) || builtUs < last.at.timeUs) return undefined;
  return group.segments.find(({ id }) => id === page?.segment)?.host;
}

/** Waits for the first commit after a recovery, because a kill tests nothing while no client writes. */
export function reconnectingCaption(moment: QuestionMoment): QuestionCaption | null {
  for (const event of moment.eventsNewestFirst()) {
    if (hasNote(event, 'commit-returned')) break;
    if (hasNote(event, 'volume-opened'))
      return {
        id: 'quorum.reconnecting',
        subject: {
          parts: ['client'],
          label: 'reconnecting to the new writer',
          phrase: 'the client',
        },
        claim: { hasReopened: true, liveSegments: { min: 4 } },
        headline: 'The cluster has a writer again.',
        detail: 'Writes resume once the client has reconnected.',
        action: {
          label: 'Continue',
          until: { ...untilCommits(1, seconds(5)), rateUs: seconds(0.5) },
        },
      };
  }
  return null;
}

/** Returns the facts that the library's outage steps take. */
export const outageOf = ({ view }: QuestionMoment, status: GroupQuorumStatus) => ({
  ...status,
  failed: view.hosts.flatMap((node) => (isNodeReachable(node) ? [] : node.id)),
  left: status.reachable,
});

export const belowReadQuorumText = (reachable: number): CaptionText => ({
  id: 'quorum.below-read-quorum',
  subject: {
    parts: ['count', 'nodes'],
    label: 'below a read quorum',
    phrase: 'too few for recovery',
  },
  claim: { liveSegments: reachable, showsLiveAcksUpTo: reachable },
  headline: `${capitalize(spellCount(reachable, 'node'))} left: too few for recovery.`,
  detail:
    'Without a read quorum, a new writer could miss a commit. This writer is still running, though. Can it read?',
});

export function chooseFailurePicture(moment: QuestionMoment): ClusterChoice {
  // The count of acks would show the size of the write quorum, which gives the prediction away.
  if (moment.isPredicting)
    return { countsNodes: true, write: null, page: null, hide: ['messages'] };
  const { reachable, readQuorum } = groupQuorumStatus(moment.view, moment.group, null);
  const host = servingHost(moment);
  return {
    // A stalled write keeps the acks of nodes that have failed since, which would hide how few are left.
    countsNodes: reachable < readQuorum,
    notes: host ? { [host]: { wordings: ['sent a page', 'page'], tone: 'page' } } : {},
  };
}
