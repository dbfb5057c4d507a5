/** Spans of simulated time. */

import type { Micros } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';

export interface TimeRange {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

export interface Period extends TimeRange {
  /** True if it still lasts. `toUs` is then the present, such as the end of the account. */
  readonly isOpen: boolean;
}

export const lengthOf = ({ fromUs, toUs }: TimeRange): Micros => toUs - fromUs;

/** Such as "6.6 s", or "6.6 s so far". */
export const formatLength = (period: Period): string =>
  `${formatSpan(lengthOf(period))}${period.isOpen ? ' so far' : ''}`;

/** Joins each period to the one before it if `continues` holds. The later one supplies the other fields. */
export function joinPeriods<T extends TimeRange>(
  periods: readonly T[],
  continues: (earlier: T, later: T) => boolean,
): readonly T[] {
  const joined: T[] = [];
  for (const period of periods) {
    const last = joined.at(-1);
    const earlier = last && continues(last, period) ? joined.pop() : undefined;
    joined.push({ ...period, fromUs: (earlier ?? period).fromUs });
  }
  return joined;
}
