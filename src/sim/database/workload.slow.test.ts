import { describe, expect, it } from 'vitest';
import { hasActiveStatement, submitStatement } from './database.ts';
import { DatabaseHarness, select } from './database-harness.testkit.ts';
import type { SessionId } from './ids.ts';
import type { Statement } from './statements/statement.ts';
import { DEFAULT_KEYS, orderItemName } from './volume.ts';
import { generateTransaction } from './workload.ts';

const options = { readPermille: 200, skewPermille: 300, statementsPerTransaction: 1 };
const randomOf = (n: number): number => Math.imul(n + 1, 0x9e3779b1) >>> 0;

function keysOf(statements: readonly Statement[]): readonly number[] {
  return statements.flatMap((statement) => {
    if (statement.kind === 'insert') return statement.rows.map((row) => Number(row[0]));
    if (!('where' in statement)) return [];
    return statement.where.flatMap((each) => ('value' in each ? [Number(each.value)] : []));
  });
}

const CONNECTIONS: readonly SessionId[] = [1, 2, 3];

/** Runs `count` workload transactions, of one to four statements each, over three connections. */
class WorkloadDriver {
  readonly failed: string[] = [];
  readonly #queues = new Map<SessionId, Statement[]>(CONNECTIONS.map((id) => [id, []]));
  readonly #harness: DatabaseHarness;
  #left: number;

  constructor(harness: DatabaseHarness, count: number) {
    this.#harness = harness;
    this.#left = count;
  }

  /** Advances every connection by one step. Returns false when all transactions have finished. */
  step(): boolean {
    return CONNECTIONS.filter((id) => this.#stepOne(id)).length > 0;
  }

  #stepOne(id: SessionId): boolean {
    const harness = this.#harness;
    const next = hasActiveStatement(harness.db, id) ? undefined : this.#next(id);
    if (next) harness.set(submitStatement(harness.db, id, next));
    if (!hasActiveStatement(harness.db, id)) return false;
    const progress = harness.step(id);
    if (progress.kind === 'failed') this.failed.push(progress.problem);
    return true;
  }

  #next(id: SessionId): Statement | undefined {
    const queue = this.#queues.get(id)!;
    if (queue.length === 0 && this.#left > 0) {
      this.#left--;
      const statementsPerTransaction = 1 + (this.#left % 4);
      queue.push(
        ...generateTransaction({ ...options, statementsPerTransaction }, randomOf(this.#left)),
      );
    }
    return queue.shift();
  }
}

describe('the workload', () => {
  it('generates the same transaction from the same random number', () => {
    expect(generateTransaction(options, 42)).toEqual(generateTransaction(options, 42));
  });

  it('never touches an id below 1,000', () => {
    const keys = Array.from({ length: 5_000 }, (_, i) => generateTransaction(options, randomOf(i)));
    expect(Math.min(...keys.flatMap(keysOf))).toBeGreaterThanOrEqual(1000);
  });

  it('produces the configured share of reads', () => {
    const transactions = Array.from({ length: 5_000 }, (_, i) =>
      generateTransaction(options, randomOf(i)),
    );
    const reads = transactions.filter((each) => each.every(({ kind }) => kind === 'select')).length;
    expect(reads / 5_000).toBeCloseTo(0.2, 1);
  });

  it('accesses only a few keys at maximum skew', () => {
    const skewed = { ...options, readPermille: 0, skewPermille: 1000 };
    const transactions = Array.from({ length: 500 }, (_, i) =>
      generateTransaction(skewed, randomOf(i)),
    );
    expect(new Set(transactions.flatMap(keysOf)).size).toBeLessThanOrEqual(8);
  });

  it('touches rows in ascending order within a transaction', () => {
    const long = { ...options, readPermille: 0, statementsPerTransaction: 8 };
    for (let i = 0; i < 200; i++) {
      const [first, ...rest] = generateTransaction(long, randomOf(i));
      expect(first).toEqual({ kind: 'begin' });
      expect(rest.at(-1)).toEqual({ kind: 'commit' });
      const keys = keysOf(rest);
      expect(keys).toEqual(keys.toSorted((a, b) => a - b));
    }
  });

  it('returns an item name for the largest 32-bit value', () => {
    expect(orderItemName(0xffff_ffff)).toMatch(/^[a-z]+$/);
  });

  it('runs 20,000 transactions without allocating a page', { timeout: 60_000 }, () => {
    const harness = new DatabaseHarness({ cache: 40, frozen: false }).open(...CONNECTIONS);
    const load = new WorkloadDriver(harness, 20_000);
    while (load.step()) {
      harness.makeDurable();
      harness.purge();
    }
    expect(load.failed).toEqual([]);
    expect(harness.log.filter(({ delta }) => delta.kind === 'use-page')).toEqual([]);
    const result = harness.runOk(1, select());
    const count = result.kind === 'rows' ? result.rows.length : 0;
    expect(count).toBeGreaterThanOrEqual(DEFAULT_KEYS.count);
    expect(count).toBeLessThanOrEqual(DEFAULT_KEYS.count + 20);
  });
});
