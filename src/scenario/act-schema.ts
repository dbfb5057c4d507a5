import * as v from 'valibot';
import type { Act } from '../sim/aurora/intervention.ts';
import { AZS } from '../sim/aurora/volume/topology.ts';
import type { Field } from './acts/act-kind.ts';
import { takesOf } from './acts/acts.ts';
import { workloadSchema } from './config-schema.ts';
import { statementSchema } from './statements/statement-schema.ts';

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(16));
const integerSchema = (min: number, max: number) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));

const SCHEMAS = {
  zone: v.picklist(AZS),
  switch: v.boolean(),
  machines: v.pipe(v.array(name), v.minLength(1), v.maxLength(64)),
  groups: v.pipe(v.array(integerSchema(0, 1_000_000)), v.minLength(1), v.maxLength(500)),
  reason: v.picklist(['suspected', 'hot']),
  statements: v.pipe(v.array(statementSchema), v.maxLength(50)),
  text: v.pipe(v.string(), v.maxLength(10_000)),
  workload: workloadSchema,
} satisfies Readonly<Record<Extract<Field, string>, v.GenericSchema>>;

function schemaOf(field: Field): v.GenericSchema {
  if (typeof field === 'string') return SCHEMAS[field];
  if ('from' in field) return integerSchema(field.from, field.to);
  return field.includes('anybody') ? v.nullable(name) : name;
}

/** An act of one kind from outside: every field known and in its bounds. */
export function actSchema(op: Act['op']): v.GenericSchema<unknown, Act> {
  const fields = Object.entries(takesOf(op)).map(([field, holds]) => [field, schemaOf(holds)]);
  const schema = v.strictObject({ op: v.literal(op), ...Object.fromEntries(fields) });
  return schema as v.GenericSchema<unknown, unknown> as v.GenericSchema<unknown, Act>;
}
