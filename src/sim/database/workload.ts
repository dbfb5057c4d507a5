import { InvariantError } from '../engine/assert.ts';
import type { TimerDelay } from '../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../engine/random/keyed-random.ts';
import { hotRowPrice } from './hot-row/prices.ts';
import type { WhereCondition } from './statements/select.ts';
import type { Statement } from './statements/statement.ts';
import type { TableName } from './statements/table.ts';
import { DEFAULT_KEYS, orderItemName } from './volume.ts';

/** The shape of the built-in workload's transactions. */
export interface WorkloadOptions {
  /** The share of read-only transactions, in thousandths (0–1000). */
  readonly readPermille: number;
  /** 0 spreads accesses evenly over the keys, and 1000 sends every access to a few hot keys. */
  readonly skewPermille: number;
  readonly statementsPerTransaction: number;
  /** The ID of a single order that replaces the hot keys. Each write raises its price. */
  readonly hotRowId?: number;
  /** The tables that are read and updated, instead of the 120 initial rows of `shop.orders`. */
  readonly tables?: readonly WorkloadTable[];
}

/** A table with the columns `id` and `item`, and with `rows` rows whose IDs are 1000, 1010, and so on. */
interface WorkloadTable {
  readonly database: string;
  readonly table: string;
  readonly rows: number;
}

/** The settings of the steady load that the application's connections generate. */
export interface WorkloadConfig extends WorkloadOptions {
  readonly on: boolean;
  /** Transactions per second, summed over all connections. */
  readonly perSecond: number;
}

export const usesOneRow = ({ hotRowId, skewPermille }: WorkloadOptions): boolean =>
  hotRowId !== undefined && skewPermille === 1000;

const TABLE = { database: 'shop', table: 'orders' };

/** Returns the tables that the workload accesses. Its hot row is always in the default table. */
export const workloadTables = (options: WorkloadOptions): readonly TableName[] =>
  options.tables?.length && !usesOneRow(options)
    ? [...options.tables, ...(options.hotRowId && options.skewPermille ? [TABLE] : [])]
    : [TABLE];

export const HOT_KEY_COUNT = 4;
/**
 * The workload inserts and deletes extra keys between the initial ones. There is one extra key for
 * every `CHURN_KEY_STRIDE` initial keys, so a leaf gains at most one row.
 */
const CHURN_KEY_STRIDE = 6;
const CHURN_KEY_COUNT = DEFAULT_KEYS.count / CHURN_KEY_STRIDE;
/**
 * Out of ten writes, eight are updates, one is an upsert and one is a delete. Out of ten reads, one
 * is a range scan.
 */
const OPERATION_CHOICES = 10;
const RANGE_ROWS = 5;
const MAX_STATEMENTS = 20;

/**
 * The `deriveRandom` index for each random decision. Each transaction of a burst uses its own
 * index, counting up from `burst`.
 */
const RANDOM_STREAM = {
  reads: 1,
  statement: 2,
  hot: 3,
  key: 4,
  operation: 5,
  item: 6,
  burst: 12,
} as const;

/** The page that is changed when the workload issues raw redo records instead of SQL. */
export const RAW_RECORDS_PAGE = 1;

export const FIRST_TRANSACTION_DELAY_US = 300;

/** Returns the range for the delay before the next transaction: the mean interval ± 50%. */
export function nextTransactionDelay({ perSecond }: WorkloadConfig): TimerDelay {
  const meanUs = Math.max(1, Math.floor(1_000_000 / perSecond));
  const half = Math.floor(meanUs / 2);
  return { fromUs: meanUs - half, toUs: meanUs + half + 1 };
}

/** Generates `count` write transactions, each as a list of statements. */
export function generateWriteBurst(
  options: WorkloadOptions,
  count: number,
  random: number,
  firstTurn = 0,
  writesPrices = true,
): readonly (readonly Statement[])[] {
  const writes = { ...options, readPermille: 0 };
  return Array.from({ length: count }, (_, i) =>
    generateTransaction(
      writes,
      deriveRandom(random, RANDOM_STREAM.burst + i),
      undefined,
      firstTurn + i,
      writesPrices,
    ),
  );
}

/**
 * Generates the statements of one workload transaction from a 32-bit random number.
 *
 * The workload assumes the default volume. It updates existing rows, and inserts and deletes a
 * small fixed set of keys between them, so it never fails or grows the volume. It accesses rows in
 * ascending key order to avoid deadlocks between its own transactions. Reads are SELECTs without
 * BEGIN, so a replica can also run them. A statement that would use the row `reservedId` uses the
 * next one instead. `turn` is the number of transactions before this one. Without `writesPrices`,
 * the hot row gets item names, as in older engines.
 */
export function generateTransaction(
  options: WorkloadOptions,
  random: number,
  reservedId?: number,
  turn = 0,
  writesPrices = true,
): readonly Statement[] {
  const isReadOnly =
    randomIntBelow(deriveRandom(random, RANDOM_STREAM.reads), 1000) < options.readPermille;
  const count = Math.min(MAX_STATEMENTS, Math.max(1, options.statementsPerTransaction));
  const { hotRowId } = options;
  const isReserved = hotRowId !== undefined && hotRowId === reservedId;
  const hotId = isReserved ? hotRowId + DEFAULT_KEYS.step : hotRowId;
  // Each write gets another value, because writing the row's current one would log nothing.
  const hotItem = (i: number) =>
    writesPrices ? hotRowPrice(turn * count + i + 1) : orderItemName(turn + i + 1);
  const access = (i: number): RowAccess => {
    const draw = deriveRandom(random, RANDOM_STREAM.statement + (i << 8));
    if (hotId !== undefined && isHotAccess(options, draw))
      return isReadOnly
        ? selectRows(hotId, whereId(hotId))
        : writeHotRow(hotId, turn + i, hotItem(i));
    const accessRow = options.tables?.length ? accessListedTable : accessDefaultTable;
    return accessRow(options, draw, reservedId, isReadOnly ? null : turn + i);
  };
  if (count === 1) return [access(0).statement];
  const accesses = Array.from({ length: count }, (_, i) => access(i));
  const sorted = accesses.sort((a, b) => a.id - b.id).map(({ statement }) => statement);
  return isReadOnly ? sorted : [{ kind: 'begin' }, ...sorted, { kind: 'commit' }];
}

