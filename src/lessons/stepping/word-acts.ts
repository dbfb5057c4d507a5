/** The reader's own statements. They are built as data, so the word never passes through a parser. */
import type { Act } from '../../sim/aurora/intervention.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

const orderRow = (id: number) =>
  ({
    table: { database: 'shop', table: 'orders' },
    where: [{ column: 'id', is: '=', value: id }],
  }) as const;

const statementAct = (statement: Statement, endpoint: ActorId): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements: [statement],
  text: printStatement(statement),
});

/** Returns the act that sets an order's item to the word. */
export const writeWordAct = (id: number, word: string, endpoint: ActorId = CLUSTER_ENDPOINT): Act =>
  statementAct(
    { kind: 'update', ...orderRow(id), set: [{ column: 'item', value: word }] },
    endpoint,
  );

/** Returns the act that selects an order. */
export const readOrderAct = (id: number, endpoint: ActorId = CLUSTER_ENDPOINT): Act =>
  statementAct({ kind: 'select', ...orderRow(id), columns: 'all', limit: null }, endpoint);

/** Returns the word that an act writes, or null if it is not an UPDATE of an order's item. */
export function wordOfAct(act: Act): string | null {
  const statement = act.op === 'sql' ? act.statements[0] : undefined;
  const set = statement?.kind === 'update' ? statement.set[0] : undefined;
  return set?.column === 'item' && 'value' in set && typeof set.value === 'string'
    ? set.value
    : null;
}
