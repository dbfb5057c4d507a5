/** Validates the DDL statements that add constraints, or remove the rows that they refer to. */
import { err, ok, type Result } from '../../engine/result.ts';
import type { Database } from '../database.ts';
import type { Row } from '../ids.ts';
import type { Lookup, Session } from '../session.ts';
import type { Constraint, Table } from '../statements/table.ts';
import { waitForTableLocks } from '../transactions/deadlock.ts';
import { hasLock, requestLock } from '../transactions/lock-ledger.ts';
import type { StatementStep } from '../transactions/mini-transaction.ts';
import { checksDefinitions, findDefinitionProblem, isNamesake } from './check-definition.ts';
import { lookUp, rejectRow, WHOLE_TABLE } from './check-row.ts';
import {
  findFailedCheck,
  hasEntry,
  indexesOf,
  isParentOf,
  type LocatedTable,
  listLookups,
  mysqlError,
} from './requirements.ts';

function freeName(taken: readonly Constraint[], added: Constraint): string {
  let { name } = added;
  while (taken.some((other) => isNamesake(other, { ...added, name })))
    name = name.replace(/(?:_(\d{1,9}))?$/, (_, number = 1) => `_${Number(number) + 1}`);
  return name;
}

/**
 * Returns the table's constraints followed by the added ones. A foreign key gets its parent's
 * database, and a name that is taken gets the next free number.
 */
export function addConstraints(
  db: Database,
  tables: readonly LocatedTable[],
  table: LocatedTable,
  added: readonly Constraint[],
  session: Session,
): Result<readonly Constraint[]> {
  const { checks } = session;
  const all = [...(table.constraints ?? [])];
  for (let each of added) {
    const name = freeName(all, each);
    if (each.kind === 'foreign-key') {
      const { database, table: parentName } = each.parent;
      const key = { ...each, parent: { database: database ?? table.database, table: parentName } };
      const parent = [table, ...tables].find((other) => isParentOf(other, key));
      if (checks === 'all' && (!parent || indexesOf(parent, key.parentColumns).includes(-1)))
        return err(`Cannot add ${key.sql}: the referenced table or column does not exist.`);
      each = key;
    }
    all.push({ ...each, name });
  }
  const problem =
    checksDefinitions(db, session) &&
    findDefinitionProblem(tables, { ...table, constraints: all }, added);
  return problem ? err(problem) : ok(all);
}

/**
 * Checks a table's rows against its `constraints`, and returns null if all pass. The tables that it
 * reads stay locked until the session's transaction ends.
 */
export function checkExistingRows(
  db: Database,
  { id, checks }: Session,
  tables: readonly LocatedTable[],
  table: LocatedTable,
): StatementStep | null {
  if (table.constraints?.every(({ kind }) => kind === 'index')) return null;
  const read = (each: Table): readonly Row[] | StatementStep =>
    hasLock(db, id, each, WHOLE_TABLE, 'X', 'record')
      ? lookUp(db, id, { table: each, columns: [], values: [], mode: 'X' }, null)
      : (waitForTableLocks(db, id, [each]) ??
        requestLock(db, id, each, WHOLE_TABLE, { mode: 'X', extent: 'record', keep: true }));
  const rows = read(table);
  if ('kind' in rows) return rows;
  const checkLookup = (lookup: Lookup): StatementStep | undefined => {
    const others = read(lookup.table);
    if ('kind' in others) return others;
    const isMatch = hasEntry(lookup, checks);
    const isFound = others.some((row) => row.key !== lookup.except && isMatch(row.values));
    const violation = isFound ? lookup.ifFound : lookup.ifMissing;
    return violation && rejectRow(db, id, violation);
  };
  for (const { values } of rows) {
    const change = { tables, table, before: null, after: values, checks };
    const violation = findFailedCheck(change);
    const step = violation
      ? rejectRow(db, id, violation)
      : listLookups(change).map(checkLookup).find(Boolean);
    if (step) return step;
  }
  return null;
}

/** Returns the error for dropping or truncating `removed`, if another table refers to one of them. */
export function findReferenceTo(
  tables: readonly LocatedTable[],
  removed: readonly Table[],
  isTruncate: boolean,
): string | undefined {
  const isRemoved = (table: Table) => removed.some(({ root }) => root === table.root);
  const [error, verb] = isTruncate ? [1701, 'truncate'] : [3730, 'drop'];
  for (const parent of tables.filter(isRemoved))
    for (const child of tables.filter((each) => !isRemoved(each))) {
      const key = child.constraints?.find((each) => isParentOf(parent, each));
      if (key)
        return mysqlError(
          error,
          `Cannot ${verb} table '${parent.name}' referenced by a foreign key constraint '${key.name}' on table '${child.name}'`,
        ).problem;
    }
  return undefined;
}
