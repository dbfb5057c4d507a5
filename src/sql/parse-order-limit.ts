import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { OrderByItem, Select, SelectItem } from '../sim/database/statements/select.ts';
import { isSameName, type TableName } from '../sim/database/statements/table.ts';
import { type AstNode, childNodes, isAstNode, requireChild } from './ast.ts';
import {
  describeNode,
  isColumnRef,
  isLiteral,
  parseColumnRef,
  tableQualifierOf,
} from './parse-primitives.ts';

/**
 * Parses one ORDER BY item, which can refer to a column by name, by alias, or by position in the
 * SELECT list.
 */
export function parseOrderByItem(
  part: AstNode,
  columns: readonly SelectItem[],
  scope: TableName,
): OrderByItem {
  const expression = requireChild(part, 'expr');
  const descending = part['type'] === 'DESC';
  if (expression['type'] === 'number')
    return { by: columnAtPosition(columns, Number(expression['value'])), descending };
  if (!isColumnRef(expression)) {
    const kind = isLiteral(expression) ? 'A literal value' : describeNode(expression);
    return rejectUnsupported(`${kind} in ORDER BY`, 'sort by a column');
  }
  const name = parseColumnRef(expression, scope);
  const referenced =
    tableQualifierOf(expression) === null ? columns.find((each) => hasAlias(each, name)) : name;
  const by = sourceColumnOf(referenced ?? name);
  return by === null
    ? rejectSql(`${name} is not a table column, so it cannot be used in ORDER BY.`)
    : { by, descending };
}

function columnAtPosition(columns: readonly SelectItem[], position: number): string {
  // The parser does not know how many columns `*` stands for.
  if (columns.slice(0, position).some((each) => typeof each === 'object' && 'all' in each))
    return rejectUnsupported('ORDER BY a position in or after *', 'use the column’s name');
  const item = columns[position - 1];
  return (
    (item && sourceColumnOf(item)) ??
    rejectSql(`ORDER BY ${position} does not refer to a table column in the SELECT list.`)
  );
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
  if (node['type'] === 'origin') return rejectUnsupported(describeNode(node), 'use a number');
  const digits = String(node['value']);
  if (/^(?:number|bigint)$/.test(String(node['type'])) && /^\d+$/.test(digits))
    return Math.min(Number(digits), Number.MAX_SAFE_INTEGER);
  return rejectSql('LIMIT needs whole numbers, 0 or more.');
}
