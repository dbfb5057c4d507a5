import { err, ok, type Result } from '../../engine/result.ts';
import { findColumnProblem } from '../constraints/check-columns.ts';
import { addConstraints, checkExistingRows } from '../constraints/check-ddl.ts';
import {
  checksDefinitions,
  dropConstraints,
  findNeededKeyProblem,
  isDroppedBy,
} from '../constraints/check-definition.ts';
import { listTables } from '../constraints/requirements.ts';
import { type Database, ensureTransaction } from '../database.ts';
import { resolveColumn } from '../exact/inherit.ts';
import type { TxnId, Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import { findTable } from '../reads/catalog-lookup.ts';
import type { Session } from '../session.ts';
import { isNumberType, isTextType } from '../statements/column-type.ts';
import { simTimeToDateTime } from '../statements/date-text.ts';
import type { AddedColumn, AlterTable } from '../statements/definition.ts';
import { schemaVersionOf, type TableSchema } from '../statements/schema.ts';
import { rememberTable } from '../statements/stored-types.ts';
import { type Column, isSameName, MAX_TABLE_COLUMNS, type Table } from '../statements/table.ts';
import { toStoredValue } from '../statements/typed-value.ts';
import type { StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, finishStatement } from '../transactions/outcome.ts';
import { refuseTableInUse } from '../transactions/refused-waits.ts';
import { commitDdl, ddlResult, definedByField, validateColumnCapacity } from './create.ts';
import { planColumnDefinition, validateKeyColumns } from './plan-table.ts';

/**
 * Runs ALTER TABLE … ADD COLUMN as a single catalog record, without reading any page of the table
 * (SIGMOD'17 §7.3). It never waits for locks: a statement in progress continues with the old
 * columns, and its rows are treated as rows of the older schema version. Only a new constraint
 * makes it wait for locks and read the rows.
 */
export function alterTable(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  statement: AlterTable,
  atUs: number,
): StatementStep {
  const found = findTable(catalog, statement.name, session.database);
  if (!found.ok) return failStatement(db, session, found.problem);
  const problem = validateColumnCapacity(catalog, statement.add.length);
  if (problem !== null) return failStatement(db, session, problem);
  const altered = withAddedColumns(found.value, statement, db.nextTxn, atUs);
  if (!altered.ok) return failStatement(db, session, altered.problem);
  const { name, root, schema } = altered.value;
  const constraints = [...(found.value.constraints ?? []), ...(statement.constraints ?? [])];
  const invalid = findColumnProblem({ ...altered.value, constraints }, statement, session);
  if (invalid) return failStatement(db, session, invalid);
  const changed = changeConstraints(db, session, catalog, altered.value, statement);
  if ('kind' in changed) return changed;
  const columns = altered.value.columns.slice(found.value.columns.length);
  if (columns.length === 0 && !changed.constraints)
    return finishStatement(db, session, ddlResult(`Table ${name} is unchanged.`, statement));
  const refusal = refuseTableInUse(db, session.id, found.value);
  if (refusal) return failStatement(db, session, refusal);
  const messages = [
    `Table ${name} altered to schema version ${schema.version}. No rows were copied: each page is upgraded the next time it is modified.`,
    ...columns.flatMap((column) =>
      column.required ? `Every INSERT must now give a value for ${column.name}.` : [],
    ),
  ];
  return commitDdl(
    db,
    session,
    [],
    {
      kind: 'add-columns',
      name,
      root,
      columns,
      schema,
      ...changed,
      ...definedByField(db, session),
    },
    ddlResult(messages.join(' '), statement),
  );
}

function withAddedColumns(
  table: Table,
  { add, keyColumns = [], constraints = [] }: AlterTable,
  since: TxnId,
  atUs: number,
): Result<Table & { readonly schema: TableSchema }> {
  const columns = [...table.columns];
  const fill = [...(table.schema?.fill ?? columns.map(() => null))];
  const altered = { ...table, columns };
  for (const definition of add) {
    const column = planAddedColumn(
      altered,
      table.exact ? resolveColumn(definition, table.collation) : definition,
    );
    if (!column.ok) return column;
    const value = backfillValue(column.value, atUs);
    if (!value.ok) return value;
    columns.push({ ...column.value, since });
    fill.push(value.value);
  }
  const keys = constraints.flatMap((each) => (each.kind === 'check' ? [] : each.columns));
  const problem = validateKeyColumns(columns, [...keyColumns, ...keys]);
  const schema = { version: schemaVersionOf(table.schema) + 1, fill: rememberTable(fill, altered) };
  return problem === null ? ok({ ...altered, schema }) : err(problem);
}

/** Returns all of the table's constraints if they change, once its rows have passed the new ones. */
function changeConstraints(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  table: Table,
  statement: AlterTable,
): Pick<Table, 'constraints'> | StatementStep {
  const { constraints: added = [], drop = [] } = statement;
  const old = table.constraints ?? [];
  const tables = listTables(catalog);
  const database = tables.find(({ root }) => root === table.root)?.database ?? '';
  const located = { ...table, database };
  const isStrict = checksDefinitions(db, session);
  const rest = isStrict
    ? dropConstraints(located, drop)
    : ok(old.filter((each) => !drop.some((dropped) => isDroppedBy(dropped, each))));
  if (!rest.ok) return failStatement(db, session, rest.problem);
  const kept = rest.value;
  if (added.length === 0 && old.every((each) => kept.includes(each))) return {};
  const all = addConstraints(db, tables, { ...located, constraints: kept }, added, session);
  if (!all.ok) return failStatement(db, session, all.problem);
  const problem =
    isStrict && findNeededKeyProblem(tables, located, { ...located, constraints: all.value });
  if (problem) return failStatement(db, session, problem);
  const result = { constraints: all.value };
  if (session.checks === 'none' || !mayFailOnRows(table, statement)) return result;
  const opened = ensureTransaction(db, session, false);
  const unchecked = { ...table, database, constraints: all.value.slice(kept.length) };
  return checkExistingRows(opened.db, opened.session, [unchecked, ...tables], unchecked) ?? result;
}

/** An implied check concerns a new column, so only the value that fills it can fail it. */
function mayFailOnRows({ exact }: Table, { add, constraints = [] }: AlterTable): boolean {
  const isFilled =
    exact && add.some(({ notNull, default: value = null }) => notNull || value !== null);
  return constraints.some((each) => !('isImplied' in each) || isFilled);
}

function planAddedColumn({ name, columns, collated }: Table, added: AddedColumn): Result<Column> {
  if (columns.some((each) => isSameName(each.name, added.name)))
    return err(`Table ${name} already has a column ${added.name}: choose another name.`);
  if (columns.length >= MAX_TABLE_COLUMNS)
    return err(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  const last = columns.findLast((each) => !each.invisible)?.name ?? '';
  if (!isSameName(added.after ?? last, last))
    return err(
      `Redoscope adds columns only at the end, after ${last}: remove AFTER ${added.after}.`,
    );
  return planColumnDefinition(added, false, collated === true);
}

/**
 * Returns the value of a new column in existing rows. A NOT NULL column without a default gets
 * MySQL's implicit default for its type. Date and time types return an error instead, because
 * MySQL's zero date is not a valid date.
 */
function backfillValue(column: Column, atUs: number): Result<Value> {
  if (column.stamps) return toStoredValue(column, simTimeToDateTime(atUs), true);
  if (!column.required) return ok(column.default);
  if (isTextType(column.type)) return ok('');
  if (isNumberType(column.type)) return ok(0);
  return err(
    `Column ${column.name} is NOT NULL, and Redoscope has no zero date for the existing rows: give it a DEFAULT.`,
  );
}
