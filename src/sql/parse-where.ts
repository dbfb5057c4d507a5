import { MAX_CONDITION_DEPTH, MAX_CONDITIONS } from '../scenario/statements/value-schema.ts';
import { rejectSql } from '../sim/database/refusal.ts';
import type { WhereCondition } from '../sim/database/statements/select.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  callArguments,
  calledFunctionName,
  isAstNode,
  operatorName,
  requireChild,
  withFields,
} from './ast.ts';
import { buildDisjunction, parsePredicate } from './parse-condition.ts';

/**
 * Converts a WHERE clause to a list of conditions that must all hold. Returns an empty list if
 * there is no WHERE clause.
 */
export function parseWhere(statement: AstNode, scope: TableName): readonly WhereCondition[] {
  const where = statement['where'];
  const conditions = isAstNode(where) ? parseBooleanExpr(where, scope, true) : [];
  if (countConditions(conditions) > MAX_CONDITIONS) {
    return rejectSql(`Too many conditions: the limit is ${MAX_CONDITIONS} per WHERE clause.`);
  }
  if (nestingDepth(conditions) <= MAX_CONDITION_DEPTH) return conditions;
  return rejectSql(`OR is nested too deeply: the limit is ${MAX_CONDITION_DEPTH} levels.`);
}

const countConditions = (conditions: readonly WhereCondition[]): number =>
  conditions.reduce(
    (sum, each) => sum + (each.is === 'any' ? countConditions(each.of.flat()) : 1),
    0,
  );

const nestingDepth = (conditions: readonly WhereCondition[]): number =>
  Math.max(
    0,
    ...conditions.map((each) => (each.is === 'any' ? 1 + nestingDepth(each.of.flat()) : 0)),
  );

/**
 * Converts a Boolean expression to the conditions under which it is true or, if `isTrue` is false,
 * the conditions under which it is false. NOT is pushed down to the comparisons. This is also
 * correct for NULL values, because a comparison with NULL is neither true nor false.
 */
function parseBooleanExpr(
  node: AstNode,
  scope: TableName,
  isTrue: boolean,
): readonly WhereCondition[] {
  const parseOperand = ({ node: each, isNegated }: Operand): readonly WhereCondition[] =>
    isLogicalExpr(each)
      ? parseBooleanExpr(each, scope, isNegated !== isTrue)
      : parsePredicate(each, scope, isNegated !== isTrue);
  const alternatives = splitAtOr(node);
  return isTrue
    ? buildDisjunction(alternatives.map((operands) => operands.flatMap(parseOperand)))
    : alternatives.flatMap((operands) => buildDisjunction(operands.map(parseOperand)));
}

/** An operand of AND or OR, and whether it is negated by NOT. */
interface Operand {
  readonly node: AstNode;
  readonly isNegated: boolean;
}

type LogicToken = Operand | 'and' | 'or';

/**
 * Splits an expression at each OR into groups of operands joined by AND. The parser library gives
 * AND and OR the same precedence, so only the order of its nodes is used, not their nesting.
 */
export function splitAtOr(node: AstNode): readonly (readonly Operand[])[] {
  const alternatives: Operand[][] = [[]];
  for (const part of flattenLogic(node)) {
    if (part === 'or') alternatives.push([]);
    else if (part !== 'and') alternatives.at(-1)?.push(part);
  }
  return alternatives;
}

function flattenLogic(node: AstNode): readonly LogicToken[] {
  if (isAndOr(node)) {
    const [left, right] = [requireChild(node, 'left'), requireChild(node, 'right')].map(
      flattenUnlessParenthesized,
    );
    return [...(left ?? []), operatorName(node) === 'OR' ? 'or' : 'and', ...(right ?? [])];
  }
  const negated = negatedOperand(node);
  if (negated === null) return [{ node, isNegated: false }];
  const [first, ...rest] = flattenUnlessParenthesized(negated);
  return typeof first === 'object'
    ? [{ node: first.node, isNegated: !first.isNegated }, ...rest]
    : [];
}

const flattenUnlessParenthesized = (node: AstNode): readonly LogicToken[] =>
  node['parentheses'] ? [{ node, isNegated: false }] : flattenLogic(node);

export const isLogicalExpr = (node: AstNode): boolean =>
  isAndOr(node) || negatedOperand(node) !== null;

const isAndOr = (node: AstNode): boolean => ['AND', '&&', 'OR'].includes(operatorName(node));

/**
 * Returns the operand of a NOT expression, or null for any other node. The parser library treats
 * NOT followed by a parenthesis as a function call.
 */
function negatedOperand(node: AstNode): AstNode | null {
  if (['NOT', '!'].includes(operatorName(node))) return requireChild(node, 'expr');
  if (node['type'] === 'binary_expr') return withoutLeadingNot(node);
  if (calledFunctionName(node) !== 'NOT') return null;
  const [negated, another] = callArguments(node);
  if (negated === undefined || another !== undefined) return rejectSql('NOT needs one condition.');
  return withFields(negated, { parentheses: true });
}

/**
 * Returns the `(a) = b` of `NOT (a) = b`, or null if the expression does not start with such a NOT.
 * MySQL negates the whole comparison, whereas the parser library negates only `a`.
 */
function withoutLeadingNot(node: AstNode): AstNode | null {
  const left = requireChild(node, 'left');
  if (isAndOr(node) || left['parentheses'] || left['type'] === 'unary_expr') return null;
  const rest = negatedOperand(left);
  return rest && withFields(node, { left: rest, parentheses: false });
}
