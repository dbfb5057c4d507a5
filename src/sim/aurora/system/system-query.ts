/**
 * Executes a query of the `information_schema` tables. Each expression is first compiled to a
 * function of a row, so that an unknown name is reported even if the tables are empty.
 */

import type { Value } from '../../database/ids.ts';
import { distinctBy } from '../../database/reads/order.ts';
import { rejectionOf, rejectSql } from '../../database/refusal.ts';
import { printOutput } from '../../database/statements/print-system-query.ts';
import type { AggregateName } from '../../database/statements/select.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type {
  SystemExpr,
  SystemQuery,
  SystemTableName,
  SystemVariable,
} from '../../database/statements/system-query.ts';
import { isSameName } from '../../database/statements/table.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import {
  compare,
  dateAdd,
  isTrue,
  OPERATIONS,
  type OperationContext,
  round,
  timestampDiff,
  toNumber,
} from './operations.ts';

type Row = readonly Value[];
type Evaluator = (row: Row) => Value;

export interface SystemTable {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

export interface SystemQueryContext extends OperationContext {
  table(name: SystemTableName): SystemTable;
  variable(variable: SystemVariable): Result<Value>;
}

/** The columns of the joined tables, each with the name or alias of its table. */
type Scope = readonly { readonly table: string; readonly name: string }[];

interface Output {
  readonly title: string;
  readonly evaluate: Evaluator;
  readonly of?: AggregateName | undefined;
}

export function executeSystemQuery(
  query: SystemQuery,
  context: SystemQueryContext,
): Result<QueryResult> {
  try {
    return ok({ kind: 'rows', ...runQuery(query, context) });
  } catch (error) {
    return err(rejectionOf(error));
  }
}

function runQuery(query: SystemQuery, context: SystemQueryContext): SystemTable {
  const { where = 1, order = [], distinct, limit = Number.POSITIVE_INFINITY, offset = 0 } = query;
  const { scope, rows: joined } = joinTables(query, context);
  const outputs = compileOutputs(query, scope, context);
  const condition = compile(where, scope, context);
  const keys = order.map(({ by, descending }) => ({
    evaluate: findOrderedOutput(by, outputs)?.evaluate ?? compile(by, scope, context),
    direction: descending ? -1 : 1,
  }));
  const found = joined
    .filter((row) => isTrue(condition(row)))
    .toSorted((a, b) =>
      keys.reduce(
        (order, key) => order || key.direction * compare(key.evaluate(a), key.evaluate(b)),
        0,
      ),
    );
  const rows = outputs.some(({ of }) => of)
    ? [outputs.map((output) => aggregate(output, found))]
    : found.map((row) => outputs.map(({ evaluate }) => evaluate(row)));
  return {
    columns: outputs.map(({ title }) => title),
    rows: (distinct ? distinctBy(rows, (row) => row) : rows).slice(offset, offset + limit),
  };
}

function joinTables({ from }: SystemQuery, context: SystemQueryContext) {
  let scope: Scope = [];
  let rows: readonly Row[] = [[]];
  for (const { table, as = table } of from) {
    const next = context.table(table);
    scope = [...scope, ...next.columns.map((name) => ({ table: as, name }))];
    rows = rows.flatMap((left) => next.rows.map((right) => [...left, ...right]));
  }
  return { scope, rows };
}

const columnAt =
  (index: number): Evaluator =>
  (row) =>
    row[index] ?? null;

const columnNameOf = (expr: SystemExpr): string | undefined =>
  typeof expr === 'object' && expr?.is === 'column' ? expr.name : undefined;

const compileOutputs = (
  { columns }: SystemQuery,
  scope: Scope,
  context: SystemQueryContext,
): readonly Output[] =>
  columns.flatMap((output): readonly Output[] => {
    if ('all' in output) {
      if (scope.length === 0) rejectSql('* needs a table: add a FROM clause.');
      return scope.map(({ name }, index) => ({ title: name, evaluate: columnAt(index) }));
    }
    const { value, of, as } = output;
    const title = as ?? (of ? undefined : columnNameOf(value)) ?? printOutput(output);
    return [{ title, of, evaluate: compile(value, scope, context) }];
  });

/** Returns the output that an ORDER BY item refers to by position or by title, if any. */
function findOrderedOutput(by: SystemExpr, outputs: readonly Output[]): Output | undefined {
  if (typeof by === 'number' && outputs[by - 1] === undefined)
    rejectSql(`ORDER BY ${by} does not refer to a column in the SELECT list.`);
  if (typeof by === 'number') return outputs[by - 1];
  if (typeof by !== 'object' || by?.is !== 'column' || by.table !== undefined) return undefined;
  return outputs.find(({ title }) => isSameName(title, by.name));
}

function aggregate({ title, of, evaluate }: Output, rows: readonly Row[]): Value {
  const values = rows.map(evaluate).filter((value) => value !== null);
  const sum = values.reduce<number>((total, value) => total + toNumber(value), 0);
  switch (of) {
    case undefined:
      return rejectSql(
        `Cannot select ${title} together with an aggregate: select one or the other.`,
      );
    case 'count':
      return values.length;
    case 'min':
    case 'max':
      return values.toSorted(compare).at(of === 'min' ? 0 : -1) ?? null;
    default:
      return values.length === 0 ? null : round(of === 'sum' ? sum : sum / values.length);
  }
}

function compile(expr: SystemExpr, scope: Scope, context: SystemQueryContext): Evaluator {
  if (typeof expr !== 'object' || expr === null) return () => expr;
  switch (expr.is) {
    case 'column':
      return columnAt(findColumn(expr, scope));
    case 'variable': {
      const value = context.variable(expr);
      if (!value.ok) rejectSql(value.problem);
      return () => value.value;
    }
    case 'subquery': {
      const { columns, rows } = runQuery(expr.query, context);
      if (columns.length > 1 || rows.length > 1)
        rejectSql('A subquery must return one column and at most one row.');
      return () => rows[0]?.[0] ?? null;
    }
    case 'call': {
      const args = expr.args.map((each) => compile(each, scope, context));
      return (row) =>
        OPERATIONS[expr.name](
          args.map((each) => each(row)),
          context,
        );
    }
    default: {
      const [a, b] = [compile(expr.args[0], scope, context), compile(expr.args[1], scope, context)];
      const apply = expr.is === 'date-add' ? dateAdd : timestampDiff;
      return (row) => apply(expr.unit, a(row), b(row));
    }
  }
}

function findColumn(
  { name, table }: Extract<SystemExpr, { readonly is: 'column' }>,
  scope: Scope,
): number {
  const [match, another] = scope.filter(
    (each) => isSameName(each.name, name) && isSameName(each.table, table ?? each.table),
  );
  if (another) rejectSql(`Column ${name} is ambiguous: prefix it with its table.`);
  if (match) return scope.indexOf(match);
  if (scope.length === 0) rejectSql('A column needs a table: add a FROM clause.');
  const available = scope.map((each) => each.name).join(', ');
  return rejectSql(
    `Column ${table ? `${table}.` : ''}${name} is not simulated here. Available columns: ${available}.`,
  );
}
