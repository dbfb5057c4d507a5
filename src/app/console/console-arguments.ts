import { isRecord } from '../../base/json-values.ts';
import { findTimeLimitProblem } from '../../scenario/position.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';

/**
 * Validates console API arguments, which are untrusted input. The checks are written out here
 * because queries are synchronous, and the validator for links and files is not loaded until after
 * the first paint.
 */

export function unwrapOrThrow<T>(result: Result<T>): T {
  if (!result.ok) throw new TypeError(result.problem);
  return result.value;
}

const isIntegerAtLeast = (value: unknown, min: number): value is number =>
  Number.isSafeInteger(value) && (value as number) >= min;

const hasOnlyFields = (input: object, fields: readonly string[]): boolean =>
  Object.keys(input).every((key) => fields.includes(key));

/**
 * Parses an exact position or a time in microseconds. A time resolves to the position after the
 * last event of that microsecond.
 */
export function parsePositionArg(at: unknown): Result<Position> {
  if (isIntegerAtLeast(at, 0)) return ok(endOfInstant(at));
  if (isRecord(at) && hasOnlyFields(at, ['timeUs', 'n'])) {
    const { timeUs, n } = at;
    if (isIntegerAtLeast(timeUs, 0) && isIntegerAtLeast(n, 0)) return ok({ timeUs, n });
  }
  return err(
    `${quoteValue(at)} is not a valid time. Pass whole microseconds, such as 12850, or {timeUs: 12850, n: 3}.`,
  );
}

export function parseDestinationArg(at: unknown): Result<Position> {
  const position = parsePositionArg(at);
  const problem = position.ok ? findTimeLimitProblem(position.value) : null;
  return problem === null ? position : err(problem);
}

export const STEP_GRAINS = ['event', 'beat', 'commit'] as const;

export function parseStepArgs(
  grain: unknown,
  direction: unknown,
): Result<readonly [(typeof STEP_GRAINS)[number], 1 | -1]> {
  const validGrain = STEP_GRAINS.find((each) => each === grain);
  if (!validGrain)
    return err(
      `${quoteValue(grain)} is not a valid step size. Use one of: ${STEP_GRAINS.join(', ')}.`,
    );
  if (direction !== 1 && direction !== -1) return err('The direction must be 1 or -1.');
  return ok([validGrain, direction]);
}

export function parseRateArg(rate: unknown): Result<number> {
  return typeof rate === 'number' && rate >= 1 && rate <= 1e9
    ? ok(rate)
    : err('The rate must be from 1 to 1,000,000,000 simulated microseconds per second.');
}

export interface CheckedEventQuery {
  readonly from: Position | null;
  readonly to: Position | null;
  /**
   * Matches a message or timer type, such as `WRITE`, or a note type, such as `commit-returned`.
   * Null matches all types.
   */
  readonly type: string | null;
  /** Matches events that this actor sent or received. Null matches all actors. */
  readonly actor: string | null;
  readonly limit: number;
}

const DEFAULT_EVENT_LIMIT = 10_000;

const QUERY_FIELDS = ['from', 'to', 'type', 'actor', 'limit'];

export function parseEventQuery(input: unknown = {}): Result<CheckedEventQuery> {
  if (!isRecord(input))
    return err(`${quoteValue(input)} is not a valid filter. Pass {from, to, type, actor}.`);
  const unknownField = Object.keys(input).find((key) => !QUERY_FIELDS.includes(key));
  if (unknownField)
    return err(
      `Unknown filter field ${quoteValue(unknownField)}. Use one of: ${QUERY_FIELDS.join(', ')}.`,
    );
  const { from, to, type = null, actor = null, limit = DEFAULT_EVENT_LIMIT } = input;
  if (!isStringOrNull(type) || !isStringOrNull(actor))
    return err('The type and actor must be strings.');
  if (!isIntegerAtLeast(limit, 1)) return err('The limit must be a positive integer.');
  const start = from === undefined ? ok(null) : parseStartPosition(from);
  const end = to === undefined ? ok(null) : parsePositionArg(to);
  if (!start.ok) return start;
  if (!end.ok) return end;
  return ok({ from: start.value, to: end.value, type, actor, limit });
}

const isStringOrNull = (value: unknown): value is string | null =>
  value === null || typeof value === 'string';

/**
 * Parses the start of a range. Here a time resolves to the position before the first event of that
 * microsecond.
 */
function parseStartPosition(from: unknown): Result<Position> {
  const position = parsePositionArg(from);
  return position.ok && typeof from === 'number' ? ok({ timeUs: from, n: 0 }) : position;
}
