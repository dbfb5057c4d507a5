import { printStatement } from '../../sim/database/statements/print-statement.ts';
import { printIdentifier } from '../../sim/database/statements/print-tokens.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { formatCount } from '../../text/format.ts';

/** Returns a statement's first keywords, such as "UPDATE" or "CREATE TABLE". */
export const keywordsOfStatement = (statement: Statement): string =>
  printStatement(statement).match(/^(?:(?:CREATE|DROP|ALTER|START|SHOW) )?\w+/)?.[0] ?? 'SQL';

/** Names a statement and its table without any of its values, as in "INSERT INTO people (8 rows)". */
export function summarizeStatement(statement: Statement): string {
  const keywords = keywordsOfStatement(statement);
  switch (statement.kind) {
    case 'insert':
      return `${keywords} INTO ${printIdentifier(statement.table.table)} (${formatCount(statement.rows.length, 'row')})`;
    case 'select':
    case 'delete':
      return `${keywords} FROM ${printIdentifier(statement.table.table)}`;
    case 'update':
      return `${keywords} ${printIdentifier(statement.table.table)}`;
    case 'create-table':
    case 'alter-table':
      return `${keywords} ${printIdentifier(statement.name.table)}`;
    default:
      return keywords;
  }
}
