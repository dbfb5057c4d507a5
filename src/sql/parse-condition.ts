import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { ComparisonOperator, WhereCondition } from '../sim/database/statements/select.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { type AstNode, childNodes, isAstNode, operatorName, requireChild } from './ast.ts';
import {
  buildComparison,
  columnOf,
  compareConstants,
  compareExpressions,
  constantCondition,
  isConstant,
  NULL_OPERAND,
  type Operand,
  parseOperand,
  ZERO_OPERAND,
} from './expressions/comparison.ts';
import { isArithmetic } from './parse-arithmetic.ts';
import { isColumnRef, parseColumnRef, parseLiteral } from './parse-primitives.ts';
import { isPlaceholder, NULL_SAFE_EQUAL_PLACEHOLDER } from './rewrite.ts';

const NEGATED_OPERATOR: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '!=',
  '!=': '=',
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
};

const isComparison = (operator: string): operator is ComparisonOperator =>
  operator in NEGATED_OPERATOR;

const OPERATOR_HINTS: Readonly<Record<string, string>> = {
  REGEXP: 'use LIKE',
  RLIKE: 'use LIKE',
};

/**
 * Combines alternatives with OR, where each alternative is a list of conditions joined by AND. An
 * empty alternative is always true, so the result is then an empty list.
 */
export function buildDisjunction(
  alternatives: readonly (readonly WhereCondition[])[],
): readonly WhereCondition[] {
  const branches = alternatives
    .flatMap((conjunction) =>
      conjunction.length === 1 && conjunction[0]?.is === 'any' ? conjunction[0].of : [conjunction],
    )
    .filter(
      (conjunction) => !conjunction.some((each) => each.is === 'any' && each.of.length === 0),
    );
  if (branches.some((conjunction) => conjunction.length === 0)) return [];
  const [only, another] = branches;
  return only !== undefined && another === undefined ? only : [{ is: 'any', of: branches }];
}

/**
 * Converts a single predicate to the conditions under which it is true or, if `isTrue` is false,
 * the conditions under which it is false.
 */
export function parsePredicate(
  node: AstNode,
  scope: TableName,
  isTrue: boolean,
): readonly WhereCondition[] {
  const operator = operatorName(node);
  if (operator === '' || isArithmetic(node) || node['type'] === 'unary_expr')
    return truthCondition(parseSubject(node, scope), isTrue);
  const positive = operator.replace(/^NOT | NOT$/, '').replace('<>', '!=');
  const holds = isTrue !== operator.includes('NOT');
  const [left, right] = [requireChild(node, 'left'), requireChild(node, 'right')];
  if (operator === '=' && isNullSafeEqualStart(left))
    return nullSafeEqual(...parseSides(requireChild(left, 'left'), right, scope), holds);
  const parseLeft = () => parseSubject(left, scope);
  switch (positive) {
    case 'BETWEEN':
      return parseBetween(parseLeft(), parseList(right, scope), holds);
    case 'IN':
      return parseIn(parseLeft(), parseList(right, scope), holds);
    case 'LIKE':
      return [parseLike(parseLeft(), right, scope, holds)];
    case 'IS':
      return parseIs(parseLeft(), right, holds);
    default: {
      if (!isComparison(positive)) return rejectOperator(positive);
      const [a, b] = parseSides(left, right, scope);
      return buildComparison(a, holds ? positive : NEGATED_OPERATOR[positive], b);
    }
  }
}

/** True for the `a = placeholder` that `rewriteForParser` makes of `a <=>`. */
const isNullSafeEqualStart = (node: AstNode): boolean =>
  operatorName(node) === '=' && isPlaceholder(node['right'], NULL_SAFE_EQUAL_PLACEHOLDER);

/** Parses the operand that a predicate tests. A name in double quotes is a column here. */
const parseSubject = (node: AstNode, scope: TableName): Operand =>
  isColumnRef(node)
    ? { term: { of: parseColumnRef(node, scope) }, isText: false }
    : parseOperand(node, scope);

/**
 * Parses both sides of a comparison. Text in double quotes is read as a column's name only if the
 * other side is a constant.
 */
function parseSides(left: AstNode, right: AstNode, scope: TableName): readonly [Operand, Operand] {
  const [a, b] = [parseOperand(left, scope), parseOperand(right, scope)];
  if (!isConstant(a.term) || !isConstant(b.term)) return [a, b];
  return isColumnRef(left) ? [parseSubject(left, scope), b] : [a, parseSubject(right, scope)];
}

function parseList(list: AstNode, scope: TableName): readonly Operand[] {
  const items = childNodes(list, 'value');
  if (items.length === 0) return rejectSql('IN needs a list of values in parentheses.');
  return items.map((item) => parseOperand(item, scope));
}

