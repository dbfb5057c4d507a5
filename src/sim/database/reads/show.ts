import { ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { Show } from '../statements/definition.ts';
import { definitionOf, printDefinition } from '../statements/print-definition.ts';
import type { QueryResult } from '../statements/statement.ts';
import type { Column, Table } from '../statements/table.ts';
import { typeText } from '../statements/type-text.ts';
import { shownOf } from '../statements/typed-value.ts';
import { isLike } from './like.ts';
import { databaseOf, findTable } from './plan.ts';

/** What SHOW and DESCRIBE answer, from the catalogue alone. */
export function shown(
  statement: Show,
  catalog: CatalogBody,
  current: string | null,
): Result<QueryResult> {
  switch (statement.kind) {
    case 'show-databases':
      return ok(names('Database', catalog.databases, statement.like));
    case 'show-tables': {
      const database = databaseOf(catalog, statement.database ?? null, current);
      return database.ok ? ok(names('Table', database.value.tables, statement.like)) : database;
    }
    case 'describe': {
      const table = findTable(catalog, statement.table, current);
      return table.ok ? ok(described(table.value)) : table;
    }
    case 'show-create-table': {
      const table = findTable(catalog, statement.table, current);
      if (!table.ok) return table;
      const { name } = table.value;
      const text = printDefinition(definitionOf(table.value));
      return ok({ kind: 'rows', columns: ['Table', 'Create Table'], rows: [[name, text]] });
    }
  }
}

const names = (
  column: string,
  entries: readonly { readonly name: string }[],
  like = '%',
): QueryResult => ({
  kind: 'rows',
  columns: [column],
  rows: entries.filter(({ name }) => isLike(name, like, true)).map(({ name }) => [name]),
});

const described = ({ columns, key }: Table): QueryResult => ({
  kind: 'rows',
  columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
  rows: columns.map((column, i) => [
    column.name,
    typeText(column.type).toLowerCase(),
    column.nullable ? 'YES' : 'NO',
    i === key ? 'PRI' : '',
    defaultOf(column),
    extraOf(column),
  ]),
});

const defaultOf = ({ type, stamps, default: value }: Column): Value =>
  stamps ? 'CURRENT_TIMESTAMP' : shownOf(type, value);

const extraOf = ({ counts, renews }: Column): string =>
  counts ? 'auto_increment' : renews ? 'on update CURRENT_TIMESTAMP' : '';
