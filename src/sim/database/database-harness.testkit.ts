import { advanceStatement, runnableSessions } from './advance.ts';
import { admitToCache, applyMtr } from './apply-mtr.ts';
import {
  type Database,
  hasActiveStatement,
  openDatabase,
  openSession,
  sessionOf,
  submitStatement,
} from './database.ts';
import type { Lsn, PageNo, SessionId } from './ids.ts';
import { applyDelta, type DraftRecord, type RecordWithLsn } from './pages/delta.ts';
import { CATALOG_PAGE } from './pages/layout.ts';
import { emptyPage, type Page } from './pages/page.ts';
import { oldestReadPoint, purgeStep } from './purge.ts';
import { listUndoPages, recoverOpenTransactions } from './recovery.ts';
import type { QueryResult, Statement } from './statements/statement.ts';
import { begin, commit, ordersTableStatements, rollback } from './statements/statements.testkit.ts';
import { isSameName } from './statements/table.ts';
import { closeSession } from './transactions/close-session.ts';
import type { StatementProgress } from './transactions/mini-transaction.ts';
import { bootstrapVolume, DEFAULT_VOLUME, type VolumeSpec } from './volume.ts';
import { onVolumeGrown } from './writes/page-allocator.ts';

/** Recursively freezes a value, skipping objects that are already frozen. */
function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) deepFreeze(part);
  return value;
}

export interface DatabaseHarnessOptions {
  readonly groups?: number;
  /** The maximum number of protection groups. By default, the volume cannot grow. */
  readonly maxGroups?: number;
  readonly cache?: number;
  readonly volume?: VolumeSpec;
  /**
   * Whether to deep-freeze every state to catch mutation. Disable it only to speed up long tests.
   */
  readonly frozen?: boolean;
  readonly mysqlSemantics?: boolean;
  readonly innodbLocking?: boolean;
  readonly exact?: boolean;
  /** The maximum number of entries in undo overflow pages. By default, undo cannot grow. */
  readonly undoLimit?: number;
}

/**
 * Runs a `Database` against minimal storage: a list of all issued records. Records up to `vdl` are
 * durable, and later ones are lost in a crash. Pages are always rebuilt from the records.
 */
