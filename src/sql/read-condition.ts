import type { ComparisonOperator, WhereCondition } from '../sim/database/statements/select.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { childIn, childrenIn, isNode, type Node, refuseSql, textIn, unsupported } from './ast.ts';
import { isColumn, isLiteral, nodeTitle, readColumn, readValue } from './read-value.ts';
import { SAME_AS } from './rewrite.ts';

/** What is true when a comparison is false. */
const OPPOSITE: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '!=',
  '!=': '=',
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
};

/** The same comparison with its sides exchanged. */
const MIRRORED: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '=',
  '!=': '!=',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

const isComparison = (operator: string): operator is ComparisonOperator => operator in OPPOSITE;

const INSTEAD: Readonly<Record<string, string>> = {
  '||': 'write OR',
  EXISTS: 'read one table at a time',
  XOR: 'rewrite it with AND, OR, and NOT',
  REGEXP: 'use LIKE',
  RLIKE: 'use LIKE',
};

/** At least one of the alternatives holds. Where one has no conditions there is nothing to check. */
export function anyOf(
  alternatives: readonly (readonly WhereCondition[])[],
): readonly WhereCondition[] {
  const of = alternatives
    .flatMap((all) => (all.length === 1 && all[0]?.is === 'any' ? all[0].of : [all]))
    .filter((all) => !all.some((each) => each.is === 'any' && each.of.length === 0));
  if (of.some((all) => all.length === 0)) return [];
  const [only, another] = of;
  return only !== undefined && another === undefined ? only : [{ is: 'any', of }];
}

const always = (isSo: boolean): readonly WhereCondition[] => (isSo ? [] : anyOf([]));

export const operatorOf = (node: Node): string =>
  ['binary_expr', 'unary_expr'].includes(String(node['type']))
    ? (textIn(node, 'operator')?.toUpperCase() ?? '')
    : '';

/** What has to hold so that one comparison, or whatever stands in its place, is true, or false. */
export function parsePredicate(
  node: Node,
  scope: TableName,
  isTrue: boolean,
): readonly WhereCondition[] {
  if (isColumn(node)) return readTruth(readColumn(node, scope), isTrue);
  if (isLiteral(node)) return readConstant(node, isTrue);
  const operator = operatorOf(node);
  const positive = operator.replace(/^NOT | NOT$/, '');
  const holds = isTrue === (positive === operator);
  switch (positive) {
    case 'BETWEEN':
      return readBetween(node, scope, holds);
    case 'IN':
      return readIn(node, scope, holds);
    case 'LIKE':
      return [readLike(node, scope, holds)];
    case 'IS':
      return readIs(node, scope, holds);
    case SAME_AS:
      return readSame(node, scope, holds);
    default:
      return readComparison(node, scope, positive === '<>' ? '!=' : positive, holds);
  }
}

/** A number alone is true unless it is 0. */
const readTruth = (column: string, isTrue: boolean): readonly WhereCondition[] => [
  { column, is: isTrue ? '!=' : '=', value: 0 },
];

function readConstant(node: Node, isTrue: boolean): readonly WhereCondition[] {
  const value = readValue(node);
  if (typeof value === 'string')
    return refuseSql(`'${value}' is not a condition: compare it with a column.`);
  return always(value !== null && (value !== 0) === isTrue);
}

function readBetween(node: Node, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = readColumn(childIn(node, 'left'), scope);
  const [low, high] = childrenIn(childIn(node, 'right'), 'value');
  if (low === undefined || high === undefined)
    return refuseSql('BETWEEN needs two values: write BETWEEN low AND high.');
  const from = comparable(low, column);
  const to = comparable(high, column);
  if (!holds) return anyOf([[{ column, is: '<', value: from }], [{ column, is: '>', value: to }]]);
  return [
    { column, is: '>=', value: from },
    { column, is: '<=', value: to },
  ];
}

function readIn(node: Node, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = readColumn(childIn(node, 'left'), scope);
  const conditions = childrenIn(childIn(node, 'right'), 'value').map(
    (value): WhereCondition => ({
      column,
      is: holds ? '=' : '!=',
      value: comparable(value, column),
    }),
  );
  return holds ? anyOf(conditions.map((condition) => [condition])) : conditions;
}

