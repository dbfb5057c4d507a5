import { err, ok, type Result } from '../../engine/result.ts';
import type { Database } from '../database.ts';
import type { Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import { findTable } from '../reads/catalog-lookup.ts';
import type { Session } from '../session.ts';
import { isNumberType, isTextType } from '../statements/column-type.ts';
import { simTimeToDateTime } from '../statements/date-text.ts';
import type { AddedColumn, AlterTable } from '../statements/definition.ts';
import { schemaVersionOf } from '../statements/schema.ts';
import { rememberTable } from '../statements/stored-types.ts';
import { type Column, isSameName, MAX_TABLE_COLUMNS, type Table } from '../statements/table.ts';
import { toStoredValue } from '../statements/typed-value.ts';
import type { StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, finishStatement } from '../transactions/outcome.ts';
import { commitDdl, ddlResult, validateColumnCapacity } from './create.ts';
import { planColumnDefinition, validateKeyColumns } from './plan-table.ts';

/**
 * Runs ALTER TABLE … ADD COLUMN as a single catalog record, without reading any page of the table
 * (SIGMOD'17 §7.3). It never waits for locks: a statement in progress continues with the old
 * columns, and its rows are treated as rows of the older schema version.
 */
export function alterTable(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  statement: AlterTable,
  atUs: number,
): StatementStep {
  const { name: tableName, add, keyColumns = [] } = statement;
  const found = findTable(catalog, tableName, session.database);
  if (!found.ok) return failStatement(db, session, found.problem);
  const problem = validateColumnCapacity(catalog, add.length);
  if (problem !== null) return failStatement(db, session, problem);
  const table = found.value;
  const columns: Column[] = [];
  const fill = [...(table.schema?.fill ?? table.columns.map(() => null))];
  for (const definition of add) {
    const column = planAddedColumn(
      { ...table, columns: [...table.columns, ...columns] },
      definition,
    );
    if (!column.ok) return failStatement(db, session, column.problem);
    const value = backfillValue(column.value, atUs);
    if (!value.ok) return failStatement(db, session, value.problem);
    columns.push({ ...column.value, since: db.nextTxn });
    fill.push(value.value);
  }
  const { name, root } = table;
  const altered = { ...table, columns: [...table.columns, ...columns] };
  const keyProblem = validateKeyColumns(altered.columns, keyColumns);
  if (keyProblem !== null) return failStatement(db, session, keyProblem);
  if (add.length === 0)
    return finishStatement(db, session, ddlResult(`Table ${name} is unchanged.`, statement));
  const schema = { version: schemaVersionOf(table.schema) + 1, fill: rememberTable(fill, altered) };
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
    { kind: 'add-columns', name, root, columns, schema },
    ddlResult(messages.join(' '), statement),
  );
}

function planAddedColumn({ name, columns, collated }: Table, added: AddedColumn): Result<Column> {
  if (columns.some((each) => isSameName(each.name, added.name)))
    return err(`Table ${name} already has a column ${added.name}: choose another name.`);
  if (columns.length >= MAX_TABLE_COLUMNS)
    return err(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  const last = columns.findLast((each) => !each.invisible)?.name ?? '';
  if (!isSameName(added.after ?? last, last))
    return err(`Columns can be added only at the end, after ${last}: remove AFTER ${added.after}.`);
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
  return err(`Column ${column.name} is NOT NULL, so existing rows need a date: give it a DEFAULT.`);
}
