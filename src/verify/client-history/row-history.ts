import type { Key, Lsn, Value } from '../../sim/database/ids.ts';
import { countUpTo } from '../oracle/chain.ts';

/** A column's value, or undefined if it is unknown. */
export type ModelCell = Value | undefined;

/** A row's cells, null if the row does not exist, or undefined if its existence is unknown. */
export type RowState = readonly ModelCell[] | null | undefined;

/**
 * The effect of a statement on one row. If `before` is unknown (undefined), the result contains
 * only the values that do not depend on the row's prior state.
 */
export type RowChange = (before: RowState) => RowState;

/** A counter that orders the requests and replies of all clients. */
export type LogicalTime = number;

export interface CommittedChange {
  readonly lsn: Lsn;
  /** When the client requested the commit. A snapshot taken earlier cannot contain the change. */
  readonly sentAt: LogicalTime;
  readonly change: RowChange;
}

export interface CommittedVersion extends CommittedChange {
  row: RowState;
}

/** True unless the two states contradict each other. An unknown row or cell matches anything. */
export function areRowStatesCompatible(a: RowState, b: RowState): boolean {
  if (a === undefined || b === undefined) return true;
  if (a === null || b === null) return a === b;
  return a.every((cell, i) => cell === undefined || b[i] === undefined || cell === b[i]);
}

/** The acknowledged versions of one row, in commit order. */
export class RowHistory {
  readonly table: string;
  readonly key: Key;
  readonly #versions: CommittedVersion[];

  constructor(table: string, key: Key, initial: RowState) {
    this.table = table;
    this.key = key;
    this.#versions = [{ lsn: 0, sentAt: 0, change: () => initial, row: initial }];
  }

  /**
   * Inserts a commit in LSN order and recomputes the later versions, because replies can arrive out
   * of commit order.
   */
  add({ lsn, sentAt, change }: CommittedChange): void {
    const versions = this.#versions;
    const index = countUpTo(versions, lsn);
    versions.splice(index, 0, { lsn, sentAt, change, row: undefined });
    for (let i = index; i < versions.length; i++) {
      const version = versions[i] as CommittedVersion;
      version.row = version.change(versions[i - 1]?.row);
    }
  }

  /** Returns the newest version at or below `lsn`. */
  versionAt(lsn: Lsn): CommittedVersion {
    return this.#versions[Math.max(0, countUpTo(this.#versions, lsn) - 1)] as CommittedVersion;
  }
}
