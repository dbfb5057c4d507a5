import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Key, Lsn, PageNo, Row, TxnId, Value } from '../../sim/database/ids.ts';
import type { Page, UndoEntry } from '../../sim/database/pages/page.ts';
import { isKeyLess } from './apply-redo.ts';

/** One version of a row, by the transaction that wrote it; null values: there is no such row. */
interface Version {
  readonly txn: TxnId;
  readonly values: readonly Value[] | null;
}

interface VersionChain {
  readonly key: Key;
  /** Before the first record; null when there was no such row. */
  readonly base: readonly Value[] | null;
  /** Oldest first: locks let nobody write a row before its last writer's transaction has ended. */
  readonly versions: Version[];
}

interface VersionedTable {
  readonly chains: Map<Key, VersionChain>;
  /** The same in key order; null when a key has come since. */
  sorted: readonly VersionChain[] | null;
}

interface WrittenVersion {
  readonly chain: VersionChain;
  readonly version: Version;
}

/**
 * The tables as a list of versions for each row, and the transactions that made them: what a snapshot
 * has to answer, without pages, trees or undo chains.
 */
export class RowVersionStore {
  /** By root page of the table. */
  readonly #tables = new Map<PageNo, VersionedTable>();
  /** Commit LSN by transaction. */
  readonly #commits = new Map<TxnId, Lsn>();
  /** What each open transaction wrote, in order. */
  readonly #openWrites = new Map<TxnId, WrittenVersion[]>();
  /** An undo entry whose row follows in the same mini-transaction. */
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

  /** A row moved by a split has no undo entry, and is no new version. */
  #write(txn: TxnId, row: Row): void {
    const entry = this.#pendingUndo;
    if (entry === null || entry.txn !== txn || entry.key !== row.key) return;
    this.#pendingUndo = null;
    const chain = this.#versionChain(entry.root, row.key);
    const version = { txn, values: row.deleted ? null : row.values };
    chain.versions.push(version);
    this.#openWrites.get(txn)?.push({ chain, version });
  }

  /** A compensating record takes back the transaction's latest change of that row. */
  #undoWrite(txn: TxnId, key: Key | null): void {
    const written = this.#openWrites.get(txn) ?? [];
    for (let last = written.pop(); last !== undefined; last = written.pop()) {
      const { versions } = last.chain;
      versions.splice(versions.lastIndexOf(last.version), 1);
      if (last.chain.key === key) return;
    }
  }

  #table(root: PageNo): VersionedTable {
    let table = this.#tables.get(root);
    if (table === undefined) {
      table = { chains: new Map(), sorted: null };
      this.#tables.set(root, table);
    }
    return table;
  }

  #versionChain(root: PageNo, key: Key): VersionChain {
    const table = this.#table(root);
    let chain = table.chains.get(key);
    if (chain === undefined) {
      chain = { key, base: null, versions: [] };
      table.chains.set(key, chain);
      table.sorted = null;
    }
    return chain;
  }

  /**
   * Every row of a table that a reader at `lsn` sees, in key order: of each row the latest version whose
   * transaction committed at or below it, or is the reader's own.
   */
  visibleRows(root: PageNo, lsn: Lsn, ownTxn: TxnId | null): readonly (readonly Value[])[] {
    const table = this.#table(root);
    table.sorted ??= [...table.chains.values()].toSorted((a, b) =>
      isKeyLess(a.key, b.key) ? -1 : 1,
    );
    const rows: (readonly Value[])[] = [];
    for (const chain of table.sorted) {
      const values = this.#visibleValues(chain, lsn, ownTxn);
      if (values !== null) rows.push(values);
    }
    return rows;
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
