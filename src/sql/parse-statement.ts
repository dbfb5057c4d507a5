import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { type AstNode, childNodes, isAstNode, requireChild, stringField } from './ast.ts';
import { parseByRegex } from './parse-by-regex.ts';
import { parseDelete, parseInsert, parseUpdate } from './parse-dml.ts';
import { parseIdentifier, parseName, parseTableName } from './parse-primitives.ts';
import { parseSelect } from './parse-select.ts';
import { readWholeTree } from './tree/read-whole-tree.ts';

export const SUPPORTED_STATEMENTS_TEXT =
  'SELECT, INSERT, UPDATE, DELETE, EXPLAIN, BEGIN, COMMIT, ROLLBACK, SET, CREATE, ALTER, DROP, TRUNCATE, DESCRIBE, USE, or SHOW';

/**
 * Converts a syntax tree to a `Statement`. Throws `SqlRejectionError` if the statement is invalid
 * or unsupported.
 */
export const astToStatement = (tree: unknown): Statement =>
  isAstNode(tree) ? readWholeTree(tree, parseStatement) : rejectSql('No SQL statement found.');

function parseStatement(node: AstNode): Statement {
  switch (node['type']) {
    case 'unparsed':
      return parseByRegex(stringField(node, 'text') ?? '');
    case 'select':
      return parseSelect(node);
    case 'explain':
      return toExplainStatement(parseStatement(requireChild(node, 'expr')));
    case 'insert':
    case 'replace':
      return parseInsert(node);
    case 'update':
      return parseUpdate(node);
    case 'delete':
      return parseDelete(node);
    case 'create':
      return rejectUnsupported(
        `CREATE ${String(node['keyword'] ?? 'this').toUpperCase()}`,
        'only databases and tables can be created',
      );
    case 'drop':
      return parseDrop(node);
    case 'truncate':
      return { kind: 'truncate-table', name: parseTableName(node, 'name') };
    case 'use':
      return { kind: 'use', database: parseName(node['db'], 'database') };
    case 'transaction':
      return parseTransactionControl(requireChild(node, 'expr'));
    case 'show':
      return parseShow(node);
    case 'desc':
      return describeTableStatement({
        database: null,
        table: parseName(node['table'], 'table'),
      });
    default: {
      const keyword = stringField(node, 'type')?.replaceAll('_', ' ').toUpperCase() ?? 'This';
      return rejectUnsupported(keyword, `use ${SUPPORTED_STATEMENTS_TEXT}`);
    }
  }
}

function parseTransactionControl(node: AstNode): Statement {
  switch (stringField(requireChild(node, 'action'), 'value')?.toLowerCase()) {
    case 'begin':
    case 'start':
      return { kind: 'begin' };
    case 'commit':
      return { kind: 'commit' };
    case 'rollback':
      return { kind: 'rollback' };
    default:
      return rejectUnsupported('This transaction statement', 'use BEGIN, COMMIT, or ROLLBACK');
  }
}

function parseShow(node: AstNode): Statement {
  if (node['keyword'] === 'columns') return describeTableStatement(parseTableName(node, 'from'));
  if (node['keyword'] === 'create' && node['suffix'] === 'table') {
    return {
      kind: 'show-create-table',
      table: parseTableName({ table: [node['table']] }, 'table'),
    };
  }
  const keyword = String(node['keyword'] ?? '').toUpperCase();
  if (keyword !== 'TABLES' && keyword !== 'DATABASES') {
    return rejectUnsupported(
      `SHOW ${keyword}`.trim(),
      'use SHOW TABLES, DATABASES, COLUMNS, or CREATE TABLE',
    );
  }
  if (isAstNode(node['expr']))
    return rejectUnsupported(`This filter in SHOW ${keyword}`, 'use LIKE with a quoted pattern');
  return { kind: keyword === 'TABLES' ? 'show-tables' : 'show-databases' };
}

const describeTableStatement = (table: TableName): Statement => ({ kind: 'describe', table });

const MAX_TABLES_PER_DROP = 32;

function parseDrop(node: AstNode): Statement {
  const ifThere = Boolean(node['prefix']);
  const objectType = stringField(node, 'keyword')?.toUpperCase() ?? '';
  switch (objectType) {
    case 'DATABASE':
    case 'SCHEMA':
      return { kind: 'drop-database', name: parseIdentifier(node['name'], 'database'), ifThere };
    case 'TABLE': {
      const tables = childNodes(node, 'name');
      if (tables.length > MAX_TABLES_PER_DROP) {
        return rejectSql(
          `Too many tables: the limit is ${MAX_TABLES_PER_DROP} per DROP. Split it into several statements.`,
        );
      }
      const names = tables.map((table) => parseTableName({ name: [table] }, 'name'));
      return { kind: 'drop-table', names, ifThere };
    }
    default:
      return rejectUnsupported(
        `DROP ${objectType}`.trim(),
        'only tables and databases can be dropped',
      );
  }
}

function toExplainStatement(statement: Statement): Statement {
  if (statement.kind === 'select' || statement.kind === 'update' || statement.kind === 'delete')
    return { kind: 'explain', of: statement };
  return rejectUnsupported('EXPLAIN for this statement', 'use it with SELECT, UPDATE, or DELETE');
}
