import * as v from 'valibot';
import {
  type Arity,
  type BinaryOperator,
  FUNCTION_ARITIES,
  MAX_JOINED_TABLES,
  type OperationName,
  type OtherOperator,
  SECONDS_PER_TIME_UNIT,
  type SystemExpr,
  type SystemQuery,
  type SystemTableName,
  type TimeUnit,
} from '../../sim/database/statements/system-query.ts';
import { COMPARISONS } from './select-schema.ts';
import {
  boundedArray,
  identifierSchema,
  literalSchema,
  MAX_COLUMNS,
  nonNegativeInteger,
  optionalTrue,
} from './value-schema.ts';

export const SYSTEM_TABLE_NAMES: readonly SystemTableName[] = [
  'replica_host_status',
  'innodb_trx',
  'innodb_metrics',
  'processlist',
];

export const BINARY_OPERATORS: readonly BinaryOperator[] = [
  ...COMPARISONS,
  '+',
  '-',
  '*',
  '/',
  'LIKE',
];

const OPERATOR_ARITIES: Readonly<Record<OtherOperator, Arity>> = {
  AND: [2, 200],
  OR: [2, 200],
  NOT: [1, 1],
  'IS NULL': [1, 1],
  IN: [2, 200],
  BETWEEN: [3, 3],
  CASE: [3, 199],
  'CASE OF': [4, 200],
};

/** The maximum nesting depth of the expressions and subqueries in a query of system tables. */
export const MAX_SYSTEM_EXPRESSION_DEPTH = 12;

const ARITIES: Readonly<Record<string, Arity>> = {
  ...FUNCTION_ARITIES,
  ...OPERATOR_ARITIES,
  ...Object.fromEntries(BINARY_OPERATORS.map((name) => [name, [2, 2]])),
};

export function acceptsArgumentCount(name: OperationName, count: number): boolean {
  const [min = 0, max = 0] = ARITIES[name] ?? [];
  const hasWholeBranches = !name.startsWith('CASE') || (count - min) % 2 === 0;
  return count >= min && count <= max && hasWholeBranches;
}

const alias = v.exactOptional(identifierSchema);
const rowCount = v.exactOptional(nonNegativeInteger);

export const systemVariableSchema = v.strictObject({
  is: v.literal('variable'),
  name: identifierSchema,
  global: optionalTrue,
});
const column = v.strictObject({ is: v.literal('column'), name: identifierSchema, table: alias });

const systemTable = v.strictObject({ table: v.picklist(SYSTEM_TABLE_NAMES), as: alias });

type ExprSchema = v.GenericSchema<unknown, SystemExpr>;

const querySchema = (expr: ExprSchema): v.GenericSchema<unknown, SystemQuery> =>
  v.strictObject({
    from: boundedArray(systemTable, MAX_JOINED_TABLES),
    columns: v.pipe(
      v.array(
        v.union([
          v.strictObject({ all: v.literal(true) }),
          v.strictObject({
            value: expr,
            of: v.exactOptional(v.picklist(['count', 'min', 'max', 'sum', 'avg'])),
            as: alias,
          }),
        ]),
      ),
      v.minLength(1),
      v.maxLength(MAX_COLUMNS),
    ),
    where: v.exactOptional(expr),
    order: v.exactOptional(
      boundedArray(v.strictObject({ by: expr, descending: v.boolean() }), MAX_COLUMNS),
    ),
    distinct: optionalTrue,
    limit: rowCount,
    offset: rowCount,
  });

/** Returns the schema of an expression nested up to `depth` levels, which bounds recursion. */
function exprSchema(depth: number): ExprSchema {
  if (depth === 0) return v.union([literalSchema, systemVariableSchema, column]);
  const operand = exprSchema(depth - 1);
  const compound = v.variant('is', [
    systemVariableSchema,
    column,
    v.strictObject({
      is: v.literal('call'),
      name: v.picklist(Object.keys(ARITIES) as OperationName[]),
      args: v.array(operand),
    }),
    v.strictObject({
      is: v.picklist(['date-add', 'date-diff']),
      unit: v.picklist(Object.keys(SECONDS_PER_TIME_UNIT) as TimeUnit[]),
      args: v.strictTuple([operand, operand]),
    }),
    v.strictObject({ is: v.literal('subquery'), query: querySchema(operand) }),
  ]);
  return v.union([
    literalSchema,
    v.pipe(
      compound,
      v.check(
        (each) => each.is !== 'call' || acceptsArgumentCount(each.name, each.args.length),
        'the number of arguments that the function takes',
      ),
    ),
  ]);
}

export const systemQuerySchema = querySchema(exprSchema(MAX_SYSTEM_EXPRESSION_DEPTH));
