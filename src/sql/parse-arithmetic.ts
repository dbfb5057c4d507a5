import { MAX_EXPRESSION_DEPTH } from '../scenario/statements/value-schema.ts';
import type { Value } from '../sim/database/ids.ts';
import { evaluateArithmetic } from '../sim/database/statements/arithmetic.ts';
import type { ArithmeticExpr, ArithmeticOperator } from '../sim/database/statements/statement.ts';
import { type AstNode, rejectSql, rejectUnsupported, requireChild } from './ast.ts';

const OPERATORS: readonly ArithmeticOperator[] = ['+', '-', '*', '/'];

export const isArithmetic = ({ type, operator }: AstNode): boolean =>
  (type === 'binary_expr' || type === 'unary_expr') && OPERATORS.some((op) => op === operator);

/**
 * Converts an arithmetic expression to an `ArithmeticExpr` tree, using `parseOperand` for the
 * leaves.
 */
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

/** Evaluates a constant expression. Rejects the statement if the expression refers to a column. */
export function evaluateConstant(term: ArithmeticExpr, use: 'shown' | 'stored'): Value {
  const value = evaluateArithmetic(term, use, () =>
    rejectSql('A column cannot be used in this expression: use a literal value.'),
  );
  return value.ok ? value.value : rejectSql(value.problem);
}

/**
 * Returns the text of a numeric literal that has a fractional part, or null for any other node.
 * Decimals are kept as strings to stay exact, because the simulation uses only integer numbers.
 */
export function decimalLiteralText(node: AstNode): string | null {
  if (node['type'] !== 'number') return null;
  const text = String(node['value']);
  return /^-?\d+\.\d+$/.test(text) ? text : null;
}
