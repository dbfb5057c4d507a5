/** Puts the shared words for the cluster's conditions into the account's clauses. */

import { sum } from 'd3-array';
import type { Position } from '../../../sim/engine/time.ts';
import type { ConditionKind } from '../../../status/cluster/condition.ts';
import { type Condition, findCondition } from '../../../status/cluster/condition.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import { describeCause } from '../../wording/causes.ts';
import { describeCount, explainCount } from '../../wording/counts.ts';
import type { Stretch } from '../clients/experience.ts';
import { type ClusterState, countCopies, hasQuorum } from '../cluster/cluster-state.ts';
import { causesOf, type OutagePart } from '../cluster/outage-parts.ts';
import type { LockWait } from '../cluster/outages.ts';
import { type Clause, stating } from './facts.ts';

const isCounted = (cause: OutagePart['cause']): cause is Condition<'no-quorum'> =>
  typeof cause !== 'string' && cause.kind === 'no-quorum' && cause.cause === 'nodes';

/** A few words, for the list. */
export function nameCause(cause: OutagePart['cause']): string {
  if (cause === 'drop') return 'a dropped message left too few acks';
  if (cause === 'new-members') return 'a group’s members were changing';
  if (cause === 'unknown') return 'a write was slow, despite a writer and a quorum';
  return isCounted(cause) ? describeCount(cause.count) : describeCause(cause, 'past');
}

/** The same cause, for the summary's reader, who has seen nothing else. */
export const explainCause = (cause: OutagePart['cause']): string =>
  isCounted(cause) ? explainCount(cause.count) : nameCause(cause);

/** Says what turned a group's failure into a stop, or returns null if no write could have committed. */
export const describeArrival = ({ awaited }: OutagePart): string | null =>
  awaited ? `a ${awaited.by} reached group ${awaited.id}` : null;

export const describeBlockers = (state: ClusterState): string =>
  causesOf(state).slice(0, 2).map(nameCause).join('; ');

/** Words an instance's recovery that is unfinished in this state, or returns null if it has none. */
export function describeOpenRecovery(instance: string, state: ClusterState): string | null {
  const recovery = findCondition(state, 'recovering');
  if (findCondition(state, 'failover-stuck')?.successor === instance)
    return 'promoted, but cannot take over';
  if (recovery?.instance !== instance) return null;
  const progress = isRecoveryStuck(recovery, state)
    ? 'but cannot finish its recovery'
    : 'and is still recovering';
  return `${recovery.isRestart ? 'restarted' : 'promoted'}, ${progress}`;
}

export const isRecoveryStuck = ({ obstacle }: Condition<'recovering'>, state: ClusterState) =>
  obstacle !== null || !hasQuorum(state);

/** Counts the copies in a storage node's own groups, or in all groups if `node` is empty. */
export function countClause(state: ClusterState, node: string, word: 'left' | 'up'): Clause | null {
  const count = countCopies(state, node);
  return (
    count && stating(describeCount(count, word), word, count.left, count.shortfall, count.groups)
  );
}

/** True if nothing holds up writes, except that clients may have to reconnect. */
export const isReady = ({ conditions }: ClusterState): boolean =>
  conditions.every(({ kind, writes }) => writes === 'commit' || kind === 'reconnecting');

/** Says what the cluster can do, for a time in which no write has shown it. */
export function describeOutlook(state: ClusterState, isNow: boolean): string {
  const { writes } = state;
  const failing = writes !== 'wait' && findCondition(state, 'workload-failing');
  if (failing) return describeCause(failing, isNow ? 'present' : 'past');
  const [can, cannot] = isNow ? ['can', 'cannot'] : ['could', 'could not'];
  if (writes === 'wait' && isReady(state))
    return `writes ${can} commit as soon as clients reconnect${isNow ? '' : 'ed'}`;
  return {
    commit: `writes ${can} still commit`,
    delayed: `writes ${can} commit, with delays`,
    'would-block': 'a write to some pages would wait',
    wait: `new writes ${cannot} commit`,
  }[writes];
}

export function describeLockWaits(waits: readonly LockWait[]): string | null {
  if (waits.length === 0) return null;
  const writes = waits.some(({ cause }) => cause.writes === 'wait') ? 'writes' : 'some writes';
  return `${writes} ${waits.at(-1)?.isOpen ? 'have ' : ''}waited ${formatSpan(sum(waits, lengthOf))} for a row lock`;
}

export function describeResumption(
  { isOpen, isAbandoned, fromUs, toUs }: Stretch,
  since: Position,
): Clause {
  if (isAbandoned) return stating('no client tried its write again', 'abandoned');
  // The outage lasts until a reply arrives, but the picture may already show the commit.
  if (isOpen) return stating('no new commit has reached a client', 'unconfirmed');
  const span = formatSpan(toUs - since.timeUs);
  // A client notices a new writer only with its next write, so the stop can begin after its cause.
  const when =
    since.timeUs < fromUs ? `after a stop of ${formatSpan(toUs - fromUs)}` : `${span} later`;
  return stating(`writes resumed ${when}`, 'resumed', when);
}

const LABELS: Partial<Record<ConditionKind | Extract<OutagePart['cause'], string>, string>> = {
  'no-writer': 'no writer',
  recovering: 'no writer',
  reconnecting: 'no writer',
  'endpoint-unknown': 'no writer',
  patch: 'a patch',
  'all-down': 'everything down',
  'no-quorum': 'no write quorum',
  'beyond-repair': 'no write quorum',
  'stale-nodes': 'nodes catching up',
  'catching-up': 'nodes catching up',
  'message-loss': 'lost messages',
  drop: 'a dropped message',
  'new-members': 'a membership change',
  'row-lock': 'a row lock',
};

/** Names an outage's causes in a few words, for a chart's gap. Empty if they are unknown. */
export function labelCauses(parts: readonly OutagePart[]): string {
  const labels = parts.flatMap(
    ({ cause }) => LABELS[typeof cause === 'string' ? cause : cause.kind] ?? [],
  );
  return [...new Set(labels)].slice(0, 2).join(', ');
}
