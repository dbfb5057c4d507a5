import {
  BEGIN,
  COMMIT,
  insertOrderStatement,
  sqlAct,
  steadyWorkload,
  updateOrderStatement,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';

/** The reader's own connection: the first console. */
export const USER_SESSION = userSessionId(1);

/** A row for the table of orders, on the reader's own connection. */
export const insertOrder = (id: number, item: string): Act =>
  sqlAct(USER_SESSION, 'cluster', insertOrderStatement(id, item));

/** Several rows, each in a transaction of its own, one after the other. */
export const insertOrders = (orders: readonly (readonly [id: number, item: string])[]): Act =>
  sqlAct(USER_SESSION, 'cluster', ...orders.map(([id, item]) => insertOrderStatement(id, item)));

/** Several rows in one transaction. */
export const insertOrdersInTransaction = (
  orders: readonly (readonly [id: number, item: string])[],
): Act =>
  sqlAct(
    USER_SESSION,
    'cluster',
    BEGIN,
    ...orders.map(([id, item]) => insertOrderStatement(id, item)),
    COMMIT,
  );

/** Another item for an order that is there, on a second connection of the reader. */
export const updateOrder = (id: number, item: string): Act =>
  sqlAct(userSessionId(2), 'cluster', updateOrderStatement(id, item));

/** One order, read at an instance, on a third connection of the reader. */
export const readOneOrder = (id: number, instance: string): Act =>
  sqlAct(userSessionId(3), instance, selectOrder(id));

/** A range of orders, read at an instance: enough of them fill a small cache. */
export const readOrderRange = (from: number, to: number, instance: string): Act =>
  sqlAct(userSessionId(3), instance, selectOrderRange(from, to));

/** Changes an order, reads others until its page is evicted, and reads it again: all on one connection. */
export const updateEvictAndReread = (id: number, item: string, from: number, to: number): Act =>
  sqlAct(
    userSessionId(4),
    'cluster',
    updateOrderStatement(id, item),
    selectOrderRange(from, to),
    selectOrder(id),
  );

/** One order, by its number. */
export const selectOrder = (id: number): Statement =>
  selectOrdersWhere([{ column: 'id', is: '=', value: id }]);

const selectOrderRange = (from: number, to: number): Statement =>
  selectOrdersWhere([
    { column: 'id', is: '>=', value: from },
    { column: 'id', is: '<=', value: to },
  ]);

const selectOrdersWhere = (where: readonly WhereCondition[]): Statement => ({
  kind: 'select',
  table: { database: 'shop', table: 'orders' },
  columns: 'all',
  where,
  limit: null,
});

/** The application writes and reads at a steady rate. */
export const steadyLoadAct = (perSecond: number): Act => ({
  op: 'workload',
  workload: steadyWorkload(perSecond),
});

/** The next message to each of these is lost on its way. */
export const dropNextMessageTo = (...targets: readonly string[]): readonly Act[] =>
  targets.map((target) => ({ op: 'drop-next', target }));

/** Nodes or instances that go down together. */
export const crashAllActs = (targets: readonly string[]): readonly Act[] =>
  targets.map((target) => ({ op: 'crash', target }));

/** Two sides that hear nothing of each other, or hear each other again. */
export const partitionActs = (
  sideA: readonly string[],
  sideB: readonly string[],
  on = true,
): readonly [Act, Act] => [
  { op: 'partition', from: sideA, to: sideB, on },
  { op: 'partition', from: sideB, to: sideA, on },
];
