import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Key, Lsn, PageNo, Row, TxnId, Value } from '../../sim/database/ids.ts';
import type { Page, UndoEntry } from '../../sim/database/pages/page.ts';
import { isKeyLess } from './apply-redo.ts';
import { insert } from './maps.ts';

/**
 * One version of a row and the transaction that wrote it. `values` is null if the row is deleted.
 */
interface Version {
  readonly txn: TxnId;
  readonly values: readonly Value[] | null;
}

interface VersionChain {
  readonly key: Key;
  /** The row's values at the start of the run, or null if it did not exist. */
  readonly base: readonly Value[] | null;
  /**
   * Oldest first. This is also commit order, because a row stays locked until the transaction that
   * wrote it ends.
   */
  readonly versions: Version[];
}

interface VersionedTable {
  readonly chains: Map<Key, VersionChain>;
  /** The chains in key order, or null if a key has been added since they were last sorted. */
  sorted: readonly VersionChain[] | null;
}

interface WrittenVersion {
  readonly chain: VersionChain;
  readonly version: Version;
}

/**
 * A simple multiversion store, with a list of versions for each row and the commit LSN of each
 * transaction. It computes the rows that a snapshot must return without using pages, B-trees or
 * undo chains.
 */
export class RowVersionStore {
  /** Keyed by the table's root page. */
  readonly #tables = new Map<PageNo, VersionedTable>();
  /** The commit LSN of each committed transaction. */
  readonly #commits = new Map<TxnId, Lsn>();
  /** The row versions that each open transaction has written, in order. */
  readonly #openWrites = new Map<TxnId, WrittenVersion[]>();
  /** The latest undo entry, until its row change follows in the same MTR. */
  #pendingUndo: UndoEntry | null = null;

  constructor(pages: ReadonlyMap<PageNo, Page>) {
    for (const { body } of pages.values())
      if (body.kind === 'catalogue')
        for (const { tables } of body.databases)
          for (const { root } of tables) this.#readTree(pages, root, root);
  }

  #readTree(pages: ReadonlyMap<PageNo, Page>, root: PageNo, pageNo: PageNo): void {
    const body = pages.get(pageNo)?.body;
    if (body?.kind === 'branch')
      for (const child of body.children) this.#readTree(pages, root, child.page);
    if (body?.kind !== 'leaf') return;
    for (const { key, values, deleted } of body.rows)
      this.#table(root).chains.set(key, { key, base: deleted ? null : values, versions: [] });
  }

  add({ delta, txn, kind, lsn }: LogRecord): void {
    if (kind === 'commit') this.#commits.set(txn, lsn);
    if (kind === 'commit' || delta.kind === 'end') this.#openWrites.delete(txn);
    else if (delta.kind === 'append-undo') this.#onUndoEntry(txn, delta.entry);
    else if (delta.kind === 'forget-tree') this.#tables.delete(delta.root);
    else if (kind === 'clr') this.#undoWrite(txn, rowKeyOf(delta));
    else if (delta.kind === 'put-row') this.#write(txn, delta.row);
  }

  #onUndoEntry(txn: TxnId, entry: UndoEntry): void {
    this.#pendingUndo = entry;
    if (!this.#openWrites.has(txn)) this.#openWrites.set(txn, []);
  }

  /**
   * Adds a row version. A row change without an undo entry is ignored, because it only moves the
   * row during a page split.
   */
  #write(txn: TxnId, row: Row): void {
    const entry = this.#pendingUndo;
    if (entry === null || entry.txn !== txn || entry.key !== row.key) return;
    this.#pendingUndo = null;
    const chain = this.#versionChain(entry.root, row.key);
    const version = { txn, values: row.deleted ? null : row.values };
    chain.versions.push(version);
    this.#openWrites.get(txn)?.push({ chain, version });
  }

  /** Applies a compensation log record, which undoes the transaction's latest change to the row. */
  #undoWrite(txn: TxnId, key: Key | null): void {
    const written = this.#openWrites.get(txn) ?? [];
    for (let last = written.pop(); last !== undefined; last = written.pop()) {
      const { versions } = last.chain;
      versions.splice(versions.lastIndexOf(last.version), 1);
      if (last.chain.key === key) return;
    }
  }

  #table(root: PageNo): VersionedTable {
    const tables = this.#tables;
    return tables.get(root) ?? insert(tables, root, { chains: new Map(), sorted: null });
  }

  #versionChain(root: PageNo, key: Key): VersionChain {
    const table = this.#table(root);
    const chain = table.chains.get(key);
    if (chain) return chain;
    table.sorted = null;
    return insert(table.chains, key, { key, base: null, versions: [] });
  }

  /**
   * Returns the rows of a table that are visible at `lsn`, in key order. For each row, this is the
   * latest version that was committed at or below `lsn` or written by `ownTxn`.
   */
  visibleRows(root: PageNo, lsn: Lsn, ownTxn: TxnId | null): readonly (readonly Value[])[] {
    const table = this.#table(root);
    table.sorted ??= [...table.chains.values()].toSorted((a, b) =>
      isKeyLess(a.key, b.key) ? -1 : 1,
    );
    return table.sorted
      .map((chain) => this.#visibleValues(chain, lsn, ownTxn))
      .filter((values) => values !== null);
  }

  #visibleValues(
    { versions, base }: VersionChain,
    lsn: Lsn,
    ownTxn: TxnId | null,
  ): readonly Value[] | null {
    for (let i = versions.length - 1; i >= 0; i--) {
      const version = versions[i];
      if (version === undefined) continue;
      if (version.txn === ownTxn) return version.values;
      const committed = this.#commits.get(version.txn);
      if (committed !== undefined && committed <= lsn) return version.values;
    }
    return base;
  }
}

const rowKeyOf = (delta: LogRecord['delta']): Key | null => {
  if (delta.kind === 'put-row') return delta.row.key;
  return delta.kind === 'remove-row' ? delta.key : null;
};
