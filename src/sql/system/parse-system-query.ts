/** Parses a SELECT from the `information_schema` tables, with general expressions. */

import * as v from 'valibot';
import {
  acceptsArgumentCount,
  BINARY_OPERATORS,
  MAX_SYSTEM_EXPRESSION_DEPTH,
  SYSTEM_TABLE_NAMES,
  systemQuerySchema,
} from '../../scenario/statements/system-query-schema.ts';
import { MAX_COLUMNS } from '../../scenario/statements/value-schema.ts';
import { rejectSql, rejectUnsupported } from '../../sim/database/refusal.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import {
  FUNCTION_ARITIES,
  type FunctionName,
  MAX_JOINED_TABLES,
  type OperationName,
  SECONDS_PER_TIME_UNIT,
  type SystemExpr,
  type SystemOutput,
  type SystemQuery,
  type SystemTableName,
  type TimeUnit,
} from '../../sim/database/statements/system-query.ts';
import { formatList } from '../../text/format.ts';
import {
  type AstNode,
  callArguments,
  calledFunctionName,
  childNodes,
  isAstNode,
  operatorName,
  requireChild,
  stringField,
} from '../ast.ts';
import { aggregateArgument, countsEveryRow } from '../expressions/aggregate-argument.ts';
import { parseLimit } from '../parse-order-limit.ts';
import {
  columnNameOf,
  describeNode,
  isLiteral,
  parseIdentifier,
  parseLiteral,
  tableQualifierOf,
} from '../parse-primitives.ts';
import { parseSystemVariable } from '../parse-select-values.ts';
import { isLogicalExpr, splitAtOr } from '../parse-where.ts';
import { NOW_FUNCTIONS } from '../text/clock-functions.ts';

const AGGREGATES = ['count', 'min', 'max', 'sum', 'avg'] as const;
const TIME_UNITS = Object.keys(SECONDS_PER_TIME_UNIT) as TimeUnit[];
const FUNCTION_NAMES = Object.keys(FUNCTION_ARITIES) as FunctionName[];
const EXPRESSION_HINT = `a query of information_schema can use CASE, ${formatList([...FUNCTION_NAMES, 'TIMESTAMPDIFF', 'DATE_ADD', 'DATE_SUB'], 'conjunction')}`;

export function parseSystemQuery(node: AstNode): Statement {
  const query = parseQuery(node);
  if (v.is(systemQuerySchema, query)) return { kind: 'system', does: 'query', query };
  return rejectSql(
    `This query is too complex: the limits are ${MAX_COLUMNS} columns and ${MAX_SYSTEM_EXPRESSION_DEPTH} levels of nesting.`,
  );
}

function parseQuery(node: AstNode): SystemQuery {
  const sources = childNodes(node, 'from').filter((source) => source['type'] !== 'dual');
  if (sources.length > MAX_JOINED_TABLES)
    return rejectSql(`Too many tables: a query can join at most ${MAX_JOINED_TABLES}.`);
  const from = sources.map(parseSource);
  const conditions = [...sources.map((source) => source['on']), node['where']].filter(isAstNode);
  const order = childNodes(node, 'orderby').map((part) => {
    return { by: parseExpr(requireChild(part, 'expr')), descending: part['type'] === 'DESC' };
  });
  const { limit, offset } = parseLimit(node);
  return {
    from,
    columns: childNodes(node, 'columns').map((part) => parseOutput(part, from.length)),
    ...(conditions.length > 0 && { where: combine('AND', conditions.map(parseExpr)) }),
    ...(order.length > 0 && { order }),
    ...(Boolean(node['distinct']) && { distinct: true }),
    ...(limit !== null && { limit }),
    ...(offset !== undefined && { offset }),
  };
}

/** Returns the simulated `information_schema` table that a FROM item names, if any. */
export const systemTableOf = (source: AstNode): SystemTableName | undefined =>
  SYSTEM_TABLE_NAMES.find(
    (name) => `information_schema.${name}` === qualifiedName(source).toLowerCase(),
  );

