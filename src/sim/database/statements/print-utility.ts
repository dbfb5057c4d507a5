/** Prints the short statements and clauses that the built-in workload never sends. */
import { printArithmetic } from './print-select.ts';
import {
  printAliasedValue,
  printIdentifier,
  printLiteral,
  printTableName,
} from './print-tokens.ts';
import type { Assignment, Statement } from './statement.ts';

type UtilityKind =
  | 'savepoint'
  | 'rollback-to'
  | 'release-savepoint'
  | 'set-lock-wait'
  | 'set-foreign-key-checks'
  | 'show-databases'
  | 'show-tables'
  | 'describe'
  | 'show-create-table'
  | 'values';

export function printUtilityStatement(
  statement: Extract<Statement, { readonly kind: UtilityKind }>,
): string {
  switch (statement.kind) {
    case 'savepoint':
    case 'rollback-to':
    case 'release-savepoint':
      return `${statement.kind.replace('-', ' ').toUpperCase()} ${printIdentifier(statement.name)}`;
    case 'set-lock-wait':
      return `SET innodb_lock_wait_timeout = ${statement.seconds}`;
    case 'set-foreign-key-checks':
      return `SET foreign_key_checks = ${Number(statement.on)}`;
    case 'show-databases':
      return `SHOW DATABASES${printLike(statement.like)}`;
    case 'show-tables':
      return `SHOW TABLES${statement.database ? ` FROM ${printIdentifier(statement.database)}` : ''}${printLike(statement.like)}`;
    case 'describe':
      return `SHOW COLUMNS FROM ${printTableName(statement.table)}`;
    case 'show-create-table':
      return `SHOW CREATE TABLE ${printTableName(statement.table)}`;
    case 'values':
      return `SELECT ${statement.columns.map(printAliasedValue).join(', ')}`;
  }
}

const printLike = (pattern: string | undefined): string =>
  pattern === undefined ? '' : ` LIKE ${printLiteral(pattern)}`;

/** Formats the right side of an assignment that reads a column. */
export function printAssignedExpression(
  assignment: Exclude<Assignment, { readonly value: unknown }>,
): string {
  if ('inserted' in assignment) return `VALUES(${printIdentifier(assignment.inserted)})`;
  if ('term' in assignment) return printArithmetic(assignment.term);
  const { of, plus } = assignment;
  if (plus === 0) return printIdentifier(of);
  const amount = String(plus);
  return `${printIdentifier(of)} ${amount.startsWith('-') ? '-' : '+'} ${amount.replace('-', '')}`;
}
