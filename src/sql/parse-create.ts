import type { CreateTable } from '../sim/database/statements/definition.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { MAX_TABLE_COLUMNS } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnknownFields,
  rejectUnsupported,
  requireChild,
  stringField,
} from './ast.ts';
import { definedColumnName, parseColumnDefinition } from './parse-column-definition.ts';
import { parseIdentifier, parseLiteral, parseTableName } from './parse-primitives.ts';

export function parseCreate(node: AstNode): Statement {
  switch (node['keyword']) {
    case 'database':
    case 'schema':
      return parseCreateDatabase(node, node['keyword']);
    case 'table':
      return parseCreateTable(node);
    default: {
      const objectType = String(node['keyword'] ?? 'this').toUpperCase();
      return rejectUnsupported(`CREATE ${objectType}`, 'only databases and tables can be created');
    }
  }
}

function parseCreateDatabase(node: AstNode, field: 'database' | 'schema'): Statement {
  rejectUnknownFields(node, ['type', 'keyword', 'if_not_exists', field, 'create_definitions']);
  for (const option of childNodes(node, 'create_definitions')) {
    if (requestedCollation(option)) return rejectUnsupported('That COLLATE', 'leave it out');
  }
  const [part, another] = childNodes(requireChild(node, field), 'schema');
  if (another !== undefined) return rejectSql('A database name cannot contain a dot.');
  const name = parseIdentifier(part?.['value'], 'database');
  return { kind: 'create-database', name, ifMissing: Boolean(node['if_not_exists']) };
}

function parseCreateTable(node: AstNode): Statement {
  if (node['query_expr']) return rejectUnsupported('CREATE TABLE … SELECT', 'list the columns');
  rejectUnknownFields(node, [
    'type',
    'keyword',
    'if_not_exists',
    'table',
    'create_definitions',
    'table_options',
  ]);
  const name = parseTableName(node, 'table');
  const parts = childNodes(node, 'create_definitions');
  const columns = parts.filter((part) => part['resource'] === 'column');
  if (columns.length > MAX_TABLE_COLUMNS) {
    return rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table.`);
  }
  const indexes = parts.filter((part) => part['resource'] === 'index').map(parseIndexColumns);
  return {
    kind: 'create-table',
    name,
    columns: columns.map(parseColumnDefinition),
    primaryKey: parsePrimaryKey(name.table, columns, parts),
    ifMissing: Boolean(node['if_not_exists']),
    ...(indexes.length > 0 ? { indexes } : {}),
    ...Object.assign({}, ...childNodes(node, 'table_options').map(parseTableOption)),
  };
}

function parsePrimaryKey(
  table: string,
  columns: readonly AstNode[],
  parts: readonly AstNode[],
): string {
  const keys = [
    ...columns.filter((part) => part['primary_key']).map(definedColumnName),
    ...parts
      .filter(({ resource }) => resource !== 'column' && resource !== 'index')
      .map(parseKeyConstraint),
  ];
  // If there is no primary key, InnoDB clusters the rows by the first UNIQUE NOT NULL key.
  const uniqueColumn = columns.find((part) => part['unique'] && isNotNull(part));
  const [primaryKey = uniqueColumn && definedColumnName(uniqueColumn), another] = keys;
  if (another !== undefined) {
    return rejectSql(`Table ${table} has more than one PRIMARY KEY: keep only one.`);
  }
  for (const part of columns) {
    // UNIQUE is allowed on the primary key column, which is unique anyway.
    if (!part['unique'] || definedColumnName(part) === primaryKey) continue;
    return rejectUnsupported('UNIQUE', 'only the primary key can be unique');
  }
  return (
    primaryKey ??
    rejectSql(`Table ${table} has no PRIMARY KEY: declare one of its columns as the primary key.`)
  );
}

const isNotNull = ({ nullable }: AstNode): boolean =>
  isAstNode(nullable) && nullable['type'] === 'not null';

function parseKeyConstraint(part: AstNode): string {
  const kind = (
    stringField(part, 'constraint_type') ??
    stringField(part, 'resource') ??
    ''
  ).toUpperCase();
  if (kind === 'FOREIGN KEY') return rejectUnsupported('FOREIGN KEY', 'leave it out');
  if (kind === 'CHECK') return rejectUnsupported(kind, 'leave it out');
  if (kind !== 'PRIMARY KEY') {
    return rejectUnsupported(
      kind === '' ? 'This part of the table definition' : kind,
      'only the primary key can be unique',
    );
  }
  const [column, another] = childNodes(part, 'definition');
  if (another !== undefined)
    return rejectUnsupported('A composite primary key', 'use a single column');
  return parseIdentifier(column?.['column'], 'key column');
}

/**
 * Returns the columns of a secondary index. The index is not created, and the statement's result
 * says so.
 */
function parseIndexColumns(part: AstNode): readonly string[] {
  const keyword = stringField(part, 'keyword')?.toUpperCase() ?? 'KEY';
  if (keyword !== 'KEY' && keyword !== 'INDEX') return rejectUnsupported(keyword, 'leave it out');
  return childNodes(part, 'definition').map((column) =>
    parseIdentifier(column['column'], 'indexed column'),
  );
}

type TableOptions = Pick<CreateTable, 'collate' | 'comment' | 'countsFrom'>;

/**
 * Parses a table option that follows the column list. Options that select InnoDB or UTF-8 are
 * accepted and have no effect.
 */
function parseTableOption(option: AstNode): TableOptions {
  const keyword = stringField(option, 'keyword')?.toUpperCase() ?? '';
  const { value } = option;
  const collate = requestedCollation(option);
  if (collate !== null) return collate === '' ? {} : { collate };
  if (keyword === 'ENGINE') {
    return value === 'INNODB' ? {} : rejectUnsupported(`ENGINE=${String(value)}`, 'use InnoDB');
  }
  // ROW_FORMAT is ignored because the page layout does not affect query results.
  if (keyword === 'ROW_FORMAT') return {};
  if (keyword === 'AUTO_INCREMENT') return { countsFrom: Math.max(1, Number(value)) };
  if (keyword === 'COMMENT') {
    const quoted = String(value);
    const comment = parseLiteral({ type: 'single_quote_string', value: quoted.slice(1, -1) });
    return { comment: String(comment) };
  }
  return rejectUnsupported(`The table option ${keyword}`, 'leave it out');
}

/**
 * Returns the collation that a table or database option requests. Returns an empty string if the
 * option matches the default comparison rules, or null if it is not a collation or character set
 * option. Any character set except binary is accepted, because text is stored as Unicode.
 */
function requestedCollation(option: AstNode): string | null {
  const keyword = stringField(option, 'keyword')?.toUpperCase() ?? '';
  const value = isAstNode(option['value']) ? (stringField(option['value'], 'value') ?? '') : '';
  if (/\b(CHARSET|CHARACTER SET)$/.test(keyword))
    return /^binary$/i.test(value) ? rejectUnsupported(`${keyword} ${value}`, 'use utf8mb4') : '';
  if (!keyword.endsWith('COLLATE')) return null;
  return /^utf8mb[34]_(0900_ai|general|unicode|unicode_520)_ci$/i.test(value) ? '' : value;
}
