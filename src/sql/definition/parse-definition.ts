/**
 * Parses CREATE DATABASE, CREATE TABLE, ALTER TABLE, CREATE INDEX and DROP INDEX, for both typed
 * SQL and imported files. The parser library lacks too much of their grammar.
 *
 * Redoscope has only a few column types, and stores rows by a primary key of one column. A
 * definition that needs more is adapted instead of rejected, and each change is described in the
 * statement's `warnings`. `column-type.ts` and `column.ts` adapt a column as they read it,
 * `adapt-table.ts` chooses the primary key, and `enforce.ts` converts the other constraints.
 */

import { rejectSql, rejectUnsupported } from '../../sim/database/refusal.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { adaptTable } from './adapt-table.ts';
import { adaptAlter, readAlter } from './alter-table.ts';
import type { ParsedColumn } from './column.ts';
import { readCreateDatabase, readCreateTable } from './create-table.ts';
import { validateColumnChecks } from './enforce.ts';
import { TokenReader } from './token-reader.ts';

/** True if `parseDefinition` handles this statement, whose white space must be normalized. */
export const isDefinition = (normalized: string): boolean =>
  /^(?:create (?:database|schema|(?:temporary )?table|(?:unique |fulltext |spatial )?index)|alter table|drop index)(?![\w$\u0080-\uffff])/i.test(
    normalized,
  );

/** Throws `SqlRejectionError` or `UnexpectedTokenError` if the statement is invalid. */
export function parseDefinition(text: string): Statement {
  const reader = new TokenReader(text);
  if (reader.accept('CREATE DATABASE', 'CREATE SCHEMA')) return readCreateDatabase(reader);
  if (reader.accept('CREATE TABLE')) {
    const table = readCreateTable(reader);
    table.columns.forEach(rejectIfRefused);
    return adaptTable(validateColumnChecks(table));
  }
  if (reader.accept('CREATE TEMPORARY')) return rejectUnsupported('TEMPORARY', 'leave it out');
  const alter = readAlter(reader) ?? reader.fail();
  for (const clause of alter.clauses) if (clause.kind === 'column') rejectIfRefused(clause.column);
  return adaptAlter(alter);
}

function rejectIfRefused({ definition, refusal }: ParsedColumn): void {
  if (refusal) rejectSql(`Column ${definition.name}: ${refusal}`);
}
