/**
 * The syntax tree of a SELECT from the `information_schema` tables. These tables are small and in
 * memory, so their queries can use general expressions, a join and scalar subqueries, which AWS's
 * monitoring queries and drivers rely on.
 */
import type { Value } from '../ids.ts';
import type { AggregateName, ComparisonOperator } from './select.ts';

export type SystemTableName =
  'replica_host_status' | 'innodb_trx' | 'innodb_metrics' | 'processlist';
export type TimeUnit = 'SECOND' | 'MINUTE' | 'HOUR' | 'DAY';
export type BinaryOperator = ComparisonOperator | '+' | '-' | '*' | '/' | 'LIKE';
export type FunctionName =
  | 'IF'
  | 'IFNULL'
  | 'COALESCE'
  | 'CONCAT'
  | 'ROUND'
  | 'NOW'
  | 'TIMEDIFF'
  | 'TIME_TO_SEC'
  | 'CONNECTION_ID';
/**
 * `CASE` takes pairs of a condition and a result, followed by the ELSE result. `CASE OF` takes the
 * value to compare first.
 */
export type OtherOperator =
  'AND' | 'OR' | 'NOT' | 'IS NULL' | 'IN' | 'BETWEEN' | 'CASE' | 'CASE OF';
export type OperationName = FunctionName | BinaryOperator | OtherOperator;

/** The maximum number of tables in one FROM clause. */
export const MAX_JOINED_TABLES = 2;

export const SECONDS_PER_TIME_UNIT: Readonly<Record<TimeUnit, number>> = {
  SECOND: 1,
  MINUTE: 60,
  HOUR: 3_600,
  DAY: 86_400,
};

/** The number of arguments that a function or an operator takes. */
export type Arity = readonly [min: number, max: number];

export const FUNCTION_ARITIES: Readonly<Record<FunctionName, Arity>> = {
  IF: [3, 3],
  IFNULL: [2, 2],
  COALESCE: [1, 32],
  CONCAT: [1, 32],
  ROUND: [1, 2],
  NOW: [0, 1],
  TIMEDIFF: [2, 2],
  TIME_TO_SEC: [1, 1],
  CONNECTION_ID: [0, 0],
};

/**
 * A system variable: `@@name` for the session's value, or `@@GLOBAL.name` for the value that new
 * sessions start with.
 */
export interface SystemVariable {
  readonly is: 'variable';
  readonly name: string;
  readonly global?: true;
}

export type SystemExpr =
  | Value
  | SystemVariable
  | { readonly is: 'column'; readonly name: string; readonly table?: string }
  | { readonly is: 'call'; readonly name: OperationName; readonly args: readonly SystemExpr[] }
  /** `DATE_ADD(a, INTERVAL b unit)` or `TIMESTAMPDIFF(unit, a, b)`. */
  | {
      readonly is: 'date-add' | 'date-diff';
      readonly unit: TimeUnit;
      readonly args: readonly [SystemExpr, SystemExpr];
    }
  | { readonly is: 'subquery'; readonly query: SystemQuery };

/** One item of the select list: `*`, or an expression that `of` may aggregate over all rows. */
export type SystemOutput =
  | { readonly all: true }
  | { readonly value: SystemExpr; readonly of?: AggregateName; readonly as?: string };

export interface SystemQuery {
  readonly from: readonly { readonly table: SystemTableName; readonly as?: string }[];
  readonly columns: readonly SystemOutput[];
  readonly where?: SystemExpr;
  /** As in MySQL, an integer refers to a position in the select list. */
  readonly order?: readonly { readonly by: SystemExpr; readonly descending: boolean }[];
  readonly distinct?: true;
  readonly limit?: number;
  readonly offset?: number;
}

/** Returns all expressions of a query and of its subqueries, including their operands. */
export function expressionsOf({
  columns,
  where = null,
  order = [],
}: SystemQuery): readonly SystemExpr[] {
  const outputs = columns.flatMap((each) => ('value' in each ? [each.value] : []));
  return [...outputs, where, ...order.map(({ by }) => by)].flatMap(withOperands);
}

function withOperands(expr: SystemExpr): readonly SystemExpr[] {
  if (typeof expr !== 'object' || expr === null) return [expr];
  if (expr.is === 'subquery') return [expr, ...expressionsOf(expr.query)];
  return 'args' in expr ? [expr, ...expr.args.flatMap(withOperands)] : [expr];
}

export const readsSystemTable = (query: SystemQuery, name: SystemTableName): boolean =>
  [
    query,
    ...expressionsOf(query).flatMap((expr) =>
      typeof expr === 'object' && expr?.is === 'subquery' ? [expr.query] : [],
    ),
  ].some(({ from }) => from.some(({ table }) => table === name));
