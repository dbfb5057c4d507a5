import { MAX_CONDITION_DEPTH, MAX_CONDITIONS } from '../scenario/statements/value-schema.ts';
import type { WhereCondition } from '../sim/database/statements/select.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { childIn, childrenIn, isNode, type Node, refuseSql } from './ast.ts';
import { anyOf, operatorOf, parsePredicate } from './read-condition.ts';
import { functionOf } from './read-value.ts';

/** A WHERE as a list of conditions that must all hold; none when there is no WHERE. */
export function readWhere(statement: Node, scope: TableName): readonly WhereCondition[] {
  const where = statement['where'];
  const conditions = isNode(where) ? readLogic(where, scope, true) : [];
  if (countOf(conditions) > MAX_CONDITIONS) {
    return refuseSql(`Too many conditions: the limit is ${MAX_CONDITIONS} per WHERE clause.`);
  }
  if (depthOf(conditions) <= MAX_CONDITION_DEPTH) return conditions;
  return refuseSql(`OR is nested too deeply: the limit is ${MAX_CONDITION_DEPTH} levels.`);
}

const countOf = (conditions: readonly WhereCondition[]): number =>
  conditions.reduce((sum, each) => sum + (each.is === 'any' ? countOf(each.of.flat()) : 1), 0);

const depthOf = (conditions: readonly WhereCondition[]): number =>
  Math.max(0, ...conditions.map((each) => (each.is === 'any' ? 1 + depthOf(each.of.flat()) : 0)));

/**
 * What has to hold so that a condition is true, or false. NOT is carried inwards to the comparisons, which
 * changes nothing where values are NULL: a comparison with NULL is neither true nor false.
 */
function readLogic(node: Node, scope: TableName, isTrue: boolean): readonly WhereCondition[] {
  const read = ({ node: each, isNot }: Operand): readonly WhereCondition[] =>
    isJoined(each) || negatedIn(each) !== null
      ? readLogic(each, scope, isNot !== isTrue)
      : parsePredicate(each, scope, isNot !== isTrue);
  const alternatives = alternativesIn(node);
  return isTrue
    ? anyOf(alternatives.map((operands) => operands.flatMap(read)))
    : alternatives.flatMap((operands) => anyOf(operands.map(read)));
}

/** What stands between ANDs and ORs, and whether a NOT stands before it. */
interface Operand {
  readonly node: Node;
  readonly isNot: boolean;
}

type Part = Operand | 'and' | 'or';

/**
 * The operands of a condition: those joined by AND together, apart where an OR stands between them. The
 * parser ranks both alike, so its tree is taken for no more than the order in which they are written.
 */
function alternativesIn(node: Node): readonly (readonly Operand[])[] {
  const alternatives: Operand[][] = [[]];
  for (const part of partsOf(node)) {
    if (part === 'or') alternatives.push([]);
    else if (part !== 'and') alternatives.at(-1)?.push(part);
  }
  return alternatives;
}

function partsOf(node: Node): readonly Part[] {
  if (isJoined(node)) {
    const [left, right] = [childIn(node, 'left'), childIn(node, 'right')].map(unlessInBrackets);
    return [...(left ?? []), operatorOf(node) === 'OR' ? 'or' : 'and', ...(right ?? [])];
  }
  const negated = negatedIn(node);
  if (negated === null) return [{ node, isNot: false }];
  const [first, ...rest] = unlessInBrackets(negated);
  return typeof first === 'object' ? [{ node: first.node, isNot: !first.isNot }, ...rest] : [];
}

const unlessInBrackets = (node: Node): readonly Part[] =>
  node['parentheses'] ? [{ node, isNot: false }] : partsOf(node);

const isJoined = (node: Node): boolean => ['AND', '&&', 'OR'].includes(operatorOf(node));

/** What NOT stands before; null when there is none. With a bracket after it the parser sees a function. */
function negatedIn(node: Node): Node | null {
  if (['NOT', '!'].includes(operatorOf(node))) return childIn(node, 'expr');
  if (functionOf(node) !== 'NOT') return null;
  const [negated, another] = childrenIn(childIn(node, 'args'), 'value');
  if (negated === undefined || another !== undefined) return refuseSql('NOT needs one condition.');
  return { ...negated, parentheses: true };
}
