/**
 * The parser library converts a long decimal to floating point, and misreads an exponent. Such
 * numbers pass through it as marked strings.
 */
import { expandExponent } from '../../sim/database/statements/arithmetic.ts';
import { type AstNode, isAstNode } from '../ast.ts';

/** A Unicode noncharacter. */
const MARK = '\ufdd0';

export const toMarkedNumber = (text: string): string => `'${MARK}${text}'`;

export const hasMarkedNumber = (sql: string): boolean => sql.includes(MARK);

function toNumberNode(node: AstNode, sign = ''): AstNode | null {
  const { type, operator, expr, value } = node;
  if (type === 'unary_expr' && operator === '-' && sign === '' && isAstNode(expr))
    return toNumberNode(expr, '-');
  if (type !== 'single_quote_string' || !`${value}`.startsWith(MARK)) return null;
  const text = sign + `${value}`.slice(MARK.length);
  return { type: /e/i.test(text) ? 'float' : 'number', value: text };
}

/** Replaces each marked string by a node of the type `number` or, with an exponent, `float`. */
export function restoreNumbers(tree: unknown): unknown {
  if (Array.isArray(tree)) return tree.map(restoreNumbers);
  if (!isAstNode(tree)) return tree;
  return (
    toNumberNode(tree) ??
    Object.fromEntries(Object.entries(tree).map(([field, child]) => [field, restoreNumbers(child)]))
  );
}

/** Returns a DOUBLE's digits without an exponent: a safe integer as a number, or else a decimal. */
export function expandFloat(value: number): number | string {
  if (Number.isSafeInteger(value)) return value + 0;
  return expandExponent(String(value)).replace(/^-?\d+$/, '$&.0');
}
