import * as v from 'valibot';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import {
  integerSchema,
  MAX_COLUMNS,
  MAX_CONDITION_DEPTH,
  MAX_CONDITIONS,
  nameSchema,
  table,
  text,
  value,
} from './value-schema.ts';

const simple = [
  v.strictObject({
    column: nameSchema,
    is: v.picklist(['=', '!=', '<', '<=', '>', '>=']),
    value: v.union([integerSchema, text]),
  }),
  v.strictObject({ column: nameSchema, is: v.picklist(['null', 'not-null']) }),
  v.strictObject({ column: nameSchema, is: v.picklist(['like', 'not-like']), value: text }),
] as const;

const all = (condition: v.GenericSchema<unknown, WhereCondition>) =>
  v.pipe(v.array(condition), v.maxLength(MAX_CONDITIONS));

/** Conditions with alternatives in them up to a depth, which bounds what a hostile tree makes of the reader. */
function conditionWithin(depth: number): v.GenericSchema<unknown, WhereCondition> {
  if (depth === 0) return v.variant('is', simple);
  const of = v.pipe(v.array(all(conditionWithin(depth - 1))), v.maxLength(MAX_CONDITIONS));
  return v.variant('is', [...simple, v.strictObject({ is: v.literal('any'), of })]);
}

/** A WHERE: all of its conditions must hold. */
const where = all(conditionWithin(MAX_CONDITION_DEPTH));

const as = v.exactOptional(nameSchema);
const yes = v.exactOptional(v.literal(true));

const output = v.union([
  nameSchema,
  v.strictObject({ all: v.literal(true) }),
  v.strictObject({ column: nameSchema, as: nameSchema }),
  v.strictObject({ value, as }),
  v.strictObject({
    of: v.picklist(['count', 'min', 'max', 'sum', 'avg']),
    column: v.nullable(nameSchema),
    distinct: yes,
    as,
  }),
]);

const few = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(MAX_COLUMNS));
const count = v.pipe(integerSchema, v.minValue(0));

const order = v.exactOptional(few(v.strictObject({ by: nameSchema, descending: v.boolean() })));

/** Which rows an UPDATE or DELETE changes. */
export const rowSelectionFields = { table, where, order, limit: v.exactOptional(count) };

export const valueColumn = v.strictObject({
  value: v.union([
    value,
    v.strictObject({ is: v.picklist(['now', 'today', 'last-id', 'database']) }),
  ]),
  as: nameSchema,
});

/** SELECT without a table. */
export const valuesSchema = v.strictObject({
  kind: v.literal('values'),
  columns: few(valueColumn),
});

export const selectSchema = v.strictObject({
  kind: v.literal('select'),
  table,
  columns: v.union([few(output), v.picklist(['all', 'count'])]),
  where,
  limit: v.nullable(count),
  offset: v.exactOptional(count),
  order,
  distinct: yes,
  lock: v.exactOptional(v.picklist(['update', 'share'])),
});