function readLike(node: Node, scope: TableName, holds: boolean): WhereCondition {
  const column = readColumn(childIn(node, 'left'), scope);
  const { escape: escapeChar, ...right } = childIn(node, 'right');
  const pattern = comparable(right, column);
  if (typeof pattern !== 'string') return refuseSql("LIKE needs a quoted pattern, such as 'a%'.");
  const value = isNode(escapeChar)
    ? withBackslashes(pattern, readValue(childIn(escapeChar, 'value')))
    : pattern;
  return { column, is: holds ? 'like' : 'not-like', value };
}

/** The pattern with a backslash wherever another character was chosen in its place. */
function withBackslashes(pattern: string, escapeChar: unknown): string {
  if (typeof escapeChar !== 'string' || [...escapeChar].length > 1) {
    return refuseSql("ESCAPE needs one character in quotes, such as '|'.");
  }
  let text = '';
  let isNext = false;
  for (const character of pattern) {
    if (!isNext && character === escapeChar) isNext = true;
    else {
      text += isNext || character === '\\' ? `\\${character}` : character;
      isNext = false;
    }
  }
  return isNext ? `${text}\\${escapeChar}` : text;
}

function readIs(node: Node, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const column = readColumn(childIn(node, 'left'), scope);
  const right = childIn(node, 'right');
  if (right['type'] === 'null') return [{ column, is: holds ? 'null' : 'not-null' }];
  if (right['type'] !== 'bool') {
    return unsupported('IS with a value', 'compare with =, or write IS NULL');
  }
  const truth = readTruth(column, (right['value'] === true) === holds);
  return holds ? truth : anyOf([truth, [{ column, is: 'null' }]]);
}

/** The sides of a comparison: that of the column first, and whether they were exchanged for it. */
function sidesOf(node: Node): readonly [column: Node, value: Node, isMirrored: boolean] {
  const left = childIn(node, 'left');
  const right = childIn(node, 'right');
  const isMirrored = isLiteral(left) && isColumn(right) && !(isColumn(left) && isLiteral(right));
  return isMirrored ? [right, left, true] : [left, right, false];
}

/** `<=>`, which also holds between NULL and NULL. */
function readSame(node: Node, scope: TableName, holds: boolean): readonly WhereCondition[] {
  const [side, other] = sidesOf(node);
  const column = readColumn(side, scope);
  const value = readValue(other);
  if (value === null) return [{ column, is: holds ? 'null' : 'not-null' }];
  if (holds) return [{ column, is: '=', value }];
  return anyOf([[{ column, is: '!=', value }], [{ column, is: 'null' }]]);
}

function readComparison(
  node: Node,
  scope: TableName,
  operator: string,
  holds: boolean,
): readonly WhereCondition[] {
  if (!isComparison(operator)) return refused(node, operator);
  const is = holds ? operator : OPPOSITE[operator];
  const [side, other, isMirrored] = sidesOf(node);
  if (isLiteral(side) && !isColumn(side)) return readConstants(side, other, is);
  const column = readColumn(side, scope);
  return [{ column, is: isMirrored ? MIRRORED[is] : is, value: comparable(other, column) }];
}

/** `1 = 1`, which programs put where a condition may follow. */
function readConstants(left: Node, right: Node, is: ComparisonOperator): readonly WhereCondition[] {
  const [a, b] = [readValue(left), readValue(right)];
  if (a === null || b === null) return always(false);
  if (a !== b && (typeof a === 'string' || typeof b === 'string')) {
    return refuseSql('One side of this comparison must be a column.');
  }
  const order = a < b ? '<' : a > b ? '>' : '=';
  return always(is === '!=' ? order !== '=' : is.includes(order));
}

function comparable(node: Node, column: string): number | string {
  const value = readValue(node);
  return (
    value ??
    refuseSql(
      `A comparison with NULL is never true: write ${column} IS NULL or ${column} IS NOT NULL.`,
    )
  );
}

function refused(node: Node, operator: string): never {
  const name = operator === '' ? nodeTitle(node) : operator;
  return unsupported(name, INSTEAD[name] ?? 'write column = value, or a range');
}
