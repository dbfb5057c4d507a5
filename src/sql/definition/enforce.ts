/** Converts the constraints of a definition to those that the engine enforces. */

import { rejectSql } from '../../sim/database/refusal.ts';
import type { ColumnDefinition } from '../../sim/database/statements/definition.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Check, Constraint as Enforced } from '../../sim/database/statements/table.ts';
import { isSameName, MAX_TABLE_COLUMNS } from '../../sim/database/statements/table.ts';
import type { Result } from '../../sim/engine/result.ts';
import { CHECK_TABLE } from '../parse-primitives.ts';
import { type Constraint, isIndex, type References } from './constraint.ts';
import type { ParsedTable } from './create-table.ts';
import { checksOfDefinition, explainImplied, isImpliedName } from './implied-checks.ts';
import { quoteName, TokenReader } from './token-reader.ts';

/** The keywords of a condition, which need not be looked up as columns. */
const KEYWORD = /^(?:and|or|not|in|is|null|like|between|true|false)$/i;

/** Returns the names in an expression that may be columns. */
export function namesIn(expression: string): readonly string[] {
  const reader = new TokenReader(expression);
  const names = new Set<string>();
  while (!reader.isAtEnd) {
    const { kind, value } = reader.take();
    const isWord = kind === 'word' && !KEYWORD.test(value) && !reader.isAt('(');
    const isQuoted = kind === 'name' || (kind === 'string' && expression.includes(`"${value}"`));
    if ((isWord || isQuoted) && /^.{1,64}$/.test(value)) names.add(value.replaceAll('``', '`'));
  }
  return [...names].slice(0, MAX_TABLE_COLUMNS);
}

/** MySQL lets a CHECK in a column's definition name only that column. An import is more lenient. */
export function validateColumnChecks(table: ParsedTable): ParsedTable {
  const names = table.columns.map(({ definition }) => definition.name);
  for (const [i, { constraints }] of table.columns.entries()) {
    const used = constraints.flatMap(({ expression = '' }) => namesIn(expression));
    const other = names.find((name, at) => at !== i && used.some((each) => isSameName(each, name)));
    if (other)
      rejectSql(`The CHECK of column ${names[i]} refers to ${other}: put a comma before it.`);
  }
  return table;
}

const printColumns = (columns: readonly string[], lengths: readonly number[] = []): string =>
  columns.map((name, i) => `${quoteName(name)}${lengths[i] ? `(${lengths[i]})` : ''}`).join(', ');

function toForeignKey(
  child: string,
  name: string,
  columns: readonly string[],
  references: References,
): Enforced {
  const { parent, columns: parentColumns, onDelete, onUpdate } = references;
  if (parentColumns.length !== columns.length)
    rejectSql(`Foreign key ${name} must list as many columns after REFERENCES as before it.`);
  const table = [parent.database ?? [], parent.table].flat().map(quoteName).join('.');
  const actions = Object.entries({ DELETE: onDelete, UPDATE: onUpdate }).map(([event, action]) =>
    action && action !== 'NO ACTION' ? ` ON ${event} ${action}` : '',
  );
  const refuse = (clause: string) =>
    `ON ${clause} is not supported in Redoscope: first change the rows of ${child} that refer to this row.`;
  return {
    kind: 'foreign-key',
    name,
    sql: `FOREIGN KEY (${printColumns(columns)}) REFERENCES ${table} (${printColumns(parentColumns)})${actions.join('')}`,
    columns,
    parent,
    parentColumns,
    ...((onDelete === 'CASCADE' || onDelete === 'SET NULL') && {
      deleteRefusal: refuse(`DELETE ${onDelete}`),
    }),
    ...((onUpdate === 'CASCADE' || onUpdate === 'SET NULL') && {
      updateRefusal: refuse(`UPDATE ${onUpdate}`),
    }),
  };
}

