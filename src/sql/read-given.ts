import type { Value } from '../sim/database/ids.ts';
import type { ValueExpr } from '../sim/database/statements/statement.ts';
import { type Node, textIn, unsupported } from './ast.ts';
import { fractionOf } from './read-term.ts';
import { functionOf, readValue } from './read-value.ts';
import { DEFAULT_VALUE } from './rewrite.ts';

/** Functions whose value is known when the statement runs. */
const FUNCTIONS: Readonly<Record<string, Exclude<ValueExpr, Value>>> = {
  NOW: { is: 'now' },
  CURRENT_TIMESTAMP: { is: 'now' },
  CURDATE: { is: 'today' },
  CURRENT_DATE: { is: 'today' },
  LAST_INSERT_ID: { is: 'last-id' },
};

const DATES = ['date', 'datetime', 'timestamp'];

/** What an INSERT or a SET gives for a column. */
export function parseValueExpr(node: Node): ValueExpr {
  if (DATES.includes(String(node['type']))) return textIn(node, 'value');
  if (node['type'] === 'column_ref' && node['column'] === DEFAULT_VALUE) return { is: 'default' };
  if (node['type'] === 'bool') return node['value'] === true ? 1 : 0;
  if (node['type'] !== 'function') return fractionOf(node) ?? readValue(node);
  const name = functionOf(node) ?? '';
  return FUNCTIONS[name] ?? unsupported(`${name}()`, 'use a literal value');
}
