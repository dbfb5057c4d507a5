/** Builds the statements and acts of scripted runs: demonstrations, experiments and fuzz schedules. */

import type { Select } from '../database/statements/select.ts';
import type { Statement } from '../database/statements/statement.ts';
import type { Micros } from '../engine/time.ts';
import type { Act, Intervention } from './intervention.ts';

/** The smallest volume: one protection group on six storage nodes, with no spare node. */
export const SIX_NODE_VOLUME = { groups: 1, pagesPerGroup: 31, hostsPerZone: 2 } as const;

export const ORDERS_TABLE = { database: 'shop', table: 'orders' } as const;

export const selectAllOrdersStatement = (): Select => ({
  kind: 'select',
  table: ORDERS_TABLE,
  columns: 'all',
  where: [],
  limit: null,
});

type Insert = Extract<Statement, { readonly kind: 'insert' }>;

export const insertOrdersStatement = (
  rows: Insert['rows'],
  onDuplicate: Insert['onDuplicate'] = [],
): Insert => ({ kind: 'insert', table: ORDERS_TABLE, columns: null, rows, onDuplicate });

/** Returns an act that runs statements in order on one session. */
export const sqlAct = (
  session: number,
  endpoint: string,
  ...statements: readonly Statement[]
): Act => ({ op: 'sql', session, endpoint, statements, text: '' });

/** Returns an act that blocks or unblocks messages in one direction. */
export const partitionAct = (from: readonly string[], to: readonly string[], on = true): Act => ({
  op: 'partition',
  from,
  to,
  on,
});

/** Schedules an act before the other events of a microsecond. */
export const interventionAt = (timeUs: Micros, act: Act): Intervention => ({
  at: { timeUs, n: 0 },
  act,
});
