import * as v from 'valibot';
import { isRecord } from '../base/json-values.ts';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { plural } from '../text/format.ts';
import { deepDiff, isNestedTooDeeply } from './json-diff.ts';
import { quoteValue, truncateForQuote } from './quote.ts';

/** A value that passed validation, with one sentence for each adjustment made to it. */
export interface Validated<T> {
  readonly value: T;
  readonly adjustments: readonly string[];
}

export const nestedTooDeeplyMessage = (label: string): string =>
  `${label} is nested too deeply to open.`;

/**
 * Validates an untrusted value against a schema, which may clamp numbers. `label` is the subject of
 * any messages, such as "The configuration".
 */
export function validateWithSchema<T>(
  schema: v.GenericSchema<unknown, T>,
  value: unknown,
  label: string,
): Result<Validated<T>> {
  if (isNestedTooDeeply(value)) return err(nestedTooDeeplyMessage(label));
  // Only the first issue is reported, and a large input could have millions.
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (!result.success) return err(describeIssue(result.issues[0], label));
  const changes = describeChanges(value, deepDiff(value, result.output), '');
  return ok({ value: result.output, adjustments: changes.map((each) => `${label}: ${each}.`) });
}

function describeIssue(issue: v.BaseIssue<unknown>, label: string): string {
  const path = v.getDotPath(issue);
  const subject = path === null ? label : `${label}: ${quoteValue(path)}`;
  if (issue.expected === 'never') return `${subject} is not a known field.`;
  // Valibot reports a missing field as an issue with its key.
  if (issue.path?.at(-1)?.origin === 'key') return `${label} is missing ${quoteValue(path)}.`;
  const received = truncateForQuote(issue.received);
  if (!issue.type.endsWith('_length'))
    return `${subject} must be ${describeExpected(issue)}, but is ${received}.`;
  const limit = Number(issue.requirement);
  const unit =
    typeof issue.input === 'string'
      ? plural(limit, 'character')
      : plural(limit, 'entry', 'entries');
  return `${subject} must have ${describeExpected(issue)} ${unit}, but has ${received}.`;
}

const TYPE_LABELS: ReadonlyMap<string, string> = new Map([
  ['number', 'a number'],
  ['string', 'text'],
  ['boolean', 'true or false'],
  ['Array', 'a list'],
  ['Object', 'an object'],
]);

function describeExpected({ type, expected }: v.BaseIssue<unknown>): string {
  if (type.endsWith('integer')) return 'a whole number';
  if (expected === null) return 'valid';
  return (
    TYPE_LABELS.get(expected) ??
    truncateForQuote(expected).replace(/^<=/, 'at most ').replace(/^>=/, 'at least ')
  );
}

/** Describes each value that validation changed. */
function describeChanges(input: unknown, change: unknown, path: string): readonly string[] {
  // A default that was filled in for a missing field is not an adjustment.
  if (input === undefined || change === undefined) return [];
  // `deepDiff` returns a changed list as a whole.
  if (Array.isArray(input) && Array.isArray(change))
    return change.flatMap((each, i) =>
      describeChanges(input[i], deepDiff(input[i], each), `${path}.${i}`),
    );
  if (!isRecord(input) || !isRecord(change))
    return [`${path} was adjusted from ${truncateForQuote(`${input}`)} to ${change}`];
  return Object.keys(change).flatMap((key) =>
    describeChanges(input[key], change[key], path === '' ? key : `${path}.${key}`),
  );
}

/** A schema that rounds a number and clamps it to a range instead of rejecting it. */
export const clampedInteger = (min: number, max: number) =>
  v.pipe(
    v.number(),
    v.transform((input) => Math.min(Math.max(Math.round(input), min), max)),
  );
