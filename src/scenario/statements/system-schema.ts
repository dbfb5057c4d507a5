import * as v from 'valibot';
import { selectSchema, valueColumn } from './select-schema.ts';
import { integerSchema, MAX_COLUMNS, nameSchema, text } from './value-schema.ts';

export const LONGEST_FAULT_S = 86_400;
export const LONGEST_DELAY_MS = 600_000;

const within = (min: number, max: number) =>
  v.pipe(integerSchema, v.minValue(min), v.maxValue(max));
const global = v.exactOptional(v.literal(true));
const variable = v.strictObject({
  value: v.strictObject({ is: v.literal('variable'), name: nameSchema, global }),
  as: nameSchema,
});
const disks = v.nullable(
  v.strictObject({ of: v.picklist(['disk', 'node']), index: v.pipe(integerSchema, v.minValue(0)) }),
);
const delay = within(0, LONGEST_DELAY_MS);
const fault = v.pipe(
  v.variant('is', [
    v.strictObject({ is: v.literal('replica-failure'), replica: v.nullable(nameSchema) }),
    v.strictObject({ is: v.literal('disk-failure'), in: disks }),
    v.strictObject({ is: v.literal('disk-congestion'), in: disks, fromMs: delay, toMs: delay }),
  ]),
  v.check((each) => !('toMs' in each) || each.fromMs <= each.toMs, 'a shorter fromMs than toMs'),
);

const doing = <const D extends string, const E extends v.ObjectEntries>(does: D, entries: E) =>
  v.strictObject({ kind: v.literal('system'), does: v.literal(does), ...entries });

/** What is asked of an instance about itself, or done to it. */
export const systemSchema = v.variant('does', [
  doing('select-variables', {
    columns: v.pipe(v.array(v.union([variable, valueColumn])), v.maxLength(MAX_COLUMNS)),
  }),
  doing('show-variables', { like: text, global }),
  doing('show-volume-status', {}),
  doing('select-replicas', { select: selectSchema }),
  doing('crash', { what: v.picklist(['instance', 'dispatcher', 'node']) }),
  doing('simulate', { fault, ppm: within(0, 1_000_000), seconds: within(1, LONGEST_FAULT_S) }),
]);