export class DatabaseHarness {
  db: Database;
  readonly log: RecordWithLsn[] = [];
  readonly #base: ReadonlyMap<PageNo, Page>;
  readonly #options: {
    readonly groups: number;
    readonly pagesPerGroup: number;
    readonly cacheCapacityPages: number;
    readonly maxGroups: number;
    readonly mysqlSemantics: boolean;
    readonly innodbLocking: boolean;
    readonly refusesInexact: boolean;
    readonly undoLimit: number;
  };
  lsn: Lsn;
  vdl: Lsn;
  /** LSNs at which a mini-transaction ends. */
  cpls: Lsn[] = [];
  misses = 0;

  readonly #frozen: boolean;
  /** The records of each page. `#pageImages` caches the last image built from them. */
  readonly #chains = new Map<PageNo, RecordWithLsn[]>();
  readonly #pageImages = new Map<PageNo, { readonly page: Page; readonly records: number }>();

  constructor({
    groups = 4,
    maxGroups = groups,
    cache = 40,
    volume = DEFAULT_VOLUME,
    frozen = true,
    mysqlSemantics = false,
    innodbLocking = false,
    exact = false,
    undoLimit = 0,
  }: DatabaseHarnessOptions = {}) {
    this.#frozen = frozen;
    const built = bootstrapVolume(
      volume,
      { groups, pagesPerGroup: 16 },
      {
        collated: true,
        ...(innodbLocking && { collatesKeys: true }),
        ...(exact && { exact, exactTimes: true }),
      },
    );
    this.#options = {
      groups,
      pagesPerGroup: 16,
      cacheCapacityPages: cache,
      maxGroups,
      mysqlSemantics,
      innodbLocking,
      refusesInexact: innodbLocking,
      undoLimit,
    };
    this.#base = new Map(built.pages.map((page) => [page.no, page]));
    this.vdl = this.lsn = built.nextLsn - 1;
    this.db = deepFreeze(openDatabase(this.#options, { nextTxn: built.nextTxn, vdl: this.vdl }));
  }

  open(...ids: readonly SessionId[]): this {
    for (const id of ids) this.set(openSession(this.db, id, 'shop'));
    return this;
  }

  set(db: Database): void {
    this.db = this.#frozen ? deepFreeze(db) : db;
  }

  /** Rebuilds a page from its initial image and its records up to `upTo`. */
  rebuildPage(no: PageNo, upTo: Lsn = this.lsn): Page {
    let page = this.#base.get(no);
    for (const { page: target, lsn, delta } of this.log) {
      if (target === no && lsn <= upTo) page = applyDelta(page, no, lsn, delta);
    }
    return deepFreeze(page ?? emptyPage(no));
  }

  /**
   * Returns a page as of the VDL. Unlike `rebuildPage`, it continues from the last image it built.
   */
  #readFromStorage(no: PageNo): Page {
    const chain = this.#chains.get(no) ?? [];
    const last = this.#pageImages.get(no) ?? { page: this.#base.get(no), records: 0 };
    let { page, records } = last;
    for (let next = chain[records]; next && next.lsn <= this.vdl; next = chain[++records]) {
      page = applyDelta(page, no, next.lsn, next.delta);
    }
    const built = page ?? emptyPage(no);
    this.#pageImages.set(no, { page: built, records });
    return this.#frozen ? deepFreeze(built) : built;
  }

  /** Rebuilds every page that has been written. */
  rebuildAllPages(upTo: Lsn = this.lsn): ReadonlyMap<PageNo, Page> {
    const pages = new Map(this.#base);
    for (const { page, lsn, delta } of this.log) {
      if (lsn <= upTo) pages.set(page, applyDelta(pages.get(page), page, lsn, delta));
    }
    return pages;
  }

  assignLsns(drafts: readonly DraftRecord[]): readonly RecordWithLsn[] {
    return drafts.map((draft, i) => ({ ...draft, lsn: this.lsn + 1 + i }));
  }

  issue(progress: { readonly db: Database; readonly drafts: readonly DraftRecord[] }): void {
    const records = this.assignLsns(progress.drafts);
    for (const record of records) {
      const chain = this.#chains.get(record.page) ?? [];
      chain.push(record);
      this.#chains.set(record.page, chain);
    }
    this.lsn += records.length;
    this.log.push(...records);
    this.cpls.push(this.lsn);
    if (this.#frozen) deepFreeze([progress.db, records]);
    this.set(applyMtr(progress.db, records));
  }

  /**
   * Calls `advanceStatement` once, and then issues the resulting mini-transaction or fetches the
   * missing page.
   */
  step(id: SessionId): StatementProgress {
    const progress = advanceStatement(this.db, id, { vdl: this.vdl });
    if (this.#frozen) deepFreeze(progress);
    if (progress.kind === 'mtr') this.issue(progress);
    else this.set(progress.db);
    if (progress.kind === 'miss') this.fetch(progress.page);
    return progress;
  }

  fetch(no: PageNo): void {
    this.misses++;
    this.set(admitToCache(this.db, this.#readFromStorage(no), this.vdl));
  }

  /** Makes everything issued so far durable. */
  makeDurable(): void {
    this.vdl = this.lsn;
  }

  /**
   * Runs a session until its statement ends, waits or deadlocks. Each mini-transaction becomes
   * durable immediately.
   */
  run(id: SessionId, statement?: Statement): StatementProgress {
    if (statement) this.set(submitStatement(this.db, id, statement));
    for (;;) {
      const progress = this.step(id);
      if (progress.kind !== 'mtr' && progress.kind !== 'miss') return progress;
      this.makeDurable();
    }
  }

  /** Runs a statement that must succeed. */
  runOk(id: SessionId, statement: Statement): QueryResult {
    const progress = this.run(id, statement);
    if (progress.kind !== 'done')
      throw new Error(`expected success, got ${describeProgress(progress)}`);
    this.makeDurable();
    return progress.result;
  }

  /** Runs a statement that must fail, and returns its error message. */
  runFailing(id: SessionId, statement: Statement): string {
    const progress = this.run(id, statement);
    if (progress.kind !== 'failed')
      throw new Error(`expected a failure, got ${describeProgress(progress)}`);
    this.makeDurable();
    return progress.problem;
  }

  /** Appends one group to the volume. */
  grow(): void {
    this.set(onVolumeGrown(this.db, this.db.layout.groups + 1));
  }

  runnableSessions(): readonly SessionId[] {
    return runnableSessions(this.db, this.vdl);
  }

  close(id: SessionId): void {
    this.set(closeSession(this.db, id));
  }

  isBusy(id: SessionId): boolean {
    return hasActiveStatement(this.db, id);
  }

  /** Runs one purge step. Returns false if there was nothing to purge. */
  purge(limit: Lsn = this.vdl): boolean {
    const oldest = Math.min(limit, oldestReadPoint(this.db) ?? limit);
    const progress = purgeStep(this.db, oldest, this.vdl);
    if (progress.kind === 'mtr') this.issue(progress);
    else this.set(progress.db);
    if (progress.kind === 'miss') this.fetch(progress.page);
    return progress.kind !== 'idle';
  }

  purgeAll(): void {
    while (this.purge()) this.makeDurable();
  }

  /**
   * Simulates a crash: discards the records above the VDL and recovers a new database. Returns the
   * sessions that roll back the interrupted transactions.
   */
  crash(): readonly SessionId[] {
    this.log.splice(0, this.log.length, ...this.log.filter(({ lsn }) => lsn <= this.vdl));
    this.cpls = this.cpls.filter((lsn) => lsn <= this.vdl);
    this.#chains.clear();
    this.#pageImages.clear();
    for (const record of this.log) {
      this.#chains.set(record.page, [...(this.#chains.get(record.page) ?? []), record]);
    }
    this.lsn = this.vdl = this.lsn + 1000;
    const { groups } = this.db.layout;
    const fresh = openDatabase({ ...this.#options, groups }, { nextTxn: this.lsn, vdl: this.vdl });
    const catalog = this.rebuildPage(CATALOG_PAGE);
    const undo = listUndoPages(this.#options, catalog).map((no) => this.rebuildPage(no));
    const { db, sessions } = recoverOpenTransactions(fresh, catalog, undo);
    this.set(db);
    return sessions;
  }

  /** Returns a table's leaf pages, including uncommitted changes. */
  leaves(table = 'orders'): readonly Page[] {
    return this.#leaves((_, name) => isSameName(name, table));
  }

  /** Returns the leaf pages of all tables in a database. */
  leavesOf(database: string): readonly Page[] {
    return this.#leaves((name) => isSameName(name, database));
  }

  #leaves(matches: (database: string, table: string) => boolean): readonly Page[] {
    const pages = this.rebuildAllPages();
    const body = pages.get(CATALOG_PAGE)?.body;
    const databases = body?.kind === 'catalogue' ? body.databases : [];
    const roots = databases.flatMap(({ name, tables }) =>
      tables.filter((table) => matches(name, table.name)).map(({ root }) => root),
    );
    return roots.flatMap((root) => leavesUnder(pages, root));
  }

  sessionOf(id: SessionId) {
    return sessionOf(this.db, id);
  }
}

function leavesUnder(pages: ReadonlyMap<PageNo, Page>, no: PageNo): readonly Page[] {
  const page = pages.get(no) ?? emptyPage(no);
  if (page.body.kind === 'branch') {
    return page.body.children.flatMap((child) => leavesUnder(pages, child.page));
  }
  return [page];
}

export function describeProgress(progress: StatementProgress): string {
  switch (progress.kind) {
    case 'failed':
      return `failed: ${progress.problem}`;
    case 'deadlock':
      return `deadlock: ${progress.sentence}`;
    case 'wait':
      return `wait: ${JSON.stringify(progress.on)}`;
    case 'done':
      return `done: ${JSON.stringify(progress.result)}`;
    default:
      return progress.kind;
  }
}

const ORDERS_TABLE = { database: null, table: 'orders' };

export const { insert, upsert: put, update, remove } = ordersTableStatements(null);
export const select = (from?: number, to?: number): Statement => ({
  kind: 'select',
  table: ORDERS_TABLE,
  columns: 'all',
  where: [
    ...(from === undefined ? [] : [{ column: 'id', is: '>=' as const, value: from }]),
    ...(to === undefined ? [] : [{ column: 'id', is: '<=' as const, value: to }]),
  ],
  limit: null,
});

export { begin, commit, rollback };
