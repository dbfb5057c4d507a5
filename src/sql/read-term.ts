import { MAX_EXPRESSION_DEPTH } from '../scenario/statements/value-schema.ts';
import type { Value } from '../sim/database/ids.ts';
import { evaluateArithmetic } from '../sim/database/statements/arithmetic.ts';
import type { ArithmeticExpr, ArithmeticOperator } from '../sim/database/statements/statement.ts';
import { childIn, type Node, refuseSql, unsupported } from './ast.ts';

const OPERATORS: readonly ArithmeticOperator[] = ['+', '-', '*', '/'];

export const isArithmetic = ({ type, operator }: Node): boolean =>
  (type === 'binary_expr' || type === 'unary_expr') && OPERATORS.some((op) => op === operator);

/** Arithmetic as a tree; `operand` reads what stands between its signs. */
export function readTerm(
  node: Node,
  operand: (node: Node) => ArithmeticExpr,
  depth = 0,
): ArithmeticExpr {
  const op = OPERATORS.find((each) => each === node['operator']);
  if (op === undefined || !isArithmetic(node)) {
    if (node['type'] !== 'binary_expr') return fractionOf(node) ?? operand(node);
    return unsupported(`The operator ${String(node['operator'])}`, 'use +, -, *, or /');
  }
  if (depth >= MAX_EXPRESSION_DEPTH)
    return refuseSql(
      `This expression is too complex: the limit is ${MAX_EXPRESSION_DEPTH} nested operations.`,
    );
  const side = (field: string): ArithmeticExpr =>
    readTerm(childIn(node, field), operand, depth + 1);
  return node['type'] === 'unary_expr'
    ? { op, left: 0, right: side('expr') }
    : { op, left: side('left'), right: side('right') };
}

/** What arithmetic of values alone comes to. */
export function constantOf(term: ArithmeticExpr, use: 'shown' | 'stored'): Value {
  const value = evaluateArithmetic(term, use, () =>
    refuseSql('A column cannot be used in this expression: use a literal value.'),
  );
  return value.ok ? value.value : refuseSql(value.problem);
}

/** A number with a fraction, digit by digit as text: numbers in a run are whole, so that they are exact. */
export function fractionOf(node: Node): string | null {
  if (node['type'] !== 'number') return null;
  const text = String(node['value']);
  return /^-?\d+\.\d+$/.test(text) ? text : null;
}
