import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { advanceStatement } from './advance.ts';
import { hasActiveStatement, submitStatement } from './database.ts';
import {
  begin,
  commit,
  DatabaseHarness,
  insert,
  put,
  remove,
  rollback,
  select,
  update,
} from './database-harness.testkit.ts';
import type { Key, Lsn, PageNo, SessionId, TxnId, Value } from './ids.ts';
import { applyDelta, type RecordWithLsn } from './pages/delta.ts';
import { emptyPage, MAX_LEAF_ROWS, type Page } from './pages/page.ts';
import { cachedPages } from './pages/page-cache.ts';
import { get } from './sorted-map.ts';
import type { Statement } from './statements/statement.ts';
import { DEFAULT_VOLUME } from './volume.ts';

type Values = readonly Value[] | null;

/**
 * A reference model without pages, trees, undo or caches. It collects each transaction's writes
 * from the redo records and applies them to a map in commit LSN order.
 */
class Oracle {
  readonly #base = new Map<Key, readonly Value[]>();
  readonly #writes = new Map<TxnId, Map<Key, Values[]>>();
  readonly #commits: { readonly lsn: Lsn; readonly txn: TxnId }[] = [];

  constructor(rows: readonly (readonly Value[])[]) {
    for (const row of rows) this.#base.set(row[0] as Key, row);
  }

  observe(record: RecordWithLsn): void {
    const { txn, kind, delta, lsn } = record;
    if (txn === 0) return;
    const writes = this.#writes.get(txn) ?? new Map<Key, Values[]>();
    this.#writes.set(txn, writes);
    if (kind === 'commit') this.#commits.push({ lsn, txn });
    const key =
      delta.kind === 'put-row' ? delta.row.key : delta.kind === 'remove-row' ? delta.key : null;
    if (key === null) return;
    const stack = writes.get(key) ?? [];
    writes.set(key, stack);
    if (kind === 'clr') stack.pop();
    else if (delta.kind === 'put-row') stack.push(delta.row.deleted ? null : delta.row.values);
  }

  at(lsn: Lsn, own: TxnId | null): readonly (readonly Value[])[] {
    const rows = new Map(this.#base);
    const seen = this.#commits.filter((each) => each.lsn <= lsn).map(({ txn }) => txn);
    for (const txn of own === null ? seen : [...seen, own]) {
      for (const [key, stack] of this.#writes.get(txn) ?? []) {
        const values = stack.at(-1);
        if (values === null) rows.delete(key);
        if (values) rows.set(key, values);
      }
    }
    return [...rows.values()].sort((a, b) => Number(a[0]) - Number(b[0]));
  }

  /** Discards the writes that a crash lost. */
  crash(vdl: Lsn, log: readonly RecordWithLsn[]): void {
    this.#commits.splice(0);
    this.#writes.clear();
    for (const record of log) if (record.lsn <= vdl) this.observe(record);
  }
}

const SESSIONS: readonly SessionId[] = [1, 2, 3, 4];
/**
 * There are few keys so that transactions conflict, and some are far apart so that they fall on
 * different leaves.
 */
const key = fc.constantFrom(1000, 1010, 1500, 1505, 1506, 1990);
/** Keys that fill one leaf until it splits. */
const splitKey = fc.integer({ min: 1541, max: 1568 });
const item = fc.constantFrom('a', 'b', 'c');
const statement: fc.Arbitrary<Statement> = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(key, item).map(([id, itemName]) => update(id, itemName)) },
  { weight: 2, arbitrary: fc.tuple(key, item).map(([id, itemName]) => insert([id, itemName])) },
  { weight: 2, arbitrary: fc.tuple(splitKey, item).map(([id, itemName]) => put(id, itemName)) },
  { weight: 1, arbitrary: splitKey.map(remove) },
  { weight: 2, arbitrary: fc.tuple(key, item).map(([id, itemName]) => put(id, itemName)) },
  { weight: 2, arbitrary: key.map(remove) },
  {
    weight: 1,
    arbitrary: fc.tuple(key, key).map(([a, b]) => insert([a + 1, 'x'], [b, 'y'], [a + 3])),
  },
  { weight: 3, arbitrary: fc.constantFrom(select(), select(1000, 1600), select(1505, 1505)) },
  { weight: 4, arbitrary: fc.constant(begin) },
  { weight: 3, arbitrary: fc.constant(commit) },
  { weight: 2, arbitrary: fc.constant(rollback) },
  {
    weight: 1,
    arbitrary: fc.constant<Statement>({
      kind: 'update',
      table: { database: 'shop', table: 'orders' },
      set: [{ column: 'item', value: 'all' }],
      where: [{ column: 'id', is: '<', value: 1060 }],
    }),
  },
  {
    weight: 1,
    arbitrary: fc.constant<Statement>({
      kind: 'delete',
      table: { database: 'shop', table: 'orders' },
      where: [
        { column: 'id', is: '>=', value: 1500 },
        { column: 'id', is: '<', value: 1560 },
        { column: 'item', is: '!=', value: 'a' },
      ],
    }),
  },
);

