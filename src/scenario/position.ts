import { err, ok, type Result } from '../sim/engine/result.ts';
import { endOfInstant, type Micros, type Position } from '../sim/engine/time.ts';

/** Decimals each unit can show: as many as it has microseconds' digits. */
const MAX_DECIMALS_BY_UNIT: Readonly<Record<string, number>> = {
  s: 6,
  ms: 3,
  us: 0,
  µs: 0,
  // The Greek letter, which some keyboards give instead of the micro sign.
  μs: 0,
};

const POSITION_PATTERN = /^(\d{1,12})(?:\.(\d{1,6}))?(s|ms|us|µs|μs)(?:\.(\d{1,12}))?$/;

/**
 * A position as links write it: "12.850ms" after every event of that microsecond, "12.850ms.3" after
 * the third of them.
 */
export function formatPosition({ timeUs, n }: Position): string {
  const text = formatMillis(timeUs);
  return n === endOfInstant(timeUs).n ? text : `${text}.${n}`;
}

/** Milliseconds with all three digits of microseconds: exact, and never a float on the way. */
const formatMillis = (us: Micros): string =>
  `${Math.floor(us / 1_000)}.${`${us % 1_000}`.padStart(3, '0')}ms`;

/** Reads "12.850ms.3", "12850us", "1.5s": whole microseconds, in the unit that suits. */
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
  // Padded with zeros, the digits are whole microseconds: nothing is ever rounded.
  const timeUs = Number(integer + decimals.padEnd(digits, '0'));
  if (!Number.isSafeInteger(timeUs)) return err('That time is too large.');
  return ok(n === undefined ? endOfInstant(timeUs) : { timeUs, n: Number(n) });
}
