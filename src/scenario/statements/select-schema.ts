import * as v from 'valibot';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import {
  arithmeticSchema,
  boundedArray,
  halfSchema,
  identifierSchema,
  integerSchema,
  literalSchema,
  MAX_COLUMNS,
  MAX_CONDITION_DEPTH,
  MAX_CONDITIONS,
  nonNegativeInteger,
  objectOfKind,
  optionalTrue,
  stringSchema,
  tableNameSchema,
} from './value-schema.ts';

export const COMPARISONS = ['=', '!=', '<', '<=', '>', '>='] as const;

const simpleConditions = [
  v.strictObject({
    column: identifierSchema,
    is: v.picklist(COMPARISONS),
    value: v.union([integerSchema, stringSchema]),
    isNumber: optionalTrue,
  }),
  v.strictObject({ column: identifierSchema, is: v.picklist(['null', 'not-null']) }),
  v.strictObject({
    column: identifierSchema,
    is: v.picklist(['like', 'not-like']),
    value: stringSchema,
  }),
  v.strictObject({
    is: v.literal('compare'),
    left: arithmeticSchema,
    op: v.picklist([...COMPARISONS, '<=>', 'not <=>']),
    right: arithmeticSchema,
  }),
] as const;

const conditionList = (condition: v.GenericSchema<unknown, WhereCondition>) =>
  v.pipe(v.array(condition), v.maxLength(MAX_CONDITIONS));

/**
 * Returns the schema of a WHERE condition with ORs nested up to `depth` levels. The limit bounds
 * recursion on untrusted input.
 */
function conditionSchema(depth: number): v.GenericSchema<unknown, WhereCondition> {
  if (depth === 0) return v.variant('is', simpleConditions);
  const alternatives = boundedArray(conditionList(conditionSchema(depth - 1)), MAX_CONDITIONS);
  return v.variant('is', [
    ...simpleConditions,
    v.strictObject({ is: v.literal('any'), of: alternatives }),
  ]);
}

/** A WHERE clause: a list of conditions that must all hold. */
export const whereSchema = conditionList(conditionSchema(MAX_CONDITION_DEPTH));

const aliasSchema = v.exactOptional(identifierSchema);

const outputColumnSchema = v.union([
  identifierSchema,
  v.strictObject({ all: v.literal(true) }),
  v.strictObject({ column: identifierSchema, as: identifierSchema }),
  v.strictObject({ value: literalSchema, as: aliasSchema }),
  v.strictObject({
    of: v.picklist(['count', 'min', 'max', 'sum', 'avg']),
    column: v.nullable(identifierSchema),
    distinct: optionalTrue,
    as: aliasSchema,
  }),
]);

const columnList = <T>(item: v.GenericSchema<unknown, T>) => boundedArray(item, MAX_COLUMNS);

const orderBySchema = v.exactOptional(
  columnList(v.strictObject({ by: identifierSchema, descending: v.boolean() })),
);

/** The fields that select the rows for an UPDATE or DELETE. */
export const rowSelectionFields = {
  table: tableNameSchema,
  where: whereSchema,
  order: orderBySchema,
  limit: v.exactOptional(nonNegativeInteger),
};

export const valueColumnSchema = v.strictObject({
  value: v.union([
    literalSchema,
    halfSchema,
    v.strictObject({ is: v.picklist(['now', 'today', 'last-id', 'database']) }),
  ]),
  as: identifierSchema,
});

export const selectWithoutTableSchema = objectOfKind('values', {
  columns: columnList(valueColumnSchema),
});

export const selectSchema = objectOfKind('select', {
  table: tableNameSchema,
  columns: v.union([columnList(outputColumnSchema), v.picklist(['all', 'count'])]),
  where: whereSchema,
  limit: v.nullable(nonNegativeInteger),
  offset: v.exactOptional(nonNegativeInteger),
  order: orderBySchema,
  distinct: optionalTrue,
  lock: v.exactOptional(v.picklist(['update', 'share'])),
});
