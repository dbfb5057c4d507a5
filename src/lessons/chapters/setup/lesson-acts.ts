import {
  BEGIN,
  COMMIT,
  insertOrderStatement,
  sqlAct,
  steadyWorkload,
  updateOrderStatement,
  userSessionId,
} from '../../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { selectAllOrdersStatement } from '../../../sim/aurora/script-builders.ts';
import type { WhereCondition } from '../../../sim/database/statements/select.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';

/** The session of the user's first SQL console. */
export const USER_SESSION = userSessionId(1);

type Orders = readonly (readonly [id: number, item: string])[];

const insertEach = (orders: Orders) => orders.map(([id, item]) => insertOrderStatement(id, item));

/** Inserts one order on the user's session. */
export const insertOrder = (id: number, item: string): Act => insertOrders([[id, item]]);

/** Inserts several orders in sequence, each in its own transaction. */
export const insertOrders = (orders: Orders): Act =>
  sqlAct(USER_SESSION, 'cluster', ...insertEach(orders));

export const insertOrdersInTransaction = (orders: Orders): Act =>
  sqlAct(USER_SESSION, 'cluster', BEGIN, ...insertEach(orders), COMMIT);

/** Changes the item of an existing order, on the user's second session. */
export const updateOrder = (id: number, item: string): Act =>
  sqlAct(userSessionId(2), 'cluster', updateOrderStatement(id, item));

/** Reads one order from the given instance, on the user's third session. */
export const readOneOrder = (id: number, instance: string): Act =>
  sqlAct(userSessionId(3), instance, selectOrder(id));

/** A large enough range fills a small buffer cache. */
export const readOrderRange = (from: number, to: number, instance: string): Act =>
  sqlAct(userSessionId(3), instance, selectOrderRange(from, to));

/**
 * Updates an order, reads other orders until its page is evicted, then reads the order again, all
 * on one session.
 */
export const updateEvictAndReread = (id: number, item: string, from: number, to: number): Act =>
  sqlAct(
    userSessionId(4),
    'cluster',
    updateOrderStatement(id, item),
    selectOrderRange(from, to),
    selectOrder(id),
  );

export const selectOrder = (id: number): Statement =>
  selectOrdersWhere([{ column: 'id', is: '=', value: id }]);

const selectOrderRange = (from: number, to: number): Statement =>
  selectOrdersWhere([
    { column: 'id', is: '>=', value: from },
    { column: 'id', is: '<=', value: to },
  ]);

const selectOrdersWhere = (where: readonly WhereCondition[]): Statement => ({
  ...selectAllOrdersStatement(),
  where,
});

/** Sets the workload to a steady rate of reads and writes. */
export const steadyLoadAct = (perSecond: number): Act => ({
  op: 'workload',
  workload: steadyWorkload(perSecond),
});
