import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type CommitTracker, confirmCommitted } from './commit-tracker.ts';
import { formatObservation, type RowObservation } from './observations.ts';
import type { LogicalTime, RowHistory } from './row-history.ts';
import type { HistoryAnomaly, HistoryRuleId } from './rules.ts';
import {
  findUnsatisfiedConstraint,
  type RowConstraint,
  type SnapshotBounds,
  toRowConstraint,
} from './snapshot-search.ts';

export interface ClientSnapshot {
  readonly instance: ActorId;
  readonly requestedAt: LogicalTime;
  /**
   * The snapshot must include every commit up to this LSN, whatever the session's consistency
   * level.
   */
  readonly minLsn: Lsn;
  /** The minimum snapshot LSN that the session's consistency level requires. */
  readonly consistencyMinLsn: Lsn;
  /**
   * An upper bound on when the snapshot was taken: the time of the first reply that used it, or
   * Infinity before that reply.
   */
  takenAt: LogicalTime;
  /**
   * The rows that earlier reads returned from this snapshot, or null if reads need not be
   * repeatable.
   */
  readonly earlierReads: Map<RowHistory, RowObservation> | null;
}

/**
 * Checks the rows of a read against its snapshot and returns the anomaly, if any. If the rows prove
 * that an in-doubt transaction committed, also marks that transaction as committed.
 */
export function checkSnapshotRead(
  commits: CommitTracker,
  snapshot: ClientSnapshot,
  observations: readonly RowObservation[],
  now: LogicalTime,
): HistoryAnomaly | null {
  const { instance, requestedAt, earlierReads } = snapshot;
  const toConstraint = (observation: RowObservation): RowConstraint =>
    toRowConstraint(observation, commits.inDoubt);
  const current = observations.map(toConstraint);
  const constraints = earlierReads
    ? [...current, ...[...earlierReads.values()].map(toConstraint)]
    : current;
  const candidates = new Set(
    constraints.flatMap((constraint) =>
      constraint.candidates.map(({ transaction }) => transaction),
    ),
  );
  const required = [...candidates].filter(
    ({ visibleSince }) => (visibleSince.get(instance) ?? now) < requestedAt,
  );
  const minLsn = Math.max(snapshot.minLsn, snapshot.consistencyMinLsn);
  const bounds: SnapshotBounds = {
    minLsn,
    takenAt: earlierReads ? snapshot.takenAt : now,
    included: required,
  };
  const unsatisfied = findUnsatisfiedConstraint(constraints, bounds);
  if (unsatisfied)
    return (
      classifyAnomaly(current, snapshot, bounds) ??
      readAnomaly('H6', unsatisfied, NON_REPEATABLE_READ_REASON)
    );
  for (const each of observations) earlierReads?.set(each.history, each);

  const proven = [...candidates].filter((excluded) =>
    findUnsatisfiedConstraint(constraints, { ...bounds, excluded }),
  );
  if (proven.length === 0) return null;
  const torn = findUnsatisfiedConstraint(constraints, {
    ...bounds,
    included: [...required, ...proven],
  });
  for (const transaction of proven) confirmCommitted(transaction, instance, now);
  if (torn === null) return null;
  return readAnomaly(
    'H5',
    torn,
    'which shows only part of a transaction whose outcome was unknown',
  );
}

const NON_REPEATABLE_READ_REASON =
  'which does not match the snapshot that its transaction had already taken';

const readAnomaly = (
  rule: HistoryRuleId,
  constraint: RowConstraint,
  reason: string,
): HistoryAnomaly => ({
  rule,
  says: `read ${formatObservation(constraint)}, ${reason}.`,
});

/**
 * Returns the anomaly for the weakest rule that a read violates, ignoring the transaction's earlier
 * reads, or null if there is none. It starts with no bounds on the snapshot and tightens them one
 * rule at a time.
 */
function classifyAnomaly(
  constraints: readonly RowConstraint[],
  snapshot: ClientSnapshot,
  bounds: SnapshotBounds,
): HistoryAnomaly | null {
  const unbounded: SnapshotBounds = { minLsn: 0, takenAt: Infinity, included: [] };
  const dirty = constraints.find((constraint) =>
    findUnsatisfiedConstraint([constraint], unbounded),
  );
  if (dirty) return readAnomaly('H3', dirty, 'a result that no committed transaction produced');
  const acknowledged = bounds.included.filter((transaction) => transaction.isAcknowledged);
  const fresh = { ...unbounded, minLsn: snapshot.minLsn, included: acknowledged };
  const steps: readonly (readonly [HistoryRuleId, SnapshotBounds, string])[] = [
    ['H4', unbounded, 'and other rows from a different point in the commit order'],
    ['H2', fresh, 'which misses a transaction that was acknowledged earlier'],
    ['H8', { ...fresh, minLsn: bounds.minLsn }, 'which is older than its consistency level allows'],
    ['H5', { ...bounds, takenAt: Infinity }, 'which misses a transaction that was visible earlier'],
  ];
  for (const [rule, within, reason] of steps) {
    const constraint = findUnsatisfiedConstraint(constraints, within);
    if (constraint) return readAnomaly(rule, constraint, reason);
  }
  return null;
}
