import { MAX_EXPRESSION_DEPTH } from '../scenario/statements/value-schema.ts';
import type { Value } from '../sim/database/ids.ts';
import { evaluateArithmetic } from '../sim/database/statements/arithmetic.ts';
import type { ArithmeticExpr, ArithmeticOperator } from '../sim/database/statements/statement.ts';
import { type AstNode, rejectSql, rejectUnsupported, requireChild } from './ast.ts';

const OPERATORS: readonly ArithmeticOperator[] = ['+', '-', '*', '/'];

export const isArithmetic = ({ type, operator }: AstNode): boolean =>
  (type === 'binary_expr' || type === 'unary_expr') && OPERATORS.some((op) => op === operator);

/** Arithmetic as a tree; `parseOperand` reads what stands between its signs. */
export function parseArithmetic(
  node: AstNode,
  parseOperand: (node: AstNode) => ArithmeticExpr,
  depth = 0,
): ArithmeticExpr {
  const op = OPERATORS.find((each) => each === node['operator']);
  if (op === undefined || !isArithmetic(node)) {
    if (node['type'] !== 'binary_expr') return decimalLiteralText(node) ?? parseOperand(node);
    return rejectUnsupported(`The operator ${String(node['operator'])}`, 'use +, -, *, or /');
  }
  if (depth >= MAX_EXPRESSION_DEPTH)
    return rejectSql(
      `This expression is too complex: the limit is ${MAX_EXPRESSION_DEPTH} nested operations.`,
    );
  const parseSide = (field: string): ArithmeticExpr =>
    parseArithmetic(requireChild(node, field), parseOperand, depth + 1);
  return node['type'] === 'unary_expr'
    ? { op, left: 0, right: parseSide('expr') }
    : { op, left: parseSide('left'), right: parseSide('right') };
}

/** What arithmetic of values alone comes to. */
export function evaluateConstant(term: ArithmeticExpr, use: 'shown' | 'stored'): Value {
  const value = evaluateArithmetic(term, use, () =>
    rejectSql('A column cannot be used in this expression: use a literal value.'),
  );
  return value.ok ? value.value : rejectSql(value.problem);
}

/** A number with a fraction, digit by digit as text: numbers in a run are whole, so that they are exact. */
export function decimalLiteralText(node: AstNode): string | null {
  if (node['type'] !== 'number') return null;
  const text = String(node['value']);
  return /^-?\d+\.\d+$/.test(text) ? text : null;
}
