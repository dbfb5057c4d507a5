import { Lazy } from '../../engine/lazy.ts';
import { literal, name, printValueExpr, tableText, valueText } from './print-words.ts';
import type { Comparison, Condition, RowSelection, Select } from './select.ts';
import type { Assignment, IsolationLevel, Statement } from './statement.ts';

/** How statements are written that the built-in workload never has. */
export const lazyStatementPrinters = new Lazy<
  typeof import('./print-definition.ts') &
    typeof import('./print-select.ts') &
    typeof import('./print-system.ts')
>();

/** A statement as SQL, on one line and without a semicolon. Parsing it gives the same statement. */
export function printStatement(statement: Statement): string {
  switch (statement.kind) {
    case 'begin':
      return beginText(statement);
    case 'commit':
    case 'rollback':
      return statement.kind.toUpperCase();
    case 'savepoint':
    case 'rollback-to':
    case 'release-savepoint':
      return `${statement.kind.replace('-', ' ').toUpperCase()} ${name(statement.name)}`;
    case 'set-isolation':
      return `SET SESSION TRANSACTION ISOLATION LEVEL ${levelText(statement.level)}`;
    case 'set-consistency':
      return `SET aurora_replica_read_consistency = '${statement.level}'`;
    case 'set-read-committed':
      return `SET aurora_read_replica_read_committed = ${statement.on ? 'ON' : 'OFF'}`;
    case 'set-lock-wait':
      return `SET innodb_lock_wait_timeout = ${statement.seconds}`;
    case 'system':
      return lazyStatementPrinters.module.printSystem(statement);
    case 'show-databases':
      return `SHOW DATABASES${likeText(statement.like)}`;
    case 'show-tables':
      return `SHOW TABLES${statement.database ? ` FROM ${name(statement.database)}` : ''}${likeText(statement.like)}`;
    case 'describe':
      return `SHOW COLUMNS FROM ${tableText(statement.table)}`;
    case 'show-create-table':
      return `SHOW CREATE TABLE ${tableText(statement.table)}`;
    case 'use':
      return `USE ${name(statement.database)}`;
    case 'create-database':
    case 'create-table':
    case 'alter-table':
    case 'drop-database':
    case 'drop-table':
    case 'truncate-table':
      return lazyStatementPrinters.module.printDefinition(statement);
    case 'insert':
      return insert(statement);
    case 'update':
      return `UPDATE ${tableText(statement.table)} SET ${assignments(statement.set)}${rowsOf(statement)}`;
    case 'delete':
      return `DELETE FROM ${tableText(statement.table)}${rowsOf(statement)}`;
    case 'select':
      return select(statement);
    case 'values':
      return `SELECT ${statement.columns.map(valueText).join(', ')}`;
    case 'explain':
      return `EXPLAIN ${printStatement(statement.of)}`;
  }
}

const likeText = (pattern: string | undefined): string =>
  pattern === undefined ? '' : ` LIKE ${literal(pattern)}`;

function beginText({ readOnly, snapshot }: Only<'begin'>): string {
  const modes = [
    ...(snapshot ? ['WITH CONSISTENT SNAPSHOT'] : []),
    ...(readOnly ? ['READ ONLY'] : []),
  ];
  return modes.length === 0 ? 'BEGIN' : `START TRANSACTION ${modes.join(', ')}`;
}

/** An isolation level as SQL writes it. */
export const levelText = (level: IsolationLevel): string => level.replace('-', ' ').toUpperCase();

function select(statement: Select): string {
  const { table, columns, where, limit, offset, order, distinct, lock } = statement;
  const isSimple = columns === 'all' && limit === null && !(offset || order || distinct || lock);
  if (!isSimple) return lazyStatementPrinters.module.printSelect(statement);
  return `SELECT * FROM ${tableText(table)}${rowsOf({ table, where })}`;
}

const isComparison = (condition: Condition): condition is Extract<Condition, { is: Comparison }> =>
  /^[!<=>]+$/.test(condition.is);

/** A WHERE that only says which keys it wants; what else chooses rows is written by who knows more. */
function rowsOf(statement: RowSelection): string {
  const { where, order, limit } = statement;
  const bounds = where.filter(isComparison);
  if (where.length === 0 || bounds.length < where.length || order || limit !== undefined)
    return lazyStatementPrinters.module.printRowSelection(statement);
  return ` WHERE ${bounds.map(({ column, is, value }) => `${name(column)} ${is} ${literal(value)}`).join(' AND ')}`;
}

type Only<K extends Statement['kind']> = Extract<Statement, { readonly kind: K }>;

function insert({ table, columns, rows, onDuplicate }: Only<'insert'>): string {
  const names = columns === null ? '' : ` (${columns.map(name).join(', ')})`;
  const values = rows.map((row) => `(${row.map(printValueExpr).join(', ')})`).join(', ');
  const into = `INTO ${tableText(table)}${names} VALUES ${values}`;
  if (onDuplicate === 'replace') return `REPLACE ${into}`;
  if (onDuplicate === 'ignore') return `INSERT IGNORE ${into}`;
  const update =
    onDuplicate.length > 0 ? ` ON DUPLICATE KEY UPDATE ${assignments(onDuplicate)}` : '';
  return `INSERT ${into}${update}`;
}

const assignments = (set: readonly Assignment[]): string => set.map(assignmentText).join(', ');

function assignmentText(assignment: Assignment): string {
  const column = name(assignment.column);
  if ('value' in assignment) return `${column} = ${printValueExpr(assignment.value)}`;
  if ('inserted' in assignment) return `${column} = VALUES(${name(assignment.inserted)})`;
  if ('term' in assignment)
    return `${column} = ${lazyStatementPrinters.module.termText(assignment.term)}`;
  const { of, plus } = assignment;
  const amount = String(plus);
  return `${column} = ${name(of)} ${amount.startsWith('-') ? '-' : '+'} ${amount.replace('-', '')}`;
}
