/**
 * Searches for a point in the commit order that explains a read. The position of an in-doubt
 * transaction in that order is unknown, so each row may take its value from any in-doubt
 * transaction that could fit. The search therefore accepts some invalid reads, but never rejects a
 * valid one.
 */
import type { Lsn } from '../../sim/database/ids.ts';
import type { InDoubtTransaction } from './commit-tracker.ts';
import type { RowObservation } from './observations.ts';
import {
  areRowStatesCompatible,
  type CommittedVersion,
  type LogicalTime,
  type RowState,
} from './row-history.ts';
import { rowAfterWrites } from './writes.ts';

/** An observed row, plus the state that each in-doubt transaction would have left the row in. */
export interface RowConstraint extends RowObservation {
  readonly candidates: readonly {
    readonly transaction: InDoubtTransaction;
    readonly row: RowState;
  }[];
}

export interface SnapshotBounds {
  /** The snapshot contains every commit up to this LSN. */
  readonly minLsn: Lsn;
  /** The snapshot contains no commit that was requested after this time. */
  readonly takenAt: LogicalTime;
  /** In-doubt transactions that the snapshot must contain. */
  readonly included: readonly InDoubtTransaction[];
  /** An in-doubt transaction that the snapshot must not contain. */
  readonly excluded?: InDoubtTransaction;
}

export function toRowConstraint(
  { history, row }: RowObservation,
  inDoubt: Iterable<InDoubtTransaction>,
): RowConstraint {
  const candidates: RowConstraint['candidates'][number][] = [];
  for (const transaction of inDoubt) {
    const result = rowAfterWrites(transaction.writes, history);
    if (result) candidates.push({ transaction, row: result.row });
  }
  return { history, row, candidates };
}

/**
 * Returns null if some snapshot within `bounds` satisfies all constraints. Otherwise returns the
 * first constraint that the newest snapshot violates.
 */
export function findUnsatisfiedConstraint(
  constraints: readonly RowConstraint[],
  bounds: SnapshotBounds,
): RowConstraint | null {
  const minLsn = bounds.included.reduce(
    (lsn, { afterLsn }) => Math.max(lsn, afterLsn),
    bounds.minLsn,
  );
  let first: RowConstraint | null = null;
  let snapshot = Infinity;
  // Start at the newest snapshot and move it back past each row version that violates a constraint,
  // until all constraints hold at the same snapshot.
  for (let i = 0, agreeing = 0; agreeing < constraints.length;) {
    const constraint = constraints[i] as RowConstraint;
    const version = constraint.history.versionAt(snapshot);
    if (satisfiesConstraint(constraint, version, snapshot, bounds)) {
      agreeing++;
      i = (i + 1) % constraints.length;
      continue;
    }
    first ??= constraint;
    snapshot = version.lsn - 1;
    if (snapshot < minLsn) return first;
    agreeing = 0;
  }
  return null;
}

function satisfiesConstraint(
  { row, candidates }: RowConstraint,
  version: CommittedVersion,
  snapshot: Lsn,
  bounds: SnapshotBounds,
): boolean {
  if (version.sentAt > bounds.takenAt) return false;
  let committed = version.row;
  let isOverwritten = false;
  for (const { transaction, row: written } of candidates) {
    const mayBeNewest =
      transaction !== bounds.excluded &&
      transaction.afterLsn <= snapshot &&
      transaction.sentAt < bounds.takenAt &&
      transaction.committedAt > version.sentAt;
    if (mayBeNewest && areRowStatesCompatible(written, row)) return true;
    // If the in-doubt transaction may have committed before this version, the version's prior row
    // state is unknown. Recompute the version from an unknown row.
    if (transaction.afterLsn < version.lsn) committed = version.change(undefined);
    else isOverwritten ||= bounds.included.includes(transaction);
  }
  return !isOverwritten && areRowStatesCompatible(committed, row);
}