const qualifiedName = (source: AstNode): string =>
  [stringField(source, 'db'), stringField(source, 'table')].filter(Boolean).join('.');

function parseSource(source: AstNode): SystemQuery['from'][number] {
  if (isAstNode(source['expr']))
    return rejectUnsupported('A subquery in FROM', 'select from the table itself');
  if (source['using']) return rejectUnsupported('USING', 'join the tables with ON');
  const join = stringField(source, 'join') ?? 'INNER JOIN';
  if (join !== 'INNER JOIN') return rejectUnsupported(join, 'use a plain JOIN');
  const table =
    systemTableOf(source) ??
    rejectUnsupported(
      qualifiedName(source),
      `use SHOW TABLES, DESCRIBE, SHOW VARIABLES, or the information_schema tables ${formatList(SYSTEM_TABLE_NAMES, 'conjunction')}`,
    );
  return { table, ...parseAlias(source, 'table') };
}

const parseAlias = (node: AstNode, objectType: string) =>
  node['as'] ? { as: parseIdentifier(node['as'], objectType) } : {};

function parseOutput(part: AstNode, tableCount: number): SystemOutput {
  const node = requireChild(part, 'expr');
  if (node['type'] === 'column_ref' && node['column'] === '*')
    return tableQualifierOf(node) !== null && tableCount > 1
      ? rejectUnsupported(`${tableQualifierOf(node)}.* in a join`, 'list the columns, or use *')
      : { all: true };
  const alias = parseAlias(part, 'column');
  const of = AGGREGATES.find((name) => name.toUpperCase() === calledFunctionName(node));
  if (of === undefined) return { value: parseExpr(node), ...alias };
  const { argument, isDistinct } = aggregateArgument(node);
  if (isDistinct)
    return rejectUnsupported('DISTINCT in an aggregate of this query', 'use SELECT DISTINCT');
  // COUNT(*) is equivalent to COUNT(1).
  return {
    value: argument['type'] === 'star' && countsEveryRow(argument) ? 1 : parseExpr(argument),
    of,
    ...alias,
  };
}

function call(name: OperationName, args: readonly SystemExpr[]): SystemExpr {
  if (acceptsArgumentCount(name, args.length)) return { is: 'call', name, args };
  return rejectSql(`${name} has the wrong number of arguments.`);
}

const combine = (name: 'AND' | 'OR', operands: readonly SystemExpr[]): SystemExpr =>
  operands.length === 1 ? (operands[0] ?? null) : call(name, operands);

const negateIf = (isNegated: boolean, expr: SystemExpr): SystemExpr =>
  isNegated ? call('NOT', [expr]) : expr;

function parseExpr(node: AstNode): SystemExpr {
  if (isLiteral(node)) return parseLiteral(node);
  if (isLogicalExpr(node)) return parseLogicalExpr(node);
  if (isAstNode(node['ast'])) return { is: 'subquery', query: parseQuery(node['ast']) };
  if (node['type'] === 'var' && node['prefix'] === '@@') return parseSystemVariable(node).value;
  switch (node['type']) {
    case 'column_ref':
      return parseColumn(node);
    case 'binary_expr':
      return parseBinaryExpr(node);
    case 'case':
      return parseCase(node);
    case 'function':
      return parseFunction(node);
    case 'aggr_func':
      return rejectUnsupported(`${describeNode(node)} inside an expression`, 'select it by itself');
    default:
      return operatorName(node) === '-'
        ? negative(parseExpr(requireChild(node, 'expr')))
        : rejectUnsupported(describeNode(node), EXPRESSION_HINT);
  }
}

const negative = (expr: SystemExpr): SystemExpr =>
  typeof expr === 'number' ? 0 - expr : call('-', [0, expr]);

