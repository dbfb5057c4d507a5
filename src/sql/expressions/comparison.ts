/** Converts the operands of a WHERE predicate, and builds the condition that compares them. */
import { rejectSql, rejectUnsupported } from '../../sim/database/refusal.ts';
import {
  compareArithmetic,
  evaluateArithmetic,
  isOrderedAs,
} from '../../sim/database/statements/arithmetic.ts';
import { printArithmetic } from '../../sim/database/statements/print-select.ts';
import type {
  ArithmeticExpr,
  ComparisonOperator,
  ExpressionComparison,
  WhereCondition,
} from '../../sim/database/statements/select.ts';
import type { TableName } from '../../sim/database/statements/table.ts';
import type { AstNode } from '../ast.ts';
import { isArithmetic, parseArithmetic } from '../parse-arithmetic.ts';
import {
  DATE_LITERAL_TYPES,
  describeNode,
  isLiteral,
  parseColumnRef,
  parseLiteral,
} from '../parse-primitives.ts';

export interface Operand {
  readonly term: ArithmeticExpr;
  /** True for quoted text, which `term` does not distinguish from a decimal number. */
  readonly isText: boolean;
  readonly isFloat?: boolean;
}

export const NULL_OPERAND: Operand = { term: null, isText: false };
export const ZERO_OPERAND: Operand = { term: 0, isText: false };

const SWAPPED_OPERATOR: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '=',
  '!=': '!=',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

/** Returns the conditions of a predicate whose result is the same for every row. */
export const constantCondition = (isTrue: boolean): readonly WhereCondition[] =>
  isTrue ? [] : [{ is: 'any', of: [] }];

export const isConstant = (term: ArithmeticExpr): term is number | string | null =>
  typeof term !== 'object' || term === null;

/** Returns the name of the column that an operand consists of, or null for any other operand. */
export const columnOf = ({ term }: Operand): string | null =>
  !isConstant(term) && 'of' in term ? term.of : null;

const usesColumn = (term: ArithmeticExpr): boolean =>
  !isConstant(term) && (!('op' in term) || usesColumn(term.left) || usesColumn(term.right));

const noColumns = () => ({ value: null, isDouble: false });

/**
 * Parses a column, a literal, or arithmetic on these. Arithmetic on literals is evaluated at once,
 * so that `id = 1 + 1` narrows the scan. If it fails, the error is left to the statement's
 * execution, because a division by zero is an error only in a statement that writes.
 */
export function parseOperand(node: AstNode, scope: TableName): Operand {
  const parseLeaf = (leaf: AstNode): ArithmeticExpr => {
    if (leaf['type'] === 'column_ref') return { of: parseColumnRef(leaf, scope) };
    if (isLiteral(leaf) || DATE_LITERAL_TYPES.includes(String(leaf['type'])))
      return parseLiteral(leaf);
    const name = describeNode(leaf);
    return rejectUnsupported(
      name.endsWith('()') ? `${name} in a condition` : name,
      'compare columns, literal values and arithmetic on them',
    );
  };
  if (!isArithmetic(node)) {
    const term = parseLeaf(node);
    return {
      term,
      isText: typeof term === 'string' && !/number|bigint|float/.test(`${node['type']}`),
      isFloat: node['type'] === 'float',
    };
  }
  const term = parseArithmetic(node, parseLeaf);
  const value = usesColumn(term) ? null : evaluateArithmetic(term, 'exact', noColumns);
  return { term: value?.ok ? value.value : term, isText: false };
}

/** Returns the conditions under which `left is right` is true. */
export function buildComparison(
  left: Operand,
  is: ComparisonOperator,
  right: Operand,
): readonly WhereCondition[] {
  const [a, b] = [left.term, right.term];
  if (isConstant(a))
    return isConstant(b)
      ? constantCondition(compareConstants(left, is, right))
      : buildComparison(right, SWAPPED_OPERATOR[is], left);
  if (b === null) {
    const text = printArithmetic(a);
    return rejectSql(
      `A comparison with NULL is never true, so Redoscope refuses it: write ${text} IS NULL or ${text} IS NOT NULL.`,
    );
  }
  const column = columnOf(left);
  if (column === null || !isConstant(b)) return [compareExpressions(left, is, right)];
  return [
    { column, is, value: b, ...(typeof b === 'string' && !right.isText && { isNumber: true }) },
  ];
}

export function compareExpressions(
  left: Operand,
  op: ExpressionComparison['op'],
  right: Operand,
): ExpressionComparison {
  if (left.isText || right.isText || left.isFloat || right.isFloat)
    rejectUnsupported(
      'Comparing a calculation with quoted text, or with an exponent,',
      'write a plain number',
    );
  return { is: 'compare', left: left.term, op, right: right.term };
}

/**
 * Evaluates a comparison of two literals, such as the `1 = 1` that generated SQL often uses as a
 * placeholder condition.
 */
export function compareConstants(left: Operand, is: ComparisonOperator, right: Operand): boolean {
  const [a, b] = [left.term, right.term];
  if (a === null || b === null) return false;
  const order =
    a === b ? 0 : left.isText || right.isText ? null : compareArithmetic(a, b, noColumns);
  if (order === null)
    return rejectUnsupported('Comparing text with another literal', 'compare it with a column');
  return isOrderedAs(order, is);
}