type Operation =
  | { readonly kind: 'submit'; readonly session: SessionId; readonly statement: Statement }
  | {
      readonly kind: 'step';
      readonly session: SessionId;
      readonly times: number;
      readonly denied: boolean;
    }
  | { readonly kind: 'durable'; readonly cpls: number }
  | { readonly kind: 'purge' }
  | { readonly kind: 'close'; readonly session: SessionId }
  | { readonly kind: 'crash' };

const is = <K extends string>(kind: K) => fc.constant(kind);
const session = fc.constantFrom(...SESSIONS);
const denied = fc.nat(9).map((n) => n === 0);
const operationArbitrary: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 60, arbitrary: fc.record({ kind: is('submit'), session, statement }) },
  {
    weight: 90,
    arbitrary: fc.record({
      kind: is('step'),
      session,
      denied,
      times: fc.integer({ min: 1, max: 8 }),
    }),
  },
  { weight: 20, arbitrary: fc.record({ kind: is('durable'), cpls: fc.nat(6) }) },
  { weight: 10, arbitrary: fc.record({ kind: is('purge') }) },
  { weight: 1, arbitrary: fc.record({ kind: is('crash') }) },
  { weight: 2, arbitrary: fc.record({ kind: is('close'), session }) },
);

/** Runs random operations against a database and checks the results against the oracle. */
class RandomRun {
  readonly harness: DatabaseHarness;
  readonly oracle = new Oracle(DEFAULT_VOLUME.databases[0]!.tables[0]!.rows);
  readonly stored: Map<PageNo, Page>;
  rollbackSessions: readonly SessionId[] = [];
  selects = 0;
  #seen = 0;
  /** Maps each cached page to the rebuilt page that it matched, to avoid comparing them again. */
  readonly #equal = new WeakMap<Page, Page>();

  constructor(cache: number) {
    this.harness = new DatabaseHarness({ cache }).open(...SESSIONS);
    this.stored = new Map(this.harness.rebuildAllPages());
  }

  apply(operation: Operation): void {
    const { harness } = this;
    switch (operation.kind) {
      case 'submit':
        this.submit(operation.session, operation.statement);
        break;
      case 'step':
        if (operation.denied) this.deny(operation.session);
        else this.steps(operation.session, operation.times);
        for (const id of this.rollbackSessions) this.step(id);
        break;
      case 'durable':
        harness.vdl =
          harness.cpls.filter((lsn) => lsn > harness.vdl)[operation.cpls] ?? harness.vdl;
        break;
      case 'purge':
        harness.purge();
        this.check();
        break;
      case 'crash':
        this.crash();
        break;
      case 'close':
        if (get(harness.db.sessions, operation.session)?.closing === false)
          harness.close(operation.session);
        break;
    }
  }

  submit(id: SessionId, statement: Statement): void {
    const { harness } = this;
    if (!get(harness.db.sessions, id)) harness.open(id);
    if (!harness.isBusy(id)) harness.set(submitStatement(harness.db, id, statement));
  }

  steps(id: SessionId, times: number): void {
    for (let i = 0; i < times; i++) this.step(id);
  }

  crash(): void {
    const { harness, oracle, stored } = this;
    this.rollbackSessions = harness.crash();
    harness.open(...SESSIONS);
    oracle.crash(harness.vdl, harness.log);
    this.#seen = harness.log.length;
    stored.clear();
    for (const [no, page] of harness.rebuildAllPages()) stored.set(no, page);
  }

  mayStep(id: SessionId): boolean {
    const { harness } = this;
    if (!hasActiveStatement(harness.db, id)) return false;
    return !harness.db.waiting.includes(id) || harness.runnableSessions().includes(id);
  }

  /** Simulates a refused LSN allocation, and checks that a retry produces the same step. */
  deny(id: SessionId): void {
    if (!this.mayStep(id)) return;
    const { db, vdl } = this.harness;
    const first = advanceStatement(db, id, { vdl });
    expect(advanceStatement(db, id, { vdl })).toEqual(first);
  }

