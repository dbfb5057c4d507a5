/**
 * Looks for a point in the commit order that explains a read. Transactions in doubt have no place in that order, so
 * each row may take its value from any of them that could fit. That accepts some impossible reads and rejects no
 * possible one.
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

/** An observed row, with what each transaction in doubt would have made of it. */
export interface RowConstraint extends RowObservation {
  readonly candidates: readonly {
    readonly transaction: InDoubtTransaction;
    readonly row: RowState;
  }[];
}

export interface SnapshotBounds {
  /** The snapshot contains every commit up to this LSN. */
  readonly minLsn: Lsn;
  /** It contains no commit that was requested after this. */
  readonly takenAt: LogicalTime;
  /** Transactions in doubt that it contains. */
  readonly included: readonly InDoubtTransaction[];
  /** One that it does not contain. */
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

/** Null if some snapshot within the bounds explains all clues; otherwise the first that the newest one contradicts. */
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
  // Steps back past each version that contradicts its clue, until a whole round passes without a step.
  for (let i = 0, agreeing = 0; agreeing < constraints.length; ) {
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
    // If it came first, the version was derived from a row that the history does not have.
    if (transaction.afterLsn < version.lsn) committed = version.change(undefined);
    else isOverwritten ||= bounds.included.includes(transaction);
  }
  return !isOverwritten && areRowStatesCompatible(committed, row);
}
