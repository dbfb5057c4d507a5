/** The reader writes the word with only a write quorum left, and reads it back with less than a read quorum. */

import type { Note } from '../../../analysis/cluster/model.ts';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import { hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isNodeReachable, isNodeRestarting } from '../../../status/components/nodes.ts';
import { formatList } from '../../../text/format.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { crashActs } from '../../fault-acts.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import { victimsLeaving } from '../../kit/failure-periods.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionAction, QuestionMoment, QuestionOpening } from '../../kit/question.ts';
import {
  findWordRead,
  findWordWrite,
  readWordAct,
  sentUs,
  untilResult,
} from '../../story/word-requests.ts';
import { createWordRun, ORDER_ID, wordAt } from '../../story/word-run.ts';
import { chooseFailurePicture, RATE_US } from './failure-run.ts';

const FAILS_NEXT: Note = { wordings: ['fails next', 'next'], tone: 'fail' };

/**
 * Other clients write back to back, so that the effect of a fault is visible immediately. With this
 * seed, none of their writes is under way when the word commits.
 */
export const wordOpening = (): QuestionOpening => ({
  run: createWordRun({ workload: { perSecond: 700 } }, [], 6),
  at: { timeUs: 2_530, n: 0 },
  rateUs: RATE_US,
});

function killAndSend(victims: readonly string[], verb: string, statement: Act): QuestionAction {
  return {
    label: victims.length > 0 ? `Kill ${formatList(victims)}` : `${verb} your row`,
    acts: [...crashActs(victims), statement],
    until: untilResult(RATE_US),
  };
}

export const writeWordAction = (moment: QuestionMoment, writeQuorum: number): QuestionAction =>
  killAndSend(
    victimsLeaving(moment, writeQuorum),
    'Update',
    writeWordAct(ORDER_ID, wordAt(moment), moment.view.endpoint.writer),
  );

export const readWordAction = (moment: QuestionMoment, readQuorum: number): QuestionAction =>
  killAndSend(victimsLeaving(moment, readQuorum - 1), 'Read', readWordAct('R1'));

function committedWrite(moment: QuestionMoment) {
  const write = findWordWrite(moment);
  return write && hasCommitted(write) ? write : null;
}

/** True if the latest act is the reader's statement of this kind. */
export const hasJustSent = (moment: QuestionMoment, kind: 'update' | 'select'): boolean =>
  sentUs(moment, kind) === (pastInterventions(moment).at(-1)?.at.timeUs ?? -1);

export const hasJustCommitted = (moment: QuestionMoment): boolean =>
  hasJustSent(moment, 'update') && committedWrite(moment) !== null;

/** True if writes have stopped, and R1 has yet to fetch the committed word from storage. */
export function canReadWord(moment: QuestionMoment): boolean {
  const { view, group } = moment;
  const { reachable, readQuorum, readsOk } = groupQuorumStatus(view, group, null);
  if (reachable > readQuorum || !readsOk || view.hosts.some(isNodeRestarting)) return false;
  const write = committedWrite(moment);
  const replica = view.instances.find(({ id, role }) => id === 'R1' && role === 'replica');
  if (!write || !replica || !view.instances.every(isNodeReachable)) return false;
  const isCached = replica.cache.some(({ page }) => page === rowChangeOf(write)?.page);
  return !isCached && sentUs(moment, 'select') === undefined;
}

/** Outlines the nodes that are left. For the second prediction, it marks the next one to fail. */
function showReadQuorum(moment: QuestionMoment, readQuorum: number): ClusterChoice {
  const base = {
    follows: 'write',
    write: findWordWrite(moment),
    countsNodes: true,
    hide: ['messages', 'durable line'],
  } as const;
  if (moment.leadInIndex !== 1) {
    const victims = victimsLeaving(moment, readQuorum - 1);
    return { ...base, notes: Object.fromEntries(victims.map((id) => [id, FAILS_NEXT])) };
  }
  const selection = { isSelected: true, tag: ['read quorum'] };
  const left = moment.view.hosts.filter(isNodeReachable);
  return { ...base, selections: Object.fromEntries(left.map(({ id }) => [id, selection])) };
}

export function chooseWordPicture(moment: QuestionMoment): ClusterChoice {
  const write = findWordWrite(moment);
  if (hasJustSent(moment, 'update') && write) return { follows: 'write', write };
  if (hasJustSent(moment, 'select'))
    return {
      ...chooseFailurePicture(moment),
      follows: 'read',
      write,
      select: findWordRead(moment),
    };
  const { reachable, readQuorum } = groupQuorumStatus(moment.view, moment.group, null);
  return reachable === readQuorum && moment.leadInIndex !== 0 && canReadWord(moment)
    ? showReadQuorum(moment, readQuorum)
    : chooseFailurePicture(moment);
}
