import * as v from 'valibot';

/** Bounds that no honest statement reaches and no hostile one passes. */
export const MAX_ROWS = 200;
export const MAX_COLUMNS = 32;
export const MAX_CONDITIONS = 200;
/** So many brackets inside one another, in a WHERE. */
export const MAX_CONDITION_DEPTH = 5;
/** So many steps of arithmetic inside one another. */
export const MAX_EXPRESSION_DEPTH = 24;
export const MAX_LOCK_WAIT_S = 1_073_741_824;
const MAX_IDENTIFIER_LENGTH = 64;
const MAX_STRING_LENGTH = 2_000;

/** What a database, table or column is called. */
export const identifierSchema = v.pipe(
  v.string(),
  v.minLength(1),
  v.maxLength(MAX_IDENTIFIER_LENGTH),
);
export const stringSchema = v.pipe(v.string(), v.maxLength(MAX_STRING_LENGTH));
export const integerSchema = v.pipe(v.number(), v.safeInteger());
export const literalSchema = v.union([integerSchema, stringSchema, v.null()]);
export const identifierListSchema = v.pipe(v.array(identifierSchema), v.maxLength(MAX_COLUMNS));
export const tableNameSchema = v.strictObject({
  database: v.nullable(identifierSchema),
  table: identifierSchema,
});

/** What a statement gives for a column: a value, or one that is known only when it runs. */
export const inputValueSchema = v.union([
  literalSchema,
  v.strictObject({ is: v.picklist(['default', 'now', 'today', 'last-id']) }),
]);
export const inputRowSchema = v.pipe(v.array(inputValueSchema), v.maxLength(MAX_COLUMNS));
/** A number with a fraction: numbers themselves are whole, so that they are exact. */
export const decimalStringSchema = v.pipe(v.string(), v.maxLength(40), v.regex(/^-?\d+\.\d+$/));

/** The values of one row. */
export const rowSchema = v.pipe(v.array(literalSchema), v.maxLength(MAX_COLUMNS));
