/** Counts slow commits by their clients' whole waits, so that the count agrees with the strip. */
import { max } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import type { SlowCommits } from '../../metrics/charts/period.ts';
import { type ClientExperience, type Commit, type Stretch, wholeWaitUs } from './experience.ts';
import { RECOVERED_FACTOR } from './pace.ts';

/**
 * A commit is slow if it took well over the usual time, and a slowdown, an outage or a wait for
 * storage of over `stallUs` explains that. Locks and cache misses also delay a healthy cluster.
 * Returns null if no commit of the period was slow.
 */
export function countSlowCommits(
  { writes, commits }: Pick<ClientExperience, 'writes' | 'commits'>,
  { fromUs, toUs }: Pick<Stretch, 'fromUs' | 'toUs'>,
  stallUs: Micros,
): SlowCommits | null {
  const usualUs = writes.find(({ kind }) => kind === 'normal')?.medianWaitUs ?? 0;
  const troubled = writes.filter(({ kind }) => kind === 'slower' || kind === 'stopped');
  const isSlow = (commit: Commit): boolean => {
    const { beganUs, timeUs, value } = commit;
    const stretch = troubled.findLast((each) => each.fromUs <= timeUs && beganUs < each.toUs);
    if (!stretch && value <= stallUs) return false;
    // A cold cache can make the usual time almost as long as that of a slowdown.
    const slowdownUs = (stretch?.medianWaitUs ?? Infinity) / RECOVERED_FACTOR;
    return wholeWaitUs(commit) > Math.min(usualUs * RECOVERED_FACTOR, slowdownUs);
  };
  const all = commits.slice(
    commits.firstIndex(({ timeUs }) => timeUs >= fromUs),
    commits.firstIndex(({ timeUs }) => timeUs > toUs),
  );
  const slow = all.filter(isSlow);
  const maxWaitUs = max(all, wholeWaitUs) ?? 0;
  const stops = writes.filter(({ kind }) => kind === 'stopped');
  const heldCount = slow.filter((commit) =>
    stops.some((stop) => commit.beganUs < stop.toUs && stop.fromUs < commit.timeUs),
  ).length;
  return slow.length > 0 ? { count: slow.length, total: all.length, maxWaitUs, heldCount } : null;
}
