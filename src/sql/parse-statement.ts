import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { type AstNode, isAstNode, requireChild, stringField } from './ast.ts';
import { toExplainStatement } from './explain.ts';
import { parseByRegex } from './parse-by-regex.ts';
import { parseDelete, parseInsert, parseUpdate } from './parse-dml.ts';
import { parseDrop } from './parse-drop.ts';
import { parseName, parseTableName } from './parse-primitives.ts';
import { parseSelect } from './parse-select.ts';
import { readWholeTree } from './tree/read-whole-tree.ts';

/** The list of supported statements, for use in error messages. */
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
