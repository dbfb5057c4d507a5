/**
 * Looks for a point in the commit order that explains a read. Transactions in doubt have no place in that order, so
 * each row may take its value from any of them that could fit. That accepts some impossible reads and rejects no
 * possible one.
 */
import type { Lsn } from '../../sim/database/ids.ts';
import type { InDoubt } from './commits.ts';
import type { Observation } from './observations.ts';
import { isCompatible, type RowState, type Tick, type Version } from './rows.ts';
import { resultOf } from './writes.ts';

/** An observed row, with what each transaction in doubt would have made of it. */
export interface Clue extends Observation {
  readonly rivals: readonly { readonly doubt: InDoubt; readonly row: RowState }[];
}

export interface Bounds {
  /** The snapshot contains every commit up to this LSN. */
  readonly floor: Lsn;
  /** It contains no commit that was requested after this. */
  readonly takenAt: Tick;
  /** Transactions in doubt that it contains. */
  readonly included: readonly InDoubt[];
  /** One that it does not contain. */
  readonly excluded?: InDoubt;
}

export function clueOf({ history, row }: Observation, doubts: Iterable<InDoubt>): Clue {
  const rivals: Clue['rivals'][number][] = [];
  for (const doubt of doubts) {
    const result = resultOf(doubt.writes, history);
    if (result) rivals.push({ doubt, row: result.row });
  }
  return { history, row, rivals };
}

/** Null if some snapshot within the bounds explains all clues; otherwise the first that the newest one contradicts. */
export function unexplained(clues: readonly Clue[], bounds: Bounds): Clue | null {
  const floor = bounds.included.reduce((lsn, { after }) => Math.max(lsn, after), bounds.floor);
  let first: Clue | null = null;
  let snapshot = Infinity;
  // Steps back past each version that contradicts its clue, until a whole round passes without a step.
  for (let i = 0, agreeing = 0; agreeing < clues.length; ) {
    const clue = clues[i] as Clue;
    const version = clue.history.at(snapshot);
    if (explains(clue, version, snapshot, bounds)) {
      agreeing++;
      i = (i + 1) % clues.length;
      continue;
    }
    first ??= clue;
    snapshot = version.lsn - 1;
    if (snapshot < floor) return first;
    agreeing = 0;
  }
  return null;
}

function explains({ row, rivals }: Clue, version: Version, snapshot: Lsn, bounds: Bounds): boolean {
  if (version.sentAt > bounds.takenAt) return false;
  let committed = version.row;
  let isOverwritten = false;
  for (const { doubt, row: written } of rivals) {
    const mayBeNewest =
      doubt !== bounds.excluded &&
      doubt.after <= snapshot &&
      doubt.sentAt < bounds.takenAt &&
      doubt.committedAt > version.sentAt;
    if (mayBeNewest && isCompatible(written, row)) return true;
    // If it came first, the version was derived from a row that the history does not have.
    if (doubt.after < version.lsn) committed = version.change(undefined);
    else isOverwritten ||= bounds.included.includes(doubt);
  }
  return !isOverwritten && isCompatible(committed, row);
}
