import * as v from 'valibot';
import type { Act } from '../sim/aurora/intervention.ts';
import { AZS } from '../sim/aurora/volume/topology.ts';
import type { ActFieldSpec } from './acts/act-definition.ts';
import { actFieldSpecs } from './acts/acts.ts';
import { workloadSchema } from './config-schema.ts';
import { instanceSizeSchema } from './deployment-schema.ts';
import { statementSchema } from './statements/statement-schema.ts';
import { integerBetween } from './statements/value-schema.ts';

const nameSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(16));

const FIELD_SCHEMAS = {
  zone: v.picklist(AZS),
  'optional size': v.exactOptional(instanceSizeSchema),
  'optional flag': v.exactOptional(v.literal(true)),
  boolean: v.boolean(),
  names: v.pipe(v.array(nameSchema), v.minLength(1), v.maxLength(64)),
  groups: v.pipe(v.array(integerBetween(0, 1_000_000)), v.minLength(1), v.maxLength(500)),
  reason: v.picklist(['suspected', 'hot']),
  statements: v.pipe(v.array(statementSchema), v.maxLength(50)),
  text: v.pipe(v.string(), v.maxLength(10_000)),
  workload: workloadSchema,
} satisfies Readonly<Record<Extract<ActFieldSpec, string>, v.GenericSchema>>;

function fieldSchema(field: ActFieldSpec): v.GenericSchema {
  if (typeof field === 'string') return FIELD_SCHEMAS[field];
  if (!('min' in field)) return field.includes('nullable') ? v.nullable(nameSchema) : nameSchema;
  const integer = integerBetween(field.min, field.max);
  return field.isOptional ? v.exactOptional(integer) : integer;
}

/**
 * Returns the schema that validates an untrusted act with the given `op`. Unknown fields and
 * out-of-range values are rejected.
 */
export function actSchema(op: Act['op']): v.GenericSchema<unknown, Act> {
  const fields = Object.entries(actFieldSpecs(op)).map(([field, fieldType]) => [
    field,
    fieldSchema(fieldType),
  ]);
  const schema = v.strictObject({ op: v.literal(op), ...Object.fromEntries(fields) });
  return schema as v.GenericSchema<unknown, unknown> as v.GenericSchema<unknown, Act>;
}
