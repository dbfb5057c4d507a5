/** MySQL's rules for the definition of one key or foreign key. */

import { columnNamed, indexesOfTable, type KeyedTable, keysOf } from '../reads/table-keys.ts';
import { INTEGER_MAX_VALUES, isTextType } from '../statements/column-type.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import {
  type Constraint,
  type ForeignKey,
  isSameName,
  type TableKey,
} from '../statements/table.ts';
import { mysqlError } from './requirements.ts';

const isOrdered = ({ sql }: Pick<TableKey, 'sql'>): boolean => !/^(?:FULLTEXT|SPATIAL)/.test(sql);

/** True if the key starts with these whole columns, so that a foreign key can use it. */
export const startsWith = (key: Omit<TableKey, 'kind'>, columns: readonly string[]): boolean =>
  isOrdered(key) &&
  columns.every((name, i) => isSameName(name, key.columns[i] ?? '') && !key.prefixLengths?.[i]);

const setsNull = ({ sql }: Constraint): boolean => / SET NULL(?: ON [A-Z ]+)?$/.test(sql);

type KeyColumn = KeyedTable['columns'][number];

/** Returns a text that is the same for two columns if a foreign key can join them. */
function describeForKey({ type, collate }: KeyColumn): string {
  if (isTextType(type)) return `text with ${collate ?? 'the default collation'}`;
  return type.kind === 'boolean' ? 'TINYINT' : printColumnType(type);
}

/** Returns why MySQL rejects the foreign key, or why Redoscope cannot compare its columns. */
export function findForeignKeyProblem(child: KeyedTable, key: ForeignKey, parent?: KeyedTable) {
  const { name, parentColumns } = key;
  const reject = (error: number, message: string) => mysqlError(error, message).problem;
  const required = key.columns.find((each) => columnNamed(child, each)?.nullable === false);
  if (required && setsNull(key))
    return reject(
      1830,
      `Column '${required}' cannot be NOT NULL: needed in a foreign key constraint '${name}' SET NULL`,
    );
  if (!parent) return undefined;
  for (const [i, each] of key.columns.entries()) {
    const [from, to] = [columnNamed(child, each), columnNamed(parent, parentColumns[i])];
    if (!from || !to || describeForKey(from) === describeForKey(to)) continue;
    // InnoDB joins some other pairs of types, by their bytes.
    return [from, to].some(({ type }) => type.kind in INTEGER_MAX_VALUES)
      ? reject(
          3780,
          `Referencing column '${from.name}' and referenced column '${to.name}' in foreign key constraint '${name}' are incompatible`,
        )
      : `A foreign key from ${describeForKey(from)} to ${describeForKey(to)} is not supported in Redoscope: define ${from.name} like ${parent.name}.${to.name}.`;
  }
  // Each of InnoDB's indexes ends with the primary key.
  const primary = keysOf(parent).find((each) => each.name === 'PRIMARY')?.columns ?? [];
  return indexesOfTable(parent).some((each) =>
    startsWith({ ...each, columns: [...each.columns, ...primary] }, parentColumns),
  )
    ? undefined
    : reject(
        1822,
        `Failed to add the foreign key constraint. Missing index for constraint '${name}' in the referenced table '${parent.name}'`,
      );
}

function findPrefixProblem({ name, type }: KeyColumn, prefix = 0) {
  if (type.kind === 'text')
    return (
      prefix === 0 &&
      `A key on the TEXT column ${name} needs a length: write ${name}(100), or use VARCHAR.`
    );
  const max = 'length' in type ? type.length : 0;
  return prefix > max && `Column ${name} has no prefix of length ${prefix}: leave it out.`;
}

/** Returns why MySQL rejects the parts of a key. */
export const findKeyPartProblem = (table: KeyedTable, key: TableKey) =>
  key.columns
    .map((name, i) => {
      if (key.columns.slice(0, i).some((other) => isSameName(other, name)))
        return `Column ${name} is listed twice in a key: remove one.`;
      const column = columnNamed(table, name);
      return (
        (column && isOrdered(key) && findPrefixProblem(column, key.prefixLengths?.[i])) || undefined
      );
    })
    .find(Boolean);

/** True for a foreign key that changes its own columns, which MySQL keeps out of every CHECK. */
export const changesColumns = (key: Constraint): boolean =>
  key.kind === 'foreign-key' && (key.updateRefusal !== undefined || setsNull(key));
