import { RUN_LIMITS } from '../sim/aurora/run-limits.ts';
import { err, ok, type Result } from '../sim/engine/result.ts';
import { endOfInstant, type Position, START_POSITION } from '../sim/engine/time.ts';
import type { Run } from './run.ts';

/** The number of decimal places that each unit needs for microsecond precision. */
const MAX_DECIMALS_BY_UNIT: Readonly<Record<string, number>> = {
  s: 6,
  ms: 3,
  us: 0,
  µs: 0,
  // The Greek letter mu, which some keyboards produce instead of the micro sign.
  μs: 0,
};

const POSITION_PATTERN = /^(\d{1,12})(?:\.(\d{1,6}))?(s|ms|us|µs|μs)(?:\.(\d{1,12}))?$/;

/**
 * Formats a position for a link. "12.850ms" means after all events of that microsecond, and
 * "12.850ms.3" means after the third of them.
 */
export function formatPosition({ timeUs, n }: Position): string {
  const text = `${(timeUs / 1_000).toFixed(3)}ms`;
  return n === endOfInstant(timeUs).n ? text : `${text}.${n}`;
}

/**
 * Parses a position such as "12.850ms.3", "12850us" or "1.5s". The time must be a whole number of
 * microseconds.
 */
export function parsePosition(text: string): Result<Position> {
  const [, integer = '', decimals = '', unit = '', n] = POSITION_PATTERN.exec(text.trim()) ?? [];
  const digits = MAX_DECIMALS_BY_UNIT[unit];
  if (digits === undefined) {
    return err(
      `"${text.slice(0, 40)}" is not a valid time. Use a form like 12.850ms, 1.5s, or 400us.`,
    );
  }
  if (decimals.length > digits) {
    return err(
      `"${text.slice(0, 40)}" is more precise than one microsecond. Use fewer decimal places.`,
    );
  }
  // Padding the decimals with zeros gives whole microseconds without any floating-point rounding.
  const timeUs = Number(integer + decimals.padEnd(digits, '0'));
  if (!Number.isSafeInteger(timeUs)) return err('That time is too large.');
  return ok(n === undefined ? endOfInstant(timeUs) : { timeUs, n: Number(n) });
}

const isBeyondTimeLimit = (at: Position | null): boolean =>
  at !== null && at.timeUs > RUN_LIMITS.maxUs;

/** Returns the error for a caller that names a position that no run can reach. */
export const findTimeLimitProblem = (at: Position | null): string | null =>
  at && isBeyondTimeLimit(at)
    ? `The time ${at.timeUs / 1_000_000}s is beyond the limit: a run stops after ${RUN_LIMITS.names.time} or ${RUN_LIMITS.names.events}.`
    : null;

export const TIME_LIMIT_WARNING = `A run stops after ${RUN_LIMITS.names.time}, so this one opens at its last action, or at its start.`;

/** Returns where a stored run opens. Heading for a time that it cannot reach would take minutes. */
export function findOpening(at: Position | null, { interventions }: Pick<Run, 'interventions'>) {
  if (!isBeyondTimeLimit(at)) return { at, warnings: [] };
  const last = interventions.at(-1);
  return {
    at: last ? endOfInstant(last.at.timeUs) : START_POSITION,
    warnings: [TIME_LIMIT_WARNING],
  };
}
