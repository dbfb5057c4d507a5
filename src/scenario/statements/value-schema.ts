import * as v from 'valibot';
import type { ArithmeticExpr } from '../../sim/database/statements/select.ts';

/**
 * This limit and those below are generous for normal statements, but bound the size of malicious
 * ones.
 */
export const MAX_ROWS = 200;
export const MAX_COLUMNS = 32;
export const MAX_CONDITIONS = 200;
/** The maximum nesting depth of parentheses in a WHERE clause. */
export const MAX_CONDITION_DEPTH = 5;
export const MAX_EXPRESSION_DEPTH = 24;
export const MAX_LOCK_WAIT_S = 1_073_741_824;
export const MAX_IDENTIFIER_LENGTH = 64;
export const MAX_STRING_LENGTH = 2_000;

export const boundedArray = <S extends v.GenericSchema>(item: S, maxLength: number) =>
  v.pipe(v.array(item), v.maxLength(maxLength));
export const objectOfKind = <const K extends string, const E extends v.ObjectEntries>(
  kind: K,
  entries: E,
) => v.strictObject({ kind: v.literal(kind), ...entries });
export const optionalTrue = v.exactOptional(v.literal(true));

/** The name of a database, table or column. */
export const identifierSchema = v.pipe(
  v.string(),
  v.minLength(1),
  v.maxLength(MAX_IDENTIFIER_LENGTH),
);
export const stringSchema = v.pipe(v.string(), v.maxLength(MAX_STRING_LENGTH));
export const integerSchema = v.pipe(v.number(), v.safeInteger());
export const nonNegativeInteger = v.pipe(integerSchema, v.minValue(0));
export const integerBetween = (min: number, max: number) =>
  v.pipe(integerSchema, v.minValue(min), v.maxValue(max));
export const literalSchema = v.union([integerSchema, stringSchema, v.null()]);
export const identifierListSchema = v.pipe(v.array(identifierSchema), v.maxLength(MAX_COLUMNS));
export const tableNameSchema = v.strictObject({
  database: v.nullable(identifierSchema),
  table: identifierSchema,
});

/** A DOUBLE halfway between two integers, which rounds differently from the same decimal. */
export const halfSchema = v.pipe(
  v.number(),
  v.check((value) => Math.abs(value % 1) === 0.5),
);

/**
 * A value supplied for a column: a literal, or a placeholder such as DEFAULT or NOW() that is
 * resolved at execution time.
 */
export const inputValueSchema = v.union([
  literalSchema,
  halfSchema,
  v.strictObject({ is: v.picklist(['default', 'now', 'today', 'last-id']) }),
]);
export const inputRowSchema = v.pipe(v.array(inputValueSchema), v.maxLength(MAX_COLUMNS));
/** A decimal number, stored as a string to keep it exact. Numeric literals are always integers. */
export const decimalStringSchema = v.pipe(v.string(), v.maxLength(40), v.regex(/^-?\d+\.\d+$/));

export const rowSchema = v.pipe(v.array(literalSchema), v.maxLength(MAX_COLUMNS));

export const ARITHMETIC_OPERATORS = ['+', '-', '*', '/', '%', 'DIV'] as const;

const operands = [
  literalSchema,
  v.strictObject({ of: identifierSchema }),
  v.strictObject({ inserted: identifierSchema }),
];

function expressionSchema(depth: number): v.GenericSchema<unknown, ArithmeticExpr> {
  if (depth === 0) return v.union(operands);
  const operand = expressionSchema(depth - 1);
  const op = v.picklist(ARITHMETIC_OPERATORS);
  return v.union([...operands, v.strictObject({ op, left: operand, right: operand })]);
}

export const arithmeticSchema = expressionSchema(MAX_EXPRESSION_DEPTH);
