import type { Act } from '../../sim/aurora/intervention.ts';
import { insertOrdersStatement } from '../../sim/aurora/script-builders.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';

/** Returns an act that runs one INSERT for each item on the writer, with IDs from `firstId` up. */
export function insertOrdersAct(firstId: number, items: readonly string[]): Act {
  const statements = items.map((item, i) => insertOrdersStatement([[firstId + i, item]]));
  // An act with several statements gets empty text, which keeps it out of the console history.
  const text = statements.length > 1 ? '' : statements.map(printStatement).join('');
  return { op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint: 'W', statements, text };
}
