import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { type AstNode, childNodes, stringField } from './ast.ts';
import { parseIdentifier, parseTableName } from './parse-primitives.ts';

const MAX_TABLES_PER_DROP = 32;

export function parseDrop(node: AstNode): Statement {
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
