import { mapped } from '../../engine/containers/arrays.ts';
import { printDdl } from './print-definition.ts';
import { printArithmetic, printRowSelection, printSelect } from './print-select.ts';
import { printSystemStatement } from './print-system.ts';
import {
  printAliasedValue,
  printIdentifier,
  printLiteral,
  printTableName,
  printValueExpr,
} from './print-tokens.ts';
import type { Assignment, IsolationLevel, Statement } from './statement.ts';

/**
 * Formats a statement as one line of SQL without a semicolon. Parsing the text yields the same
 * statement.
 */
export function printStatement(statement: Statement): string {
  switch (statement.kind) {
    case 'begin':
      return printBegin(statement);
    case 'commit':
    case 'rollback':
      return statement.kind.toUpperCase();
    case 'set-isolation':
      return `SET SESSION TRANSACTION ISOLATION LEVEL ${printIsolationLevel(statement.level)}`;
    case 'set-consistency':
      return `SET aurora_replica_read_consistency = '${statement.level}'`;
    case 'set-read-committed':
      return `SET aurora_read_replica_read_committed = ${statement.on ? 'ON' : 'OFF'}`;
    case 'system':
      return printSystemStatement(statement);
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
    case 'use':
      return `USE ${printIdentifier(statement.database)}`;
    case 'create-database':
    case 'create-table':
    case 'alter-table':
    case 'drop-database':
    case 'drop-table':
    case 'truncate-table':
      return printDdl(statement);
    case 'insert':
      return printInsert(statement);
    case 'update':
      return `UPDATE ${printTableName(statement.table)} SET ${printAssignments(statement.set)}${printRowSelection(statement)}`;
    case 'delete':
      return `DELETE FROM ${printTableName(statement.table)}${printRowSelection(statement)}`;
    case 'select':
      return printSelect(statement);
    case 'explain':
      return `EXPLAIN ${printStatement(statement.of)}`;
  }
}

const printLike = (pattern: string | undefined): string =>
  pattern === undefined ? '' : ` LIKE ${printLiteral(pattern)}`;

function printBegin({ readOnly, snapshot }: StatementOfKind<'begin'>): string {
  const modes = [
    ...(snapshot ? ['WITH CONSISTENT SNAPSHOT'] : []),
    ...(readOnly ? ['READ ONLY'] : []),
  ];
  return modes.length === 0 ? 'BEGIN' : `START TRANSACTION ${modes.join(', ')}`;
}

/** Formats an isolation level as SQL, for example "READ COMMITTED". */
export const printIsolationLevel = (level: IsolationLevel): string =>
  level.replace('-', ' ').toUpperCase();

type StatementOfKind<K extends Statement['kind']> = Extract<Statement, { readonly kind: K }>;

function printInsert({ table, columns, rows, onDuplicate }: StatementOfKind<'insert'>): string {
  const names = columns === null ? '' : ` (${columns.map(printIdentifier).join(', ')})`;
  const values = rows.map((row) => `(${row.map(printValueExpr).join(', ')})`).join(', ');
  const into = `INTO ${printTableName(table)}${names} VALUES ${values}`;
  if (onDuplicate === 'replace') return `REPLACE ${into}`;
  if (onDuplicate === 'ignore') return `INSERT IGNORE ${into}`;
  const update =
    onDuplicate.length > 0 ? ` ON DUPLICATE KEY UPDATE ${printAssignments(onDuplicate)}` : '';
  return `INSERT ${into}${update}`;
}

const printAssignments = (set: readonly Assignment[]): string =>
  mapped(set, (each) => `${printIdentifier(each.column)} = ${printAssigned(each)}`).join(', ');

function printAssigned(assignment: Assignment): string {
  if ('value' in assignment) return printValueExpr(assignment.value);
  if ('inserted' in assignment) return `VALUES(${printIdentifier(assignment.inserted)})`;
  if ('term' in assignment) return printArithmetic(assignment.term);
  const { of, plus } = assignment;
  if (plus === 0) return printIdentifier(of);
  const amount = String(plus);
  return `${printIdentifier(of)} ${amount.startsWith('-') ? '-' : '+'} ${amount.replace('-', '')}`;
}
