import type { Statement } from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { childIn, isNode, type Node, onlyFields, refuseSql, textIn, unsupported } from './ast.ts';
import { readExplain } from './explain.ts';
import { readAlter } from './read-alter.ts';
import { readDelete, readInsert, readUpdate } from './read-change.ts';
import { readCreate } from './read-create.ts';
import { readDrop } from './read-drop.ts';
import { parseByRegex } from './read-plain.ts';
import { readSelect } from './read-select.ts';
import { readName, readTable } from './read-value.ts';

/** What can be done here, for sentences that say so. */
export const SUPPORTED =
  'SELECT, INSERT, UPDATE, DELETE, EXPLAIN, BEGIN, COMMIT, ROLLBACK, SET, CREATE, ALTER, DROP, TRUNCATE, DESCRIBE, USE, or SHOW';

/** One statement of the parser's tree as ours; throws a `Refusal` for anything that has no place there. */
export function readStatement(node: unknown): Statement {
  if (!isNode(node)) return refuseSql('No SQL statement found.');
  switch (node['type']) {
    case 'plain':
      return parseByRegex(textIn(node, 'words') ?? '');
    case 'select':
      return readSelect(node);
    case 'explain':
      return readExplain(readStatement(childIn(node, 'expr')));
    case 'insert':
    case 'replace':
      return readInsert(node);
    case 'update':
      return readUpdate(node);
    case 'delete':
      return readDelete(node);
    case 'create':
      return readCreate(node);
    case 'alter':
      return readAlter(node);
    case 'drop':
      return readDrop(node);
    case 'truncate':
      return { kind: 'truncate-table', name: readTable(node, 'name') };
    case 'use':
      return { kind: 'use', database: readName(node['db'], 'database') };
    case 'transaction':
      return readTransaction(childIn(node, 'expr'));
    case 'show':
      return readShow(node);
    case 'desc':
      return described({ database: null, table: readName(node['table'], 'table') });
    default: {
      const what = textIn(node, 'type')?.replaceAll('_', ' ').toUpperCase() ?? 'This';
      return unsupported(what, `use ${SUPPORTED}`);
    }
  }
}

function readTransaction(node: Node): Statement {
  onlyFields(node, ['action', 'keyword']);
  switch (textIn(childIn(node, 'action'), 'value')?.toLowerCase()) {
    case 'begin':
    case 'start':
      return { kind: 'begin' };
    case 'commit':
      return { kind: 'commit' };
    case 'rollback':
      return { kind: 'rollback' };
    default:
      return unsupported('This transaction statement', 'use BEGIN, COMMIT, or ROLLBACK');
  }
}

function readShow(node: Node): Statement {
  if (node['keyword'] === 'columns') return described(readTable(node, 'from'));
  if (node['keyword'] === 'create' && node['suffix'] === 'table') {
    return { kind: 'show-create-table', table: readTable({ table: [node['table']] }, 'table') };
  }
  const what = String(node['keyword'] ?? '').toUpperCase();
  if (what !== 'TABLES' && what !== 'DATABASES') {
    return unsupported(
      `SHOW ${what}`.trim(),
      'use SHOW TABLES, DATABASES, COLUMNS, or CREATE TABLE',
    );
  }
  if (isNode(node['expr'])) return unsupported(`SHOW ${what} with LIKE`, 'leave LIKE out');
  return { kind: what === 'TABLES' ? 'show-tables' : 'show-databases' };
}

const described = (table: TableName): Statement => ({ kind: 'describe', table });
