import type { ComparisonOperator, WhereCondition } from '../sim/database/statements/select.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import {
  type AstNode,
  childNodes,
  isAstNode,
  rejectSql,
  rejectUnsupported,
  requireChild,
  stringField,
} from './ast.ts';
import {
  describeNode,
  isColumnRef,
  isLiteral,
  parseColumnRef,
  parseLiteral,
} from './parse-primitives.ts';
import { NULL_SAFE_EQUAL_PLACEHOLDER } from './rewrite.ts';

/** Maps each comparison operator to its logical negation. */
const NEGATED_OPERATOR: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '!=',
  '!=': '=',
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
};

/** Maps each comparison operator to its equivalent when the operands are swapped. */
const SWAPPED_OPERATOR: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '=',
  '!=': '!=',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

const isComparison = (operator: string): operator is ComparisonOperator =>
  operator in NEGATED_OPERATOR;

const OPERATOR_HINTS: Readonly<Record<string, string>> = {
  '||': 'write OR',
  EXISTS: 'read one table at a time',
  XOR: 'rewrite it with AND, OR, and NOT',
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

const constantCondition = (isTrue: boolean): readonly WhereCondition[] =>
  isTrue ? [] : buildDisjunction([]);

export const operatorName = (node: AstNode): string =>
  ['binary_expr', 'unary_expr'].includes(String(node['type']))
    ? (stringField(node, 'operator')?.toUpperCase() ?? '')
    : '';

/**
 * Converts a single predicate to the conditions under which it is true or, if `isTrue` is false,
 * the conditions under which it is false.
 */
export function parsePredicate(
  node: AstNode,
  scope: TableName,
  isTrue: boolean,
): readonly WhereCondition[] {
  if (isColumnRef(node)) return truthinessCondition(parseColumnRef(node, scope), isTrue);
  if (isLiteral(node)) return parseConstantCondition(node, isTrue);
  const operator = operatorName(node);
  const positive = operator.replace(/^NOT | NOT$/, '');
  const holds = isTrue === (positive === operator);
  switch (positive) {
    case 'BETWEEN':
      return parseBetween(node, scope, holds);
    case 'IN':
      return parseIn(node, scope, holds);
    case 'LIKE':
      return [parseLike(node, scope, holds)];
    case 'IS':
      return parseIs(node, scope, holds);
    case NULL_SAFE_EQUAL_PLACEHOLDER:
      return parseNullSafeEqual(node, scope, holds);
    default:
      return parseComparison(node, scope, positive === '<>' ? '!=' : positive, holds);
  }
}

/**
 * Returns the condition for a bare column used as a predicate, which is true if the value is not 0.
 */
const truthinessCondition = (column: string, isTrue: boolean): readonly WhereCondition[] => [
  { column, is: isTrue ? '!=' : '=', value: 0 },
];

function parseConstantCondition(node: AstNode, isTrue: boolean): readonly WhereCondition[] {
  const value = parseLiteral(node);
  if (typeof value === 'string')
    return rejectSql(`'${value}' is not a condition: compare it with a column.`);
  return constantCondition(value !== null && (value !== 0) === isTrue);
}

function parseBetween(node: AstNode, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = parseColumnRef(requireChild(node, 'left'), scope);
  const [low, high] = childNodes(requireChild(node, 'right'), 'value');
  if (low === undefined || high === undefined)
    return rejectSql('BETWEEN needs two values: write BETWEEN low AND high.');
  const from = parseNonNullLiteral(low, column);
  const to = parseNonNullLiteral(high, column);
  if (!holds)
    return buildDisjunction([[{ column, is: '<', value: from }], [{ column, is: '>', value: to }]]);
  return [
    { column, is: '>=', value: from },
    { column, is: '<=', value: to },
  ];
}

function parseIn(node: AstNode, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = parseColumnRef(requireChild(node, 'left'), scope);
  const conditions = childNodes(requireChild(node, 'right'), 'value').map(
    (value): WhereCondition => ({
      column,
      is: holds ? '=' : '!=',
      value: parseNonNullLiteral(value, column),
    }),
  );
  return holds ? buildDisjunction(conditions.map((condition) => [condition])) : conditions;
}

function parseLike(node: AstNode, scope: TableName, holds: boolean): WhereCondition {
  const column = parseColumnRef(requireChild(node, 'left'), scope);
  const { escape: escapeChar, ...right } = requireChild(node, 'right');
  const pattern = parseNonNullLiteral(right, column);
  if (typeof pattern !== 'string') return rejectSql("LIKE needs a quoted pattern, such as 'a%'.");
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

function parseIs(node: AstNode, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = parseColumnRef(requireChild(node, 'left'), scope);
  const right = requireChild(node, 'right');
  if (right['type'] === 'null') return [{ column, is: holds ? 'null' : 'not-null' }];
  if (right['type'] !== 'bool') {
    return rejectUnsupported('IS with a value', 'compare with =, or write IS NULL');
  }
  const truth = truthinessCondition(column, (right['value'] === true) === holds);
  return holds ? truth : buildDisjunction([truth, [{ column, is: 'null' }]]);
}

/**
 * Returns the operands of a comparison with the column first, and whether they had to be swapped.
 */
function orderOperands(
  node: AstNode,
): readonly [column: AstNode, value: AstNode, isSwapped: boolean] {
  const left = requireChild(node, 'left');
  const right = requireChild(node, 'right');
  const isSwapped =
    isLiteral(left) && isColumnRef(right) && !(isColumnRef(left) && isLiteral(right));
  return isSwapped ? [right, left, true] : [left, right, false];
}

/** Parses the null-safe equality operator `<=>`, which treats two NULLs as equal. */
function parseNullSafeEqual(
  node: AstNode,
  scope: TableName,
  holds: boolean,
): readonly WhereCondition[] {
  const [side, other] = orderOperands(node);
  const column = parseColumnRef(side, scope);
  const value = parseLiteral(other);
  if (value === null) return [{ column, is: holds ? 'null' : 'not-null' }];
  if (holds) return [{ column, is: '=', value }];
  return buildDisjunction([[{ column, is: '!=', value }], [{ column, is: 'null' }]]);
}

function parseComparison(
  node: AstNode,
  scope: TableName,
  operator: string,
  holds: boolean,
): readonly WhereCondition[] {
  if (!isComparison(operator)) return rejectOperator(node, operator);
  const is = holds ? operator : NEGATED_OPERATOR[operator];
  const [side, other, isSwapped] = orderOperands(node);
  if (isLiteral(side) && !isColumnRef(side)) return compareConstants(side, other, is);
  const column = parseColumnRef(side, scope);
  return [
    {
      column,
      is: isSwapped ? SWAPPED_OPERATOR[is] : is,
      value: parseNonNullLiteral(other, column),
    },
  ];
}

/**
 * Evaluates a comparison of two literals, such as the `1 = 1` that generated SQL often uses as a
 * placeholder condition.
 */
function compareConstants(
  left: AstNode,
  right: AstNode,
  is: ComparisonOperator,
): readonly WhereCondition[] {
  const [a, b] = [parseLiteral(left), parseLiteral(right)];
  if (a === null || b === null) return constantCondition(false);
  if (a !== b && (typeof a === 'string' || typeof b === 'string')) {
    return rejectSql('One side of this comparison must be a column.');
  }
  const order = a < b ? '<' : a > b ? '>' : '=';
  return constantCondition(is === '!=' ? order !== '=' : is.includes(order));
}

function parseNonNullLiteral(node: AstNode, column: string): number | string {
  const value = parseLiteral(node);
  return (
    value ??
    rejectSql(
      `A comparison with NULL is never true: write ${column} IS NULL or ${column} IS NOT NULL.`,
    )
  );
}

function rejectOperator(node: AstNode, operator: string): never {
  const name = operator === '' ? describeNode(node) : operator;
  return rejectUnsupported(name, OPERATOR_HINTS[name] ?? 'write column = value, or a range');
}