/** A statement and the first row it touches. A transaction's statements are sorted by `id`. */
interface RowAccess {
  readonly id: number;
  readonly statement: Statement;
}

const isHotAccess = ({ skewPermille }: WorkloadOptions, draw: number): boolean =>
  randomIntBelow(deriveRandom(draw, RANDOM_STREAM.hot), 1000) < skewPermille;

/**
 * Returns the index of one of `count` initial keys: a hot key with probability `skewPermille` / 1000,
 * and otherwise any key.
 */
function pickKeyIndex(options: WorkloadOptions, draw: number, count: number): number {
  const keyDraw = deriveRandom(draw, RANDOM_STREAM.key);
  if (!isHotAccess(options, draw)) return randomIntBelow(keyDraw, count);
  return randomIntBelow(keyDraw, HOT_KEY_COUNT) * Math.floor(count / HOT_KEY_COUNT);
}

const rowIdAt = (key: number): number => DEFAULT_KEYS.first + key * DEFAULT_KEYS.step;

/**
 * Returns the ID of the extra row near `key` that the workload inserts and deletes. There is one
 * such ID per six initial keys, halfway between two adjacent keys.
 */
const churnRowIdNear = (key: number): number =>
  rowIdAt((Math.floor(key / CHURN_KEY_STRIDE) % CHURN_KEY_COUNT) * CHURN_KEY_STRIDE) +
  DEFAULT_KEYS.step / 2;

const whereId = (id: number): readonly WhereCondition[] => [{ column: 'id', is: '=', value: id }];

const selectRows = (id: number, where: readonly WhereCondition[], table = TABLE): RowAccess => ({
  id,
  statement: { kind: 'select', table, columns: 'all', where, limit: null },
});

const updateRow = (id: number, value: string, table = TABLE): RowAccess => ({
  id,
  statement: { kind: 'update', table, set: [{ column: 'item', value }], where: whereId(id) },
});

function upsertRow(id: number, value: string): RowAccess {
  const [rows, onDuplicate] = [[[id, value]], [{ column: 'item', value }]];
  return { id, statement: { kind: 'insert', table: TABLE, columns: null, rows, onDuplicate } };
}

/** Generates a point read or, one time in ten, a short range scan. */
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
    : whereId(id);
  return selectRows(id, where);
}

function generateWrite(key: number, draw: number): RowAccess {
  const value = orderItemName(deriveRandom(draw, RANDOM_STREAM.item));
  const choice = randomIntBelow(deriveRandom(draw, RANDOM_STREAM.operation), OPERATION_CHOICES);
  if (choice >= 2) return updateRow(rowIdAt(key), value);
  const id = churnRowIdNear(key);
  if (choice === 0) return upsertRow(id, value);
  return { id, statement: { kind: 'delete', table: TABLE, where: whereId(id) } };
}

/** Every tenth turn is an upsert, so that writes go on after the user has deleted the row. */
const writeHotRow = (id: number, turn: number, item: string): RowAccess =>
  (turn % OPERATION_CHOICES === 0 ? upsertRow : updateRow)(id, item);

/** A paced burst uses enough connections and rows that its writes seldom wait for each other. */
export const PACED_CONNECTIONS = 64;
export const PACED_ROWS = 24;

/** Updates a paced burst's rows in turn. The item ends with the turn, so that it is always a change. */
export function generatePacedWrite(turn: number, reservedId?: number): Statement {
  const id = rowIdAt(turn % PACED_ROWS);
  const item = `${orderItemName(turn)} ${turn}`;
  return updateRow(id === reservedId ? rowIdAt(PACED_ROWS) : id, item).statement;
}

/** Writes one row of `shop.orders`, or reads it if `turn` is null. */
function accessDefaultTable(
  options: WorkloadOptions,
  draw: number,
  reservedId: number | undefined,
  turn: number | null,
): RowAccess {
  const picked = pickKeyIndex(options, draw, DEFAULT_KEYS.count);
  const key = rowIdAt(picked) === reservedId ? (picked + 1) % DEFAULT_KEYS.count : picked;
  return turn === null ? generateRead(key, draw) : generateWrite(key, draw);
}

/**
 * Updates one row of `options.tables`, or reads it if `turn` is null. The new item ends with the turn,
 * because writing the row's current value would log nothing.
 */
function accessListedTable(
  options: WorkloadOptions,
  draw: number,
  reservedId: number | undefined,
  turn: number | null,
): RowAccess {
  const { tables = [] } = options;
  const count = tables.reduce((sum, { rows }) => sum + rows, 0);
  const picked = pickKeyIndex(options, draw, count);
  let first = 0;
  for (const { rows, ...table } of tables) {
    if (picked < first + rows) {
      const key = (picked - first + (rowIdAt(picked - first) === reservedId ? 1 : 0)) % rows;
      const id = rowIdAt(key);
      const { statement } =
        turn === null
          ? selectRows(id, whereId(id), table)
          : updateRow(id, `${orderItemName(turn)} ${turn}`, table);
      return { id: rowIdAt(first + key), statement };
    }
    first += rows;
  }
  throw new InvariantError('the picked row is in no table');
}
