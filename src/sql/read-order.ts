import type { OrderByItem, Select, SelectItem } from '../sim/database/statements/select.ts';
import { isSameName, type TableName } from '../sim/database/statements/table.ts';
import { childIn, childrenIn, isNode, type Node, onlyFields, refuseSql } from './ast.ts';
import { ownerOf, readColumn, readValue } from './read-value.ts';

/** One part of an ORDER BY, which may mean a column by its alias or by its place in SELECT. */
export function readOrder(
  part: Node,
  columns: readonly SelectItem[],
  scope: TableName,
): OrderByItem {
  onlyFields(part, ['expr', 'type']);
  const expression = childIn(part, 'expr');
  const descending = part['type'] === 'DESC';
  if (expression['type'] === 'number') {
    const output = columns[Number(expression['value']) - 1];
    const by = output === undefined ? null : columnOf(output);
    return by === null
      ? refuseSql(
          `ORDER BY ${String(expression['value'])} does not refer to a table column in the SELECT list.`,
        )
      : { by, descending };
  }
  const name = readColumn(expression, scope);
  const meant = ownerOf(expression) === null ? columns.find((each) => isCalled(each, name)) : name;
  const by = columnOf(meant ?? name);
  return by === null
    ? refuseSql(`${name} is not a table column, so it cannot be used in ORDER BY.`)
    : { by, descending };
}

/** The column of the table that is shown; null where it is none, or all of them. */
export function columnOf(output: SelectItem): string | null {
  if (typeof output === 'string') return output;
  return 'column' in output && !('of' in output) ? output.column : null;
}

const isCalled = (output: SelectItem, name: string): boolean =>
  typeof output === 'object' && 'as' in output && isSameName(output.as ?? '', name);

/** `LIMIT n`, `LIMIT n OFFSET m` or `LIMIT m, n`. */
export function readLimit(node: Node): Pick<Select, 'limit' | 'offset'> {
  if (!isNode(node['limit'])) return { limit: null };
  const [first, second] = childrenIn(node['limit'], 'value').map(readCount);
  if (first === undefined) return { limit: null };
  if (second === undefined) return { limit: first };
  const [limit, offset] = node['limit']['seperator'] === ',' ? [second, first] : [first, second];
  return { limit, offset };
}

/** MySQL's manual asks for all rows from some row on with the largest number there is. */
function readCount(node: Node): number {
  const value = node['type'] === 'bigint' ? Number.MAX_SAFE_INTEGER : readValue(node);
  if (typeof value === 'number' && value >= 0) return value;
  return refuseSql('LIMIT needs whole numbers, 0 or more.');
}
