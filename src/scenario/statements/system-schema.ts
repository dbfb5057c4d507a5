import * as v from 'valibot';
import { selectSchema, valueColumnSchema } from './select-schema.ts';
import { systemQuerySchema, systemVariableSchema } from './system-query-schema.ts';
import {
  identifierSchema,
  integerBetween,
  MAX_COLUMNS,
  nonNegativeInteger,
  objectOfKind,
  optionalTrue,
  stringSchema,
} from './value-schema.ts';

export const MAX_FAULT_DURATION_S = 86_400;
export const MAX_DISK_DELAY_MS = 600_000;

const variable = v.strictObject({
  value: systemVariableSchema,
  as: identifierSchema,
});
const disks = v.nullable(
  v.strictObject({ of: v.picklist(['disk', 'node']), index: nonNegativeInteger }),
);
const delay = integerBetween(0, MAX_DISK_DELAY_MS);
const fault = v.pipe(
  v.variant('is', [
    v.strictObject({ is: v.literal('replica-failure'), replica: v.nullable(identifierSchema) }),
    v.strictObject({ is: v.literal('disk-failure'), in: disks }),
    v.strictObject({ is: v.literal('disk-congestion'), in: disks, fromMs: delay, toMs: delay }),
  ]),
  v.check((each) => !('toMs' in each) || each.fromMs <= each.toMs, 'a shorter fromMs than toMs'),
);

const systemCommandSchema = <const D extends string, const E extends v.ObjectEntries>(
  does: D,
  entries: E,
) => objectOfKind('system', { does: v.literal(does), ...entries });

/**
 * The schema of statements that query an instance's variables and status, or inject faults into it.
 */
export const systemStatementSchema = v.variant('does', [
  systemCommandSchema('select-variables', {
    columns: v.pipe(v.array(v.union([variable, valueColumnSchema])), v.maxLength(MAX_COLUMNS)),
  }),
  systemCommandSchema('show-variables', { like: stringSchema, global: optionalTrue }),
  systemCommandSchema('show-volume-status', {}),
  systemCommandSchema('select-replicas', { select: selectSchema }),
  systemCommandSchema('query', { query: systemQuerySchema }),
  systemCommandSchema('kill', { connection: nonNegativeInteger }),
  systemCommandSchema('crash', { what: v.picklist(['instance', 'dispatcher', 'node']) }),
  systemCommandSchema('simulate', {
    fault,
    ppm: integerBetween(0, 1_000_000),
    seconds: integerBetween(1, MAX_FAULT_DURATION_S),
  }),
]);