  step(id: SessionId): boolean {
    if (!this.mayStep(id)) return false;
    const { harness } = this;
    const before = harness.sessionOf(id);
    const vdlBefore = harness.vdl;
    const progress = harness.step(id);
    this.check();
    if (progress.kind === 'deadlock') expect(progress.victim).toBe(this.youngestOf(progress));
    if (progress.kind === 'done' && before.work?.statement.kind === 'select') {
      const { phase } = before.work;
      const lsn = phase.kind === 'read' ? phase.lsn : (before.txn?.view ?? vdlBefore);
      const { where } = before.work.statement;
      const rows = this.oracle.at(lsn, before.txn?.id ?? null).filter((row) =>
        where.every((each) => {
          const value = 'value' in each ? Number(each.value) : 0;
          return each.is === '>=' ? Number(row[0]) >= value : Number(row[0]) <= value;
        }),
      );
      expect(progress.result).toMatchObject({ rows });
      this.selects++;
    }
    return true;
  }

  youngestOf({ sentence }: { readonly sentence: string }): SessionId {
    const named = [...sentence.matchAll(/connection (\d+) is waiting/g)].map((match) =>
      Number(match[1]),
    );
    const age = (id: SessionId) => this.harness.sessionOf(id).txn?.age ?? 0;
    return named.toSorted((a, b) => age(b) - age(a))[0]!;
  }

  /**
   * Checks that the cached pages match the redo log and that every uncached page is durable. Also
   * passes new records to the oracle.
   */
  check(): void {
    const { harness, oracle, stored } = this;
    const newRecords = harness.log.slice(this.#seen);
    this.#seen = harness.log.length;
    for (const record of newRecords) {
      const { page, lsn, delta } = record;
      stored.set(page, applyDelta(stored.get(page), page, lsn, delta));
      oracle.observe(record);
    }
    const cached = cachedPages(harness.db.cache);
    expect(cached.length).toBeLessThanOrEqual(harness.db.cache.capacity);
    expect(cached.length).toBe(harness.db.cache.size);
    for (const page of cached) {
      if (this.#equal.get(page) === stored.get(page.no)) continue;
      const rebuilt = stored.get(page.no) ?? emptyPage(page.no);
      expect(page).toEqual(rebuilt);
      this.#equal.set(page, rebuilt);
    }
    const numbers = new Set(cached.map(({ no }) => no));
    const lost = [...stored.values()].filter(
      ({ no, lsn }) => lsn > harness.vdl && !numbers.has(no),
    );
    expect(lost).toEqual([]);
  }

  /** Runs all sessions to completion, and commits any transaction that is left open. */
  finish(): void {
    const { harness } = this;
    for (;;) {
      harness.makeDurable();
      const moved = [...SESSIONS, ...this.rollbackSessions].filter((id) => this.step(id)).length;
      if (moved > 0 || harness.purge()) continue;
      const open = SESSIONS.filter(
        (id) => !harness.isBusy(id) && (get(harness.db.sessions, id)?.txn ?? null) !== null,
      );
      if (open.length === 0) break;
      for (const id of open) harness.set(submitStatement(harness.db, id, commit));
    }
    this.check();
  }
}

const LONG = { timeout: 60_000 };
const operationSequence = fc.array(operationArbitrary, {
  minLength: 300,
  maxLength: 400,
  size: 'max',
});

it(
  'every page matches its redo log, and every SELECT returns the rows committed at its read view',
  LONG,
  async () => {
    let selects = 0;
    await fc.assert(
      fc.property(operationSequence, fc.constantFrom(16, 20, 40), (operations, cache) => {
        const run = new RandomRun(cache);
        for (const each of operations) run.apply(each);
        run.finish();
        selects += run.selects;
        const { harness } = run;
        for (const id of SESSIONS) expect(harness.isBusy(id)).toBe(false);
        expect(harness.db.locks).toBeNull();
        expect(harness.db.waiting).toEqual([]);
        if (!get(harness.db.sessions, 1)) harness.open(1);
        expect(harness.runOk(1, select())).toMatchObject({
          rows: run.oracle.at(harness.lsn, null),
        });
        for (const leaf of harness.leaves()) {
          const rows = leaf.body.kind === 'leaf' ? leaf.body.rows : [];
          expect(rows.length).toBeLessThanOrEqual(MAX_LEAF_ROWS);
        }
      }),
      { numRuns: 12 },
    );
    expect(selects).toBeGreaterThan(20);
  },
);

it('a page rebuilt to any LSN matches the writer’s cached page at that LSN', LONG, async () => {
  await fc.assert(
    fc.property(operationSequence, (operations) => {
      const pageVersions = new Map<string, Page>();
      const run = new RandomRun(20);
      for (const each of operations.filter(({ kind }) => kind !== 'crash')) {
        run.apply(each);
        for (const page of cachedPages(run.harness.db.cache))
          pageVersions.set(`${page.no}@${page.lsn}`, page);
      }
      for (const page of pageVersions.values()) {
        expect(run.harness.rebuildPage(page.no, page.lsn)).toEqual(page);
      }
    }),
    { numRuns: 12 },
  );
});