/** Returns the condition for a value used as a predicate, which is true if the value is not 0. */
const truthCondition = (operand: Operand, isTrue: boolean): readonly WhereCondition[] =>
  operand.isText
    ? rejectSql(`'${operand.term}' is not a condition in Redoscope: compare it with a column.`)
    : buildComparison(operand, isTrue ? '!=' : '=', ZERO_OPERAND);

function parseBetween(
  subject: Operand,
  [low, high]: readonly Operand[],
  holds: boolean,
): readonly WhereCondition[] {
  if (low === undefined || high === undefined)
    return rejectSql('BETWEEN needs two values: write BETWEEN low AND high.');
  // MySQL converts all three operands to one type.
  const isLiteral = ({ term }: Operand) => isConstant(term);
  if (
    [subject, low, high].some(({ isText }) => isText) &&
    [subject, low, high].some((each) => !each.isText && isLiteral(each))
  )
    return rejectUnsupported(
      'BETWEEN with both text and a number',
      'quote both bounds, or neither',
    );
  return holds
    ? [...buildComparison(subject, '>=', low), ...buildComparison(subject, '<=', high)]
    : buildDisjunction([buildComparison(subject, '<', low), buildComparison(subject, '>', high)]);
}

function parseIn(
  subject: Operand,
  list: readonly Operand[],
  holds: boolean,
): readonly WhereCondition[] {
  const comparisons = list.map((item) => buildComparison(subject, holds ? '=' : '!=', item));
  return holds ? buildDisjunction(comparisons) : comparisons.flat();
}

function parseLike(
  subject: Operand,
  right: AstNode,
  scope: TableName,
  holds: boolean,
): WhereCondition {
  const column = columnOf(subject);
  if (column === null)
    return rejectUnsupported('LIKE on anything but a column', 'put a column before LIKE');
  const { term: pattern, isText } = parseOperand(right, scope);
  if (typeof pattern !== 'string' || !isText)
    return rejectSql("In Redoscope, LIKE needs a quoted pattern, such as 'a%'.");
  const escapeChar = right['escape'];
  const value = isAstNode(escapeChar)
    ? toBackslashEscapes(pattern, parseLiteral(requireChild(escapeChar, 'value')))
    : pattern;
  return { column, is: holds ? 'like' : 'not-like', value };
}

/** Rewrites a LIKE pattern with a custom ESCAPE character to use backslash escapes. */
function toBackslashEscapes(pattern: string, escapeChar: unknown): string {
  if (typeof escapeChar !== 'string' || [...escapeChar].length > 1) {
    return rejectSql("ESCAPE needs one character in quotes, such as '|'.");
  }
  let text = '';
  let isEscaped = false;
  for (const character of pattern) {
    if (!isEscaped && character === escapeChar) isEscaped = true;
    else {
      text += isEscaped || character === '\\' ? `\\${character}` : character;
      isEscaped = false;
    }
  }
  return isEscaped ? `${text}\\${escapeChar}` : text;
}

function parseIs(subject: Operand, right: AstNode, holds: boolean): readonly WhereCondition[] {
  if (right['type'] === 'null' || (isColumnRef(right) && /^unknown$/i.test(`${right['column']}`)))
    return nullSafeEqual(subject, NULL_OPERAND, holds);
  if (right['type'] !== 'bool') {
    return rejectUnsupported('IS with a value', 'compare with =, or write IS NULL');
  }
  const truth = truthCondition(subject, (right['value'] === true) === holds);
  return holds ? truth : buildDisjunction([truth, nullSafeEqual(subject, NULL_OPERAND, true)]);
}

/** Returns the conditions for the operator `<=>`, which treats two NULLs as equal. */
function nullSafeEqual(left: Operand, right: Operand, holds: boolean): readonly WhereCondition[] {
  const [a, b] = [left.term, right.term];
  if (isConstant(a))
    return isConstant(b)
      ? constantCondition((a === b || compareConstants(left, '=', right)) === holds)
      : nullSafeEqual(right, left, holds);
  const column = columnOf(left);
  if (column === null || !isConstant(b))
    return [compareExpressions(left, holds ? '<=>' : 'not <=>', right)];
  if (b === null) return [{ column, is: holds ? 'null' : 'not-null' }];
  if (holds) return buildComparison(left, '=', right);
  return buildDisjunction([buildComparison(left, '!=', right), [{ column, is: 'null' }]]);
}

const rejectOperator = (operator: string): never =>
  rejectUnsupported(
    `The operator ${operator}`,
    OPERATOR_HINTS[operator] ?? 'use comparisons and arithmetic',
  );
