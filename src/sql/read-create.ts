import type { CreateTable } from '../sim/database/statements/definition.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { MAX_TABLE_COLUMNS } from '../sim/database/statements/table.ts';
import {
  childIn,
  childrenIn,
  isNode,
  type Node,
  onlyFields,
  refuseSql,
  textIn,
  unsupported,
} from './ast.ts';
import { columnName, readColumnDefinition } from './read-column.ts';
import { readName, readTable, readValue } from './read-value.ts';

export function readCreate(node: Node): Statement {
  switch (node['keyword']) {
    case 'database':
    case 'schema':
      return readCreateDatabase(node, node['keyword']);
    case 'table':
      return readCreateTable(node);
    default: {
      const what = String(node['keyword'] ?? 'this').toUpperCase();
      return unsupported(`CREATE ${what}`, 'only databases and tables can be created');
    }
  }
}

function readCreateDatabase(node: Node, field: 'database' | 'schema'): Statement {
  onlyFields(node, ['type', 'keyword', 'if_not_exists', field, 'create_definitions']);
  for (const option of childrenIn(node, 'create_definitions')) {
    if (collationIn(option)) return unsupported('That COLLATE', 'leave it out');
  }
  const [part, another] = childrenIn(childIn(node, field), 'schema');
  if (another !== undefined) return refuseSql('A database name cannot contain a dot.');
  const name = readName(part?.['value'], 'database');
  return { kind: 'create-database', name, ifMissing: Boolean(node['if_not_exists']) };
}

function readCreateTable(node: Node): Statement {
  if (node['query_expr']) return unsupported('CREATE TABLE … SELECT', 'list the columns');
  onlyFields(node, [
    'type',
    'keyword',
    'if_not_exists',
    'table',
    'create_definitions',
    'table_options',
  ]);
  const name = readTable(node, 'table');
  const parts = childrenIn(node, 'create_definitions');
  const columns = parts.filter((part) => part['resource'] === 'column');
  if (columns.length > MAX_TABLE_COLUMNS) {
    return refuseSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  }
  const indexes = parts.filter((part) => part['resource'] === 'index').map(readIndex);
  return {
    kind: 'create-table',
    name,
    columns: columns.map(readColumnDefinition),
    primaryKey: readPrimaryKey(name.table, columns, parts),
    ifMissing: Boolean(node['if_not_exists']),
    ...(indexes.length > 0 ? { indexes } : {}),
    ...Object.assign({}, ...childrenIn(node, 'table_options').map(readOption)),
  };
}

function readPrimaryKey(table: string, columns: readonly Node[], parts: readonly Node[]): string {
  const keys = [
    ...columns.filter((part) => part['primary_key']).map(columnName),
    ...parts.filter(({ resource }) => resource !== 'column' && resource !== 'index').map(readKey),
  ];
  // Without one InnoDB keeps rows in the order of the first key that is unique and never NULL.
  const uniqueColumn = columns.find((part) => part['unique'] && isNotNull(part));
  const [primaryKey = uniqueColumn && columnName(uniqueColumn), another] = keys;
  if (another !== undefined) {
    return refuseSql(`Table ${table} has more than one PRIMARY KEY: keep only one.`);
  }
  for (const part of columns) {
    // Where the key is a column's own, it is unique all the same.
    if (!part['unique'] || columnName(part) === primaryKey) continue;
    return unsupported('UNIQUE', 'only the primary key can be unique');
  }
  return (
    primaryKey ??
    refuseSql(`Table ${table} has no PRIMARY KEY: declare one of its columns as the primary key.`)
  );
}

const isNotNull = ({ nullable }: Node): boolean =>
  isNode(nullable) && nullable['type'] === 'not null';

function readKey(part: Node): string {
  const kind = (textIn(part, 'constraint_type') ?? textIn(part, 'resource') ?? '').toUpperCase();
  if (kind === 'FOREIGN KEY') return unsupported('FOREIGN KEY', 'leave it out');
  if (kind === 'CHECK') return unsupported(kind, 'leave it out');
  if (kind !== 'PRIMARY KEY') {
    return unsupported(
      kind === '' ? 'This part of the table definition' : kind,
      'only the primary key can be unique',
    );
  }
  const [column, another] = childrenIn(part, 'definition');
  if (another !== undefined) return unsupported('A composite primary key', 'use a single column');
  return readName(column?.['column'], 'key column');
}

/** The columns of an index: the answer will say that there is none. */
function readIndex(part: Node): readonly string[] {
  const keyword = textIn(part, 'keyword')?.toUpperCase() ?? 'KEY';
  if (keyword !== 'KEY' && keyword !== 'INDEX') return unsupported(keyword, 'leave it out');
  return childrenIn(part, 'definition').map((column) =>
    readName(column['column'], 'indexed column'),
  );
}

type Options = Pick<CreateTable, 'collate' | 'comment' | 'countsFrom'>;

/** What follows the closing bracket. InnoDB and UTF-8 are what there is anyway. */
function readOption(option: Node): Options {
  const keyword = textIn(option, 'keyword')?.toUpperCase() ?? '';
  const { value } = option;
  const collate = collationIn(option);
  if (collate !== null) return collate === '' ? {} : { collate };
  if (keyword === 'ENGINE') {
    return value === 'INNODB' ? {} : unsupported(`ENGINE=${String(value)}`, 'use InnoDB');
  }
  // How InnoDB lays rows out in a page shows in no answer.
  if (keyword === 'ROW_FORMAT') return {};
  if (keyword === 'AUTO_INCREMENT') return { countsFrom: Math.max(1, Number(value)) };
  if (keyword === 'COMMENT') {
    const quoted = String(value);
    const comment = readValue({ type: 'single_quote_string', value: quoted.slice(1, -1) });
    return { comment: String(comment) };
  }
  return unsupported(`The table option ${keyword}`, 'leave it out');
}

/**
 * The collation that an option of a table or database asks for; empty where text is compared so anyway,
 * null where the option is about something else. Unicode has the letters of every character set.
 */
function collationIn(option: Node): string | null {
  const keyword = textIn(option, 'keyword')?.toUpperCase() ?? '';
  const value = isNode(option['value']) ? (textIn(option['value'], 'value') ?? '') : '';
  if (/\b(CHARSET|CHARACTER SET)$/.test(keyword))
    return /^binary$/i.test(value) ? unsupported(`${keyword} ${value}`, 'use utf8mb4') : '';
  if (!keyword.endsWith('COLLATE')) return null;
  return /^utf8mb[34]_(0900_ai|general|unicode|unicode_520)_ci$/i.test(value) ? '' : value;
}
