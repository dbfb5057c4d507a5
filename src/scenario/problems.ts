import * as v from 'valibot';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { plural } from '../text/format.ts';
import { difference, isRecord, isTooDeep } from './plain.ts';
import { clipped, quoted } from './quoted.ts';

/** A value that was accepted, and what had to be changed for that, one sentence each. */
export interface Checked<T> {
  readonly value: T;
  readonly adjusted: readonly string[];
}

/** For what holds lists within lists without end. */
export const tooDeep = (where: string): string => `${where} is nested too deeply to open.`;

/**
 * Checks a value from outside against a schema that may bring numbers into range. `where` begins the
 * sentences: "The configuration".
 */
export function checked<T>(
  schema: v.GenericSchema<unknown, T>,
  value: unknown,
  where: string,
): Result<Checked<T>> {
  if (isTooDeep(value)) return err(tooDeep(where));
  // Only the first problem is told, and of the rest there may be a million.
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (!result.success) return err(sentenceOf(result.issues[0], where));
  return ok({ value: result.output, adjusted: adjustments(value, result.output, where) });
}

function sentenceOf(issue: v.BaseIssue<unknown>, where: string): string {
  const path = v.getDotPath(issue);
  const what = path === null ? where : `${where}: ${quoted(path)}`;
  if (issue.expected === 'never') return `${what} is not a known field.`;
  // Of a field that is not there, its own name is what is expected.
  if (issue.path?.at(-1)?.origin === 'key') return `${where} is missing ${quoted(path)}.`;
  const received = clipped(issue.received);
  if (!issue.type.endsWith('_length'))
    return `${what} must be ${describeExpected(issue)}, but is ${received}.`;
  const limit = Number(issue.requirement);
  const unit =
    typeof issue.input === 'string'
      ? plural(limit, 'character')
      : plural(limit, 'entry', 'entries');
  return `${what} must have ${describeExpected(issue)} ${unit}, but has ${received}.`;
}

const KINDS: ReadonlyMap<string, string> = new Map([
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
    KINDS.get(expected) ?? clipped(expected).replace(/^<=/, 'at most ').replace(/^>=/, 'at least ')
  );
}

/** One sentence for every number that is no longer what was given. */
function adjustments(input: unknown, taken: unknown, where: string): readonly string[] {
  return leaves(input, difference(input, taken), '').map(
    ({ path, from, to }) => `${where}: ${path} was adjusted from ${clipped(`${from}`)} to ${to}.`,
  );
}

interface Leaf {
  readonly path: string;
  readonly from: unknown;
  readonly to: unknown;
}

function leaves(input: unknown, change: unknown, path: string): readonly Leaf[] {
  // What was not given has only been filled in.
  if (input === undefined || change === undefined) return [];
  if (!isRecord(input) || !isRecord(change)) return [{ path, from: input, to: change }];
  return Object.keys(change).flatMap((key) =>
    leaves(input[key], change[key], path === '' ? key : `${path}.${key}`),
  );
}
