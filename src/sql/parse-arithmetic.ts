import { ARITHMETIC_OPERATORS, MAX_EXPRESSION_DEPTH } from '../scenario/statements/value-schema.ts';
import type { Value } from '../sim/database/ids.ts';
import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import { type ArithmeticUse, evaluateArithmetic } from '../sim/database/statements/arithmetic.ts';
import type { ArithmeticExpr, ArithmeticOperator } from '../sim/database/statements/select.ts';
import {
  type AstNode,
  callArguments,
  calledFunctionName,
  requireChild,
  stringField,
} from './ast.ts';

function arithmeticOperatorOf(node: AstNode): ArithmeticOperator | undefined {
  if (calledFunctionName(node) === 'MOD') return '%';
  const operator = stringField(node, 'operator')?.toUpperCase().replace('MOD', '%');
  return ARITHMETIC_OPERATORS.find((each) => each === operator);
}

export const isArithmetic = (node: AstNode): boolean => arithmeticOperatorOf(node) !== undefined;

export function parseArithmetic(
  node: AstNode,
  parseOperand: (node: AstNode) => ArithmeticExpr,
  depth = 0,
): ArithmeticExpr {
  const op = arithmeticOperatorOf(node);
  // MySQL would calculate in floating point, which gives other digits.
  if (depth > 0 && /string$|^(?:float|date|datetime|timestamp)$/.test(`${node['type']}`))
    return rejectUnsupported(
      'Arithmetic on quoted text, or on a number with an exponent,',
      'write a plain number, such as 1500 or 1.5',
    );
  if (op === undefined) return decimalLiteralText(node) ?? parseOperand(node);
  if (depth >= MAX_EXPRESSION_DEPTH)
    return rejectSql(
      `This expression is too complex: the limit is ${MAX_EXPRESSION_DEPTH} nested operations.`,
    );
  const parseSide = (side: AstNode): ArithmeticExpr =>
    parseArithmetic(side, parseOperand, depth + 1);
  if (node['type'] === 'unary_expr')
    return { op, left: 0, right: parseSide(requireChild(node, 'expr')) };
  const [left, right, extra] =
    node['type'] === 'function'
      ? callArguments(node)
      : [requireChild(node, 'left'), requireChild(node, 'right')];
  if (!left || !right || extra) return rejectSql('MOD() needs two arguments.');
  return { op, left: parseSide(left), right: parseSide(right) };
}

/** Evaluates a constant expression. Rejects the statement if the expression refers to a column. */
export function evaluateConstant(term: ArithmeticExpr, use: ArithmeticUse): Value {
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