/** The names are MySQL's. If one is taken, the engine gives it the next number. */
function toEnforced(table: string, constraint: Constraint): Enforced {
  const { kind, name, columns, expression, references } = constraint;
  const prefix = table.slice(0, 50);
  if (columns.length > MAX_TABLE_COLUMNS)
    rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per key.`);
  if (references) return toForeignKey(table, name ?? `${prefix}_ibfk_1`, columns, references);
  if (expression !== undefined && !isIndex(constraint))
    return {
      kind: 'check',
      name: name ?? (kind === 'CHECK' ? `${prefix}_chk_1` : 'functional_index'),
      sql: `${kind === 'CHECK' ? kind : 'UNIQUE'} (${expression})`,
      columns: namesIn(expression),
      violatedIf: [],
    };
  return toKey(constraint);
}

function toKey(constraint: Constraint): Enforced {
  const { kind, name, columns, prefixLengths, expression, isStorageKey } = constraint;
  const ownName = name ?? (expression ? 'functional_index' : (columns[0] ?? ''));
  return {
    kind: isIndex(constraint) ? 'index' : 'unique',
    name: kind === 'PRIMARY KEY' ? 'PRIMARY' : ownName.replace(/^primary$/i, '$&_2'),
    sql: `${kind} (${expression ?? printColumns(columns, prefixLengths)})`,
    columns,
    ...(prefixLengths && { prefixLengths }),
    ...(isStorageKey && { isStorageKey }),
  };
}

/** ALTER TABLE cannot make the columns of a new primary key NOT NULL, so a check does that. */
const notNullCheck = ({ columns }: Constraint): Enforced => ({
  kind: 'check',
  name: 'primary_key_not_null',
  sql: '',
  columns,
  refusal: `The primary key (${columns.join(', ')}) cannot hold NULL: give every row a value.`,
  violatedIf: [{ is: 'any', of: columns.map((column) => [{ column, is: 'null' }]) }],
});

/**
 * Returns the `constraints` field of a statement that defines these columns. Its checks have no
 * conditions yet: see `compileChecks`. `primaryKey` is null for ALTER TABLE.
 */
export function constraintsField(
  table: string,
  constraints: readonly Constraint[],
  columns: readonly ColumnDefinition[],
  primaryKey: string | null,
): { readonly constraints?: readonly Enforced[] } {
  const isPrimary = ({ kind }: Constraint) => Number(kind === 'PRIMARY KEY');
  const isForeign = ({ references }: Constraint) => Number(references !== undefined);
  const isNullableKey = (key: Constraint) =>
    Number(
      key.kind === 'UNIQUE' &&
        columns.some(
          ({ name, notNull }) => !notNull && key.columns.some((each) => isSameName(each, name)),
        ),
    );
  const enforced = [
    // A row that violates several keys gets the error of the first one.
    ...constraints
      .filter((each) => !each.isIgnored)
      .toSorted(
        (a, b) =>
          isPrimary(b) - isPrimary(a) ||
          isForeign(a) - isForeign(b) ||
          isNullableKey(a) - isNullableKey(b),
      )
      .map((each) => toEnforced(table, each)),
    ...constraints.filter((each) => primaryKey === null && isPrimary(each)).map(notNullCheck),
    ...columns.flatMap((column) => checksOfDefinition(column)),
  ];
  return enforced.length > 0 ? { constraints: enforced } : {};
}

type ParseStatement = (sql: string) => Result<readonly Statement[]>;

function compileCheck(check: Check, parse: ParseStatement): Partial<Check> {
  const { name, sql, columns } = check;
  const [column = ''] = columns;
  const refuse = (reason: string) => ({
    refusal: `Constraint '${name}' cannot be checked. ${reason}`,
  });
  if (sql.startsWith('UNIQUE'))
    return refuse('A unique key on an expression is not supported in Redoscope.');
  if (isImpliedName(name) && /_(?:generated|on_(?:insert|update|delete))$/.test(name)) return {};
  if (isImpliedName(name) && name.endsWith('_digits'))
    return { violatedIf: [{ column, is: 'not-null' }], format: 'digits' };
  const call = /^CHECK \(+(json_valid|time)\((`[^`]+`|\w+)\)( = \2)?\)+$/i.exec(sql);
  const format = call?.[1]?.toLowerCase() === 'time' ? 'time' : 'json';
  if (call && (format === 'time') === (call[3] !== undefined))
    return { violatedIf: [{ column, is: 'not-null' }], format };
  if (
    /^CHECK [\w`\s()+*/%.-]*$/.test(sql) &&
    !/\b(?:and|or|not|in|is|like|rlike|regexp|between|true|false)\b|\w\(/i.test(sql)
  )
    rejectSql(`Constraint '${name}' is not a condition: compare its value with something.`);
  const parsed = parse(`DELETE FROM \`${CHECK_TABLE}\` WHERE NOT ${sql.slice('CHECK '.length)}`);
  if (!parsed.ok) return refuse(parsed.problem);
  const [statement] = parsed.value;
  return statement?.kind === 'delete' ? { violatedIf: statement.where } : {};
}

/**
 * Gives each CHECK of a definition its conditions, which have the grammar of a WHERE clause. One
 * that cannot be parsed does not reject the definition, but only the writes that need it.
 */
export function compileChecks(statement: Statement, parse: ParseStatement): Statement {
  if (!('constraints' in statement)) return statement;
  const warnings = [...(statement.warnings ?? [])];
  const constraints = statement.constraints.map((each) => {
    if (each.kind !== 'check' || each.sql === '') return each;
    const compiled = compileCheck(each, parse);
    if (isImpliedName(each.name))
      return { ...each, ...explainImplied(each), ...compiled, isImplied: true as const };
    if (compiled.refusal) warnings.push(`${compiled.refusal} Writes that need it will be refused.`);
    return { ...each, ...compiled };
  });
  return { ...statement, constraints, ...(warnings.length > 0 && { warnings }) };
}
