import type { OrderByItem, Select, SelectItem } from '../sim/database/statements/select.ts';
import { isSameName, type TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnknownFields,
  requireChild,
} from './ast.ts';
import { parseColumnRef, parseLiteral, tableQualifierOf } from './parse-primitives.ts';

/**
 * Parses one ORDER BY item, which can refer to a column by name, by alias, or by position in the
 * SELECT list.
 */
export function parseOrderByItem(
  part: AstNode,
  columns: readonly SelectItem[],
  scope: TableName,
): OrderByItem {
  rejectUnknownFields(part, ['expr', 'type']);
  const expression = requireChild(part, 'expr');
  const descending = part['type'] === 'DESC';
  if (expression['type'] === 'number') {
    const item = columns[Number(expression['value']) - 1];
    const by = item === undefined ? null : sourceColumnOf(item);
    return by === null
      ? rejectSql(
          `ORDER BY ${String(expression['value'])} does not refer to a table column in the SELECT list.`,
        )
      : { by, descending };
  }
  const name = parseColumnRef(expression, scope);
  const referenced =
    tableQualifierOf(expression) === null ? columns.find((each) => hasAlias(each, name)) : name;
  const by = sourceColumnOf(referenced ?? name);
  return by === null
    ? rejectSql(`${name} is not a table column, so it cannot be used in ORDER BY.`)
    : { by, descending };
}

/**
 * Returns the table column that a SELECT item outputs, or null if the item is a literal, an
 * aggregate or `*`.
 */
export function sourceColumnOf(item: SelectItem): string | null {
  if (typeof item === 'string') return item;
  return 'column' in item && !('of' in item) ? item.column : null;
}

const hasAlias = (item: SelectItem, name: string): boolean =>
  typeof item === 'object' && 'as' in item && isSameName(item.as ?? '', name);

/** Parses `LIMIT n`, `LIMIT n OFFSET m` or `LIMIT m, n`. */
export function parseLimit(node: AstNode): Pick<Select, 'limit' | 'offset'> {
  if (!isAstNode(node['limit'])) return { limit: null };
  const [first, second] = childNodes(node['limit'], 'value').map(parseLimitCount);
  if (first === undefined) return { limit: null };
  if (second === undefined) return { limit: first };
  const [limit, offset] = node['limit']['seperator'] === ',' ? [second, first] : [first, second];
  return { limit, offset };
}

/**
 * Parses a LIMIT or OFFSET count. Very large values are clamped instead of rejected, because the
 * MySQL manual recommends a huge limit to select all rows after an offset.
 */
function parseLimitCount(node: AstNode): number {
  const value = node['type'] === 'bigint' ? Number.MAX_SAFE_INTEGER : parseLiteral(node);
  if (typeof value === 'number' && value >= 0) return value;
  return rejectSql('LIMIT needs whole numbers, 0 or more.');
}
