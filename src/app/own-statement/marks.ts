/** Names the user's own statement, and says what the Space-time view marks for it. */
import { rowName } from '../../analysis/cluster/values/request.ts';
import { isRowStatement } from '../../analysis/requests/row/locate-row.ts';
import type { MarkedStatement } from '../../graphics/scene/spacetime/spacetime-types.ts';
import { clientOfSession } from '../../sim/database/statements/connections.ts';
import { quoteRowValue } from '../../text/word.ts';
import type { OwnStatement } from './reader.ts';

const kindOf = ({ statement }: OwnStatement): string => `your ${statement.kind.toUpperCase()}`;

/** Returns a phrase such as "your UPDATE of order #2000". */
export function describeOwnStatement(own: OwnStatement): string {
  const { statement, row } = own;
  if (row) return `${kindOf(own)} of ${rowName(statement, row)}`;
  return isRowStatement(statement) ? `${kindOf(own)} on ${statement.table.table}` : kindOf(own);
}

/** Says what has become of the written row, or returns null if it still has the written value. */
export function describeLaterValue({ laterValue, isOverwritten }: OwnStatement): string | null {
  if (laterValue === undefined) return null;
  const now = laterValue === null ? 'the row is gone' : `the row has ${quoteRowValue(laterValue)}`;
  return isOverwritten ? `After a later write, ${now}.` : `Now ${now}.`;
}

export function markedStatementOf(own: OwnStatement | null): MarkedStatement | null {
  const request = own && (own.select ?? own.write);
  if (!request) return null;
  return {
    label: kindOf(own),
    client: clientOfSession(request.session),
    sentUs: request.sinceUs,
    txn: own.write?.txn ?? null,
  };
}
