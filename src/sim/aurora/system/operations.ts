/**
 * The functions and operators of system queries, with MySQL's rules: NULL propagates, and a
 * condition is 1, 0 or NULL. DECIMAL, DATETIME and TIME values are strings.
 */

import { collationKey } from '../../database/collation/sort-keys.ts';
import type { Key, Value } from '../../database/ids.ts';
import { matchesLike } from '../../database/reads/like.ts';
import { compareValues } from '../../database/reads/order.ts';
import {
  dateTimeToSimTime,
  normalizeDateTime,
  simTimeToDateTime,
} from '../../database/statements/date-text.ts';
import {
  type OperationName,
  SECONDS_PER_TIME_UNIT,
  type TimeUnit,
} from '../../database/statements/system-query.ts';
import { type Micros, seconds } from '../../engine/time.ts';

const SECOND_US = seconds(1);
/** Date arithmetic returns NULL beyond a century, which keeps microseconds exact. */
const MAX_TIME_US = seconds(100 * 366 * 86_400);

/** Converts a value to a number as MySQL does, so text that does not start with one is 0. */
export const toNumber = (value: Key): number => Number.parseFloat(String(value)) || 0;

const isNumeric = (value: Key): boolean =>
  typeof value === 'number' || /^-?\d+(\.\d+)?$/.test(value);

export const isTrue = (value: Value): boolean => value !== null && toNumber(value) !== 0;

/** Compares two values as numbers, as times or as text. NULL sorts first. */
export function compare(a: Value, b: Value): number {
  if (a === null || b === null) return compareValues(a, b);
  if (typeof a === 'number' || typeof b === 'number' || (isNumeric(a) && isNumeric(b)))
    return Math.sign(toNumber(a) - toNumber(b));
  const [timeA, timeB] = [normalizeDateTime(a, 6), normalizeDateTime(b, 6)];
  return timeA && timeB
    ? compareValues(timeA, timeB)
    : compareValues(collationKey(a), collationKey(b));
}

/** Rounds half away from zero to at most six decimal places. Returns NULL for a division by zero. */
export function round(value: number, places = 6): Value {
  const scale = Number(`1e${Math.max(-15, Math.min(6, Math.trunc(places)))}`);
  const rounded = (Math.sign(value) * Math.round(Math.abs(value) * scale)) / scale;
  return Number.isFinite(rounded) ? rounded + 0 : null;
}

export interface OperationContext {
  readonly atUs: Micros;
  readonly session: number;
}

type Operation = (args: readonly Value[], context: OperationContext) => Value;

/** Wraps an operation so that it returns NULL if any argument is NULL. */
const strict =
  (operation: (...args: Key[]) => Value | boolean): Operation =>
  (args) => {
    const result = args.every((each) => each !== null) ? operation(...args) : null;
    return typeof result === 'boolean' ? Number(result) : result;
  };

const comparison = (holds: (order: number) => boolean) => strict((a, b) => holds(compare(a, b)));
const arithmetic = (apply: (a: number, b: number) => number) =>
  strict((a, b) => round(apply(toNumber(a), toNumber(b))));

const and = (args: readonly Value[]): Value =>
  args.some((each) => each !== null && !isTrue(each)) ? 0 : args.includes(null) ? null : 1;
const or = (args: readonly Value[]): Value =>
  args.some(isTrue) ? 1 : args.includes(null) ? null : 0;
const coalesce = (args: readonly Value[]): Value => args.find((each) => each !== null) ?? null;
const equals = comparison((order) => order === 0);
const isAtMost = comparison((order) => order <= 0);

/** Returns the result that follows the first matching condition, or else the last argument. */
function chooseBranch(args: readonly Value[], matches: (condition: Value) => boolean): Value {
  for (let i = 0; i < args.length - 1; i += 2)
    if (matches(args[i] ?? null)) return args[i + 1] ?? null;
  return args.at(-1) ?? null;
}

export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  '=': equals,
  '!=': comparison((order) => order !== 0),
  '<': comparison((order) => order < 0),
  '<=': isAtMost,
  '>': comparison((order) => order > 0),
  '>=': comparison((order) => order >= 0),
  '+': arithmetic((a, b) => a + b),
  '-': arithmetic((a, b) => a - b),
  '*': arithmetic((a, b) => a * b),
  '/': arithmetic((a, b) => a / b),
  LIKE: strict((text, pattern) => matchesLike(String(text), String(pattern), true)),
  AND: and,
  OR: or,
  NOT: strict((value) => !isTrue(value)),
  'IS NULL': ([value]) => Number(value === null),
  IN: ([value = null, ...list], context) => or(list.map((each) => equals([value, each], context))),
  BETWEEN: ([value = null, min = null, max = null], context) =>
    and([isAtMost([min, value], context), isAtMost([value, max], context)]),
  IF: (args) => chooseBranch(args, isTrue),
  CASE: (args) => chooseBranch(args, isTrue),
  'CASE OF': ([value = null, ...branches], context) =>
    chooseBranch(branches, (each) => isTrue(equals([value, each], context))),
  IFNULL: coalesce,
  COALESCE: coalesce,
  CONCAT: strict((...parts) => parts.join('')),
  ROUND: strict((value, places = 0) => round(toNumber(value), toNumber(places))),
  NOW: ([places], { atUs }) =>
    normalizeDateTime(simTimeToDateTime(atUs), Math.max(0, Math.min(6, toNumber(places ?? 0)))),
  TIMEDIFF: strict((end, start) => formatTime(elapsedUs(start, end))),
  TIME_TO_SEC: strict(timeToSeconds),
  CONNECTION_ID: (_, { session }) => session,
};

function elapsedUs(start: Value, end: Value): Micros | null {
  const [startUs, endUs] = [dateTimeToSimTime(String(start)), dateTimeToSimTime(String(end))];
  return startUs === null || endUs === null ? null : endUs - startUs;
}

/** Formats a duration as a TIME value, such as `-00:00:01.250000`. */
function formatTime(us: Micros | null): Value {
  if (us === null) return null;
  const whole = Math.floor(Math.abs(us) / SECOND_US);
  const fields = [Math.floor(whole / 3_600), Math.floor(whole / 60) % 60, whole % 60];
  const fraction = String(Math.abs(us) % SECOND_US).padStart(6, '0');
  return `${us < 0 ? '-' : ''}${fields.map((each) => String(each).padStart(2, '0')).join(':')}.${fraction}`;
}

function timeToSeconds(time: Key): Value {
  const [, sign, h, m, s] = /(?:^| )(-?)(\d+):(\d\d):(\d\d(?:\.\d+)?)$/.exec(String(time)) ?? [];
  return round((sign ? -1 : 1) * (Number(h) * 3_600 + Number(m) * 60 + Number(s)));
}

export function timestampDiff(unit: TimeUnit, start: Value, end: Value): Value {
  const us = elapsedUs(start, end);
  return us === null ? null : Math.trunc(us / seconds(SECONDS_PER_TIME_UNIT[unit])) + 0;
}

export function dateAdd(unit: TimeUnit, date: Value, amount: Value): Value {
  const startUs = dateTimeToSimTime(String(date));
  if (startUs === null || amount === null) return null;
  const us = startUs + Math.round(toNumber(amount) * seconds(SECONDS_PER_TIME_UNIT[unit]));
  return Math.abs(us) > MAX_TIME_US ? null : simTimeToDateTime(us).replace(/\.0+$/, '');
}