const parseLogicalExpr = (node: AstNode): SystemExpr =>
  combine(
    'OR',
    splitAtOr(node).map((operands) =>
      combine(
        'AND',
        operands.map((operand) => negateIf(operand.isNegated, parseExpr(operand.node))),
      ),
    ),
  );

function parseColumn(node: AstNode): SystemExpr {
  const table = tableQualifierOf(node);
  return {
    is: 'column',
    name: columnNameOf(node),
    ...(table !== null && { table: parseIdentifier(table, 'table') }),
  };
}

function parseBinaryExpr(node: AstNode): SystemExpr {
  const operator = operatorName(node).replace('<>', '!=');
  const positive = operator.replace(/^NOT | NOT$/, '');
  const isNegated = positive !== operator;
  const [left, right] = [parseExpr(requireChild(node, 'left')), requireChild(node, 'right')];
  if (right['type'] === 'interval' && (operator === '+' || operator === '-'))
    return parseDateAdd(left, right, operator === '-');
  if (positive === 'IS' && right['type'] === 'null')
    return negateIf(isNegated, call('IS NULL', [left]));
  if (positive === 'IN' || positive === 'BETWEEN') {
    const list = childNodes(right, 'value');
    if (positive === 'IN' && list.some((each) => 'ast' in each))
      return rejectUnsupported('IN with a subquery', 'join the two tables');
    return negateIf(isNegated, call(positive, [left, ...list.map(parseExpr)]));
  }
  const name = BINARY_OPERATORS.find((each) => each === positive);
  if (name === undefined) return rejectUnsupported(`This use of ${operator}`, EXPRESSION_HINT);
  return negateIf(isNegated, call(name, [left, parseExpr(right)]));
}

function parseCase(node: AstNode): SystemExpr {
  const branches = childNodes(node, 'args');
  const parts = branches.flatMap((branch) =>
    [branch['cond'], branch['result']].filter(isAstNode).map(parseExpr),
  );
  const args = branches.at(-1)?.['type'] === 'else' ? parts : [...parts, null];
  return isAstNode(node['expr'])
    ? call('CASE OF', [parseExpr(node['expr']), ...args])
    : call('CASE', args);
}

function parseFunction(node: AstNode): SystemExpr {
  const called = calledFunctionName(node) ?? '';
  const name = NOW_FUNCTIONS.includes(called) ? 'NOW' : called;
  const args = callArguments(node);
  const [first, second, third] = args;
  if (name === 'TIMESTAMPDIFF' && first && second && third && args.length === 3) {
    const unit = parseTimeUnit(first[first['type'] === 'column_ref' ? 'column' : 'value']);
    return { is: 'date-diff', unit, args: [parseExpr(second), parseExpr(third)] };
  }
  if (
    (name === 'DATE_ADD' || name === 'DATE_SUB') &&
    first &&
    second?.['type'] === 'interval' &&
    !third
  )
    return parseDateAdd(parseExpr(first), second, name === 'DATE_SUB');
  if (name === 'VERSION' && !first) return { is: 'variable', name: 'version' };
  const known = FUNCTION_NAMES.find((each) => each === name);
  return known === undefined
    ? rejectUnsupported(describeNode(node), EXPRESSION_HINT)
    : call(known, args.map(parseExpr));
}

function parseDateAdd(date: SystemExpr, interval: AstNode, subtracts: boolean): SystemExpr {
  const amount = parseExpr(requireChild(interval, 'expr'));
  const unit = parseTimeUnit(interval['unit']);
  return { is: 'date-add', unit, args: [date, subtracts ? negative(amount) : amount] };
}

function parseTimeUnit(text: unknown): TimeUnit {
  const name = String(text).toUpperCase();
  return (
    TIME_UNITS.find((unit) => unit === name) ??
    rejectUnsupported(`The unit ${name}`, `use ${formatList(TIME_UNITS, 'disjunction')}`)
  );
}
