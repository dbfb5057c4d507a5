/** Checks the keys of imported rows by querying them, which is far faster than a scan per row. */

import { group } from 'd3-array';
import { findDoubtfulPair } from '../../../sim/database/collation/doubts.ts';
import { DEFAULT_COLLATION } from '../../../sim/database/collation/families.ts';
import { collationKey, comparisonKey } from '../../../sim/database/collation/sort-keys.ts';
import { prefixesOf } from '../../../sim/database/constraints/requirements.ts';
import type { Value } from '../../../sim/database/ids.ts';
import { isTextType } from '../../../sim/database/statements/column-type.ts';
import type { CreateTable } from '../../../sim/database/statements/definition.ts';
import { printLiteral } from '../../../sim/database/statements/print-tokens.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { isSameName, isTableKey, type TableName } from '../../../sim/database/statements/table.ts';
import { adaptTable } from '../../../sql/definition/adapt-table.ts';
import { readCreateTable } from '../../../sql/definition/create-table.ts';
import { TokenReader } from '../../../sql/definition/token-reader.ts';
import { formatCount } from '../../../text/format.ts';
import type { ImportConnection } from './import-connection.ts';

type Rows = readonly (readonly Value[])[];

async function query(connection: ImportConnection, statement: Statement): Promise<Rows | null> {
  const reply = await connection.probe([statement]);
  return reply.ok ? (reply.value[0]?.rows ?? []) : null;
}

const select = (connection: ImportConnection, table: TableName, columns: readonly string[]) =>
  query(connection, { kind: 'select', table, columns, where: [], limit: null });

async function definitionOf(connection: ImportConnection, table: TableName) {
  const shown = await query(connection, { kind: 'show-create-table', table });
  const reader = new TokenReader(String(shown?.[0]?.[1]));
  const create: Partial<CreateTable> = reader.accept('CREATE TABLE')
    ? adaptTable(readCreateTable(reader))
    : {};
  const { columns = [], constraints = [], primaryKey = '' } = create;
  const collationOf = (name: string) => {
    const column = columns.find((each) => isSameName(each.name, name));
    return column !== undefined && isTextType(column.type) && (column.collate ?? DEFAULT_COLLATION);
  };
  const keys = constraints.filter(isTableKey).filter(({ kind }) => kind === 'unique');
  return { constraints, primaryKey, keys, collationOf };
}

const toEntry = (row: readonly Value[]): string =>
  JSON.stringify(row.map((value) => collationKey(String(value))));

/**
 * Returns a function that counts the table's rows, and returns null if two of them may have the
 * same unique value. Returns null itself if the primary key is the table's only unique key.
 */
export async function distinctRowCounter(connection: ImportConnection, name: string) {
  const table = { database: null, table: name };
  const { keys, collationOf } = await definitionOf(connection, table);
  if (keys.length === 0) return null;
  const all = [...new Set(keys.flatMap(({ columns }) => columns))];
  return async (): Promise<number | null> => {
    const rows = await select(connection, table, all);
    const isDistinct = keys.every(({ columns, prefixLengths }) => {
      const entry = { columns: columns.map((column) => all.indexOf(column)), prefixLengths };
      const collations = columns.map(collationOf);
      const entries = (rows ?? [])
        .map((row) => entry.columns.map((at) => row[at] ?? null))
        .filter((values) => !values.includes(null))
        .map((values) =>
          prefixesOf(entry, values).map((value, i) => comparisonKey(value, collations[i] ?? false)),
        );
      return new Set(entries.map((each) => JSON.stringify(each))).size === entries.length;
    });
    return rows && isDistinct ? rows.length : null;
  };
}

/**
 * Describes the rows in the connection's database whose foreign key has no parent row. An import
 * does not check foreign keys, and its row limit may leave parents out.
 */
export async function describeOrphans(connection: ImportConnection): Promise<readonly string[]> {
  const messages: string[] = [];
  for (const [name] of (await query(connection, { kind: 'show-tables' })) ?? []) {
    const table = { database: null, table: String(name) };
    const { constraints } = await definitionOf(connection, table);
    for (const key of constraints.filter((each) => each.kind === 'foreign-key')) {
      const parents = await select(connection, key.parent, key.parentColumns);
      const entries = new Set(parents?.map((row) => toEntry(row)));
      const orphans = (await select(connection, table, key.columns))?.filter(
        (row) => !row.includes(null) && !entries.has(toEntry(row)),
      );
      if (orphans?.[0])
        messages.push(
          `${name}: kept ${formatCount(orphans.length, 'row')} with no parent row in ${key.parent.table}, such as ${key.columns.join(', ')} = ${orphans[0].join(', ')}.`,
        );
    }
  }
  return messages;
}

/** Describes the keys whose rows were all kept, although MySQL's collation may count two as one. */
export async function describeBinaryKeys(
  connection: ImportConnection,
  name: string,
): Promise<readonly string[]> {
  const table = { database: null, table: name };
  const { primaryKey, keys, collationOf } = await definitionOf(connection, table);
  const messages = new Set<string>();
  for (const columns of [[primaryKey], ...keys.map((key) => key.columns)]) {
    const rows = columns.some(collationOf) ? await select(connection, table, columns) : null;
    for (const [at, column] of columns.entries()) {
      const alike = group(rows ?? [], (row) => toEntry(row.toSpliced(at, 1))).values();
      const pair = [...alike]
        .map((each) =>
          findDoubtfulPair(
            each.map((row) => row[at] ?? null),
            collationOf(column),
          ),
        )
        .find(Boolean);
      if (pair)
        messages.add(
          `${name}: kept both ${pair.map(printLiteral).join(' and ')}. Redoscope only approximates ${collationOf(column)}, so the key on ${column} is binary for such values.`,
        );
    }
  }
  return [...messages];
}
