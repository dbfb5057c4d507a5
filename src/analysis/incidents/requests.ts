/** Summarizes the application's requests: their outcomes over time, and the length of an outage. */
import { HANGING_AFTER_US } from '../../sim/aurora/view/view-application.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import type { OperationsRecord, RequestRecord } from './record.ts';

/** The requests that started within one second, by what their users experienced. */
export interface RequestCounts {
  readonly succeeded: number;
  /** Includes requests that did not read their own write. */
  readonly failed: number;
  /** Requests that had no response within a second, however they ended later. */
  readonly hanging: number;
}

/** Returns what a request's user experienced, or null if it is too recent to tell. */
export function experienceOf(
  { startUs, endUs, outcome }: RequestRecord,
  untilUs: Micros,
): keyof RequestCounts | null {
  if ((endUs ?? untilUs) - startUs > HANGING_AFTER_US) return 'hanging';
  if (outcome === 'pending') return null;
  return outcome === 'succeeded' ? 'succeeded' : 'failed';
}

/**
 * Returns one count for each elapsed second. The last second is left out while it is too early to
 * tell what became of its requests.
 */
export function requestsPerSecond({
  requests,
  untilUs,
}: OperationsRecord): readonly RequestCounts[] {
  const undecided = requests.find((request) => experienceOf(request, untilUs) === null);
  const length = Math.floor((undecided?.startUs ?? untilUs) / seconds(1));
  const counts = Array.from({ length }, () => ({ succeeded: 0, failed: 0, hanging: 0 }));
  for (const request of requests) {
    const count = counts[Math.floor(request.startUs / seconds(1))];
    const experience = experienceOf(request, untilUs);
    if (count && experience) count[experience]++;
  }
  return counts;
}

/** The period in which requests failed or hung. */
export interface Outage {
  /** When the first such request started. */
  readonly fromUs: Micros;
  /** When the requests began to succeed without exception, or null if they have not. */
  readonly toUs: Micros | null;
}

/** Returns the period from the first to the last bad request, or null if every request was fine. */
export function outageOf({ requests, untilUs }: OperationsRecord): Outage | null {
  const isBad = (request: RequestRecord): boolean =>
    (experienceOf(request, untilUs) ?? 'succeeded') !== 'succeeded';
  const first = requests.find(isBad);
  if (first === undefined) return null;
  const next = requests[requests.findLastIndex(isBad) + 1];
  return { fromUs: first.startUs, toUs: next?.outcome === 'succeeded' ? next.endUs : null };
}
