import type { Statement } from '../sim/database/statements/statement.ts';
import { childrenIn, type Node, refuseSql, textIn, unsupported } from './ast.ts';
import { readName, readTable } from './read-value.ts';

const MAX_TABLES_PER_DROP = 32;

export function readDrop(node: Node): Statement {
  const ifThere = Boolean(node['prefix']);
  const what = textIn(node, 'keyword')?.toUpperCase() ?? '';
  switch (what) {
    case 'DATABASE':
    case 'SCHEMA':
      return { kind: 'drop-database', name: readName(node['name'], 'database'), ifThere };
    case 'TABLE': {
      const tables = childrenIn(node, 'name');
      if (tables.length > MAX_TABLES_PER_DROP) {
        return refuseSql(
          `Too many tables: the limit is ${MAX_TABLES_PER_DROP} per DROP. Split it into several statements.`,
        );
      }
      const names = tables.map((table) => readTable({ name: [table] }, 'name'));
      return { kind: 'drop-table', names, ifThere };
    }
    default:
      return unsupported(`DROP ${what}`.trim(), 'only tables and databases can be dropped');
  }
}
