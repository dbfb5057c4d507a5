import type { TimerDelay } from '../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../engine/random/keyed-random.ts';
import type { WhereCondition } from './statements/select.ts';
import type { Statement } from './statements/statement.ts';
import { DEFAULT_KEYS, orderItemName } from './volume.ts';

/** What transactions of the built-in workload are like. */
export interface WorkloadOptions {
  /** Share of read-only transactions, 0–1000. */
  readonly readPermille: number;
  /** 0 spreads keys evenly, 1000 sends every access to a few hot ones. */
  readonly skewPermille: number;
  readonly statementsPerTransaction: number;
}

/** A steady load from the application's connections. */
export interface WorkloadConfig extends WorkloadOptions {
  readonly on: boolean;
  /** Transactions a second, over all connections. */
  readonly perSecond: number;
}

const TABLE = { database: 'shop', table: 'orders' } as const;
const HOT_KEY_COUNT = 4;
/** One key in so many steps can come and go, so that a leaf gets one more row at most. */
const CHURN_KEY_STRIDE = 6;
const CHURN_KEY_COUNT = DEFAULT_KEYS.count / CHURN_KEY_STRIDE;
/** Of ten writes eight update, one puts a row that comes and goes, one deletes it. Of ten reads one is a range. */
const OPERATION_CHOICES = 10;
const RANGE_ROWS = 5;
const MAX_STATEMENTS = 20;

/** What each draw from a luck decides; from `burst` on there is one for each transaction of a burst. */
const RANDOM_STREAM = {
  reads: 1,
  statement: 2,
  hot: 3,
  key: 4,
  operation: 5,
  item: 6,
  burst: 12,
} as const;

/** The page that bare records change, where the workload is made of those. */
export const RAW_RECORDS_PAGE = 1;

/** Load begins so soon after it was switched on. */
export const FIRST_TRANSACTION_DELAY_US = 300;

/** When the next transaction is due: around the mean time between two, by half of it at most. */
export function nextTransactionDelay({ perSecond }: WorkloadConfig): TimerDelay {
  const meanUs = Math.max(1, Math.floor(1_000_000 / perSecond));
  const half = Math.floor(meanUs / 2);
  return { fromUs: meanUs - half, toUs: meanUs + half + 1 };
}

/** The statements of each of so many write transactions at once. */
export function generateWriteBurst(
  options: WorkloadOptions,
  count: number,
  random: number,
): readonly (readonly Statement[])[] {
  const writes = { ...options, readPermille: 0 };
  return Array.from({ length: count }, (_, i) =>
    generateTransaction(writes, deriveRandom(random, RANDOM_STREAM.burst + i)),
  );
}

/**
 * The statements of one transaction of the built-in workload, from 32 bits of luck. It knows the default
 * volume: it updates the rows that are there, and puts and deletes a fixed few between them, so it runs for
 * ever in a volume that does not grow. It fails never, and going through its rows in ascending order keeps
 * it from deadlocks with itself. Reads are SELECTs without BEGIN, which a replica takes as well.
 */
export function generateTransaction(
  options: WorkloadOptions,
  random: number,
): readonly Statement[] {
  const isReadOnly =
    randomIntBelow(deriveRandom(random, RANDOM_STREAM.reads), 1000) < options.readPermille;
  const count = Math.min(MAX_STATEMENTS, Math.max(1, options.statementsPerTransaction));
  const access = (i: number): RowAccess => {
    const draw = deriveRandom(random, RANDOM_STREAM.statement + (i << 8));
    return isReadOnly
      ? generateRead(pickKeyIndex(options, draw), draw)
      : generateWrite(pickKeyIndex(options, draw), draw);
  };
  if (count === 1) return [access(0).statement];
  const accesses = Array.from({ length: count }, (_, i) => access(i));
  const sorted = accesses.sort((a, b) => a.id - b.id).map(({ statement }) => statement);
  return isReadOnly ? sorted : [{ kind: 'begin' }, ...sorted, { kind: 'commit' }];
}

/** A statement and the first row it touches. */
interface RowAccess {
  readonly id: number;
  readonly statement: Statement;
}

/** The number of a prefilled key, 0 to 119: one of the hot few, or any. */
function pickKeyIndex({ skewPermille }: WorkloadOptions, draw: number): number {
  const isHot = randomIntBelow(deriveRandom(draw, RANDOM_STREAM.hot), 1000) < skewPermille;
  const keyDraw = deriveRandom(draw, RANDOM_STREAM.key);
  if (!isHot) return randomIntBelow(keyDraw, DEFAULT_KEYS.count);
  return randomIntBelow(keyDraw, HOT_KEY_COUNT) * Math.floor(DEFAULT_KEYS.count / HOT_KEY_COUNT);
}

const rowIdAt = (key: number): number => DEFAULT_KEYS.first + key * DEFAULT_KEYS.step;

/** Halfway between two prefilled keys, one for each six of them. */
const churnRowIdNear = (key: number): number =>
  rowIdAt((Math.floor(key / CHURN_KEY_STRIDE) % CHURN_KEY_COUNT) * CHURN_KEY_STRIDE) +
  DEFAULT_KEYS.step / 2;

/** By key, or now and then a short range. */
function generateRead(key: number, draw: number): RowAccess {
  const id = rowIdAt(key);
  const last = id + (RANGE_ROWS - 1) * DEFAULT_KEYS.step;
  const isRange =
    randomIntBelow(deriveRandom(draw, RANDOM_STREAM.operation), OPERATION_CHOICES) === 0;
  const where: readonly WhereCondition[] = isRange
    ? [
        { column: 'id', is: '>=', value: id },
        { column: 'id', is: '<=', value: last },
      ]
    : [{ column: 'id', is: '=', value: id }];
  return { id, statement: { kind: 'select', table: TABLE, columns: 'all', where, limit: null } };
}

function generateWrite(key: number, draw: number): RowAccess {
  const value = orderItemName(deriveRandom(draw, RANDOM_STREAM.item));
  const set = [{ column: 'item', value }];
  const choice = randomIntBelow(deriveRandom(draw, RANDOM_STREAM.operation), OPERATION_CHOICES);
  const id = choice < 2 ? churnRowIdNear(key) : rowIdAt(key);
  const where: readonly WhereCondition[] = [{ column: 'id', is: '=', value: id }];
  switch (choice) {
    case 0: {
      const rows = [[id, value]];
      return {
        id,
        statement: { kind: 'insert', table: TABLE, columns: null, rows, onDuplicate: set },
      };
    }
    case 1:
      return { id, statement: { kind: 'delete', table: TABLE, where } };
    default:
      return { id, statement: { kind: 'update', table: TABLE, set, where } };
  }
}
