/** The SQL that the application and its driver send. It assumes the default volume. */
import type { QueryResult, Statement } from '../../database/statements/statement.ts';
import { DEFAULT_KEYS } from '../../database/volume.ts';

const ORDERS = { database: 'shop', table: 'orders' } as const;

/** Checkouts insert orders from this ID upward, above every row of the default volume. */
export const FIRST_ORDER_ID = 10_000;

/** Requests update and read the first half of the default rows, leaving the rest to other jobs. */
const REQUEST_ROW_COUNT = DEFAULT_KEYS.count / 2;

const whereRowOf = (request: number) =>
  [
    {
      column: 'id',
      is: '=',
      value: DEFAULT_KEYS.first + (request % REQUEST_ROW_COUNT) * DEFAULT_KEYS.step,
    },
  ] as const;

/** The `item` that a request writes. It identifies the request. */
export const itemOfRequest = (request: number): string => `cart ${request}`;

export const updateStatement = (request: number): Statement => ({
  kind: 'update',
  table: ORDERS,
  set: [{ column: 'item', value: itemOfRequest(request) }],
  where: whereRowOf(request),
});

export const readStatement = (request: number): Statement => ({
  kind: 'select',
  table: ORDERS,
  columns: ['item'],
  where: whereRowOf(request),
  limit: null,
});

export const insertStatement = (request: number, orderNumber: number): Statement => ({
  kind: 'insert',
  table: ORDERS,
  columns: null,
  rows: [[FIRST_ORDER_ID + orderNumber, itemOfRequest(request)]],
  onDuplicate: [],
});

/** Returns the first value of a result, or null if it has no rows. */
export const firstValueOf = (result: QueryResult | null) =>
  result?.kind === 'rows' ? (result.rows[0]?.[0] ?? null) : null;

/**
 * True if `readStatement` returned neither the request's own write nor a later request's. A row that
 * has been deleted had no write to miss.
 */
export function missesWriteOf(request: number, result: QueryResult | null): boolean {
  const item = firstValueOf(result);
  return item !== null && Number(/^cart (\d+)$/.exec(String(item))?.[1] ?? -1) < request;
}

export const selectVariable = (name: string): Statement => ({
  kind: 'system',
  does: 'select-variables',
  columns: [{ value: { is: 'variable', name }, as: `@@${name}` }],
});

export const ENABLE_FORWARDING: Statement = { kind: 'set-consistency', level: 'session' };

export const selectReplicas = (columns: readonly string[]): Statement => ({
  kind: 'system',
  does: 'select-replicas',
  select: {
    kind: 'select',
    table: { database: 'information_schema', table: 'replica_host_status' },
    columns,
    where: [],
    limit: null,
  },
});

export const LIST_INSTANCES = selectReplicas(['SERVER_ID', 'SESSION_ID']);
