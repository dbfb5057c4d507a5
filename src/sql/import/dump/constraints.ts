/** Fits a file's constraints to the way in which its tables are imported. */
import { findForeignKeyProblem } from '../../../sim/database/constraints/keys.ts';
import type { KeyedTable } from '../../../sim/database/reads/table-keys.ts';
import { printDdl } from '../../../sim/database/statements/print-definition.ts';
import { isSameName, type TableName } from '../../../sim/database/statements/table.ts';
import { type AlterClause, adaptAlter } from '../../definition/alter-table.ts';
import { isBytesType } from '../../definition/column-type.ts';
import { type Constraint, isIndex } from '../../definition/constraint.ts';
import type { ParsedTable } from '../../definition/create-table.ts';
import { constraintsField } from '../../definition/enforce.ts';
import { quoteName } from '../../definition/token-reader.ts';
import { nameOf } from './apply-alter.ts';
import type { DumpStep, DumpTable } from './dump-table.ts';

export const isAlterStep = (step: DumpStep): boolean =>
  typeof step === 'string' && step.startsWith('ALTER TABLE');

const isPlainInsert = (step: DumpStep): boolean =>
  typeof step !== 'string' && step.form.verb === 'INSERT' && step.form.suffix === '';

/**
 * Adds the clause to the table's steps if it has to run in its place, and returns true if the
 * definition must then not get it. A table is otherwise created with its
 * final constraints, which would refuse the rows that the file corrects before it adds them.
 */
export function deferClause({ name, steps }: DumpTable, clause: AlterClause): boolean {
  const isLate =
    clause.kind === 'constraint'
      ? /^(?:UNIQUE|CHECK)$/.test(clause.constraint.kind) && !steps.every(isPlainInsert)
      : clause.kind === 'drop-constraint' && steps.some(isAlterStep);
  if (!isLate) return false;
  const alter = adaptAlter({ name: { database: null, table: name }, clauses: [clause] });
  const sql = printDdl({ ...alter, name: { database: null, table: 't' } });
  steps.push(sql.replace(' t ', () => ` ${quoteName(name)} `));
  return clause.kind === 'constraint';
}

const columnOf = ({ columns }: ParsedTable, name: string) =>
  columns.find(({ definition }) => isSameName(definition.name, name));

const primaryKeyColumns = (table?: ParsedTable | null): readonly string[] =>
  table?.constraints.find(({ kind }) => kind === 'PRIMARY KEY')?.columns ?? [];

/** Returns the table as the file declares it, with only the given constraints. */
const toKeyedTable = (table: ParsedTable, constraints: readonly Constraint[]): KeyedTable => ({
  name: table.name.table,
  key: -1,
  columns: table.columns.map(({ definition: { name, type, notNull } }) => ({
    name,
    type,
    nullable: !notNull && !primaryKeyColumns(table).some((each) => isSameName(each, name)),
  })),
  ...constraintsField(table.name.table, constraints, [], ''),
});

/** Returns why the foreign key cannot be created, if it cannot. */
function findMismatch(table: ParsedTable, key: Constraint, parent?: DumpTable) {
  const { definition, steps = [] } = parent ?? {};
  const columns = key.references?.columns ?? [];
  if (
    columns.length !== key.columns.length ||
    columns.some((each) => definition && !columnOf(definition, each))
  )
    return `It does not match the columns of ${key.references?.parent.table}.`;
  const child = toKeyedTable(table, [key]);
  const [enforced] = child.constraints ?? [];
  // A key that is added late is not in the definition.
  const keys = steps.some(isAlterStep)
    ? [{ kind: 'KEY', columns } as const]
    : (definition?.constraints ?? []).map((each) =>
        each.references ? { kind: 'KEY' as const, columns: each.columns } : each,
      );
  return (
    enforced?.kind === 'foreign-key' &&
    findForeignKeyProblem(child, enforced, definition ? toKeyedTable(definition, keys) : undefined)
  );
}

/** Bytes may be stored in hexadecimal, whose prefix of the same length holds fewer of them. */
function fitPrefixes(table: ParsedTable, key: Constraint): Constraint {
  const isBytes = (name = '') => isBytesType(columnOf(table, name)?.sourceType.source ?? '');
  const prefixLengths = key.prefixLengths?.map((each, i) =>
    each && isBytes(key.columns[i]) ? 2 + 2 * each : each,
  );
  return { ...key, prefixLengths };
}

/**
 * Points each foreign key at its parent's imported table, and drops one that does not fit it, so
 * that the rows are kept. `findTable` returns the file's table of that name, if there is one.
 */
export function fitConstraints(
  table: ParsedTable,
  findTable: (name: TableName) => DumpTable | undefined,
): ParsedTable {
  const warnings = [...table.warnings];
  const constraints = table.constraints.flatMap((constraint): Constraint | readonly [] => {
    const { references, columns } = constraint;
    if (isIndex(constraint) && !columns.every((each) => columnOf(table, each))) return [];
    if (!references) return fitPrefixes(table, constraint);
    const found = findTable(references.parent);
    // SQLite lets a foreign key leave out the columns of its parent's primary key.
    const parentColumns = references.columns[0]
      ? references.columns
      : primaryKeyColumns(found?.definition);
    const parent = { database: null, table: found?.name ?? references.parent.table };
    const key = { ...constraint, references: { ...references, parent, columns: parentColumns } };
    const problem = findMismatch(table, { ...key, name: nameOf(table, constraint) }, found);
    if (problem) warnings.push(`FOREIGN KEY (${columns.join(', ')}) was skipped. ${problem}`);
    return problem ? [] : key;
  });
  return { ...table, constraints, warnings };
}
