/** The messages and bytes that a commit takes, as a moving average. */
import type { AckedCommit, MessageTraffic } from '../../writes/acked-commits.ts';
import type { RunMetrics } from '../metrics-history.ts';
import { type Gap, isWithin, type Period, splitAtGaps } from './period.ts';
import { thinParts } from './thinning.ts';
import { commitsInRange, type TimeRange } from './time-range.ts';

/** The number of commits over which traffic is averaged. */
const WINDOW_COMMITS = 20;

const NO_TRAFFIC: MessageTraffic = { writes: 0, acks: 0, streams: 0, other: 0, bytes: 0 };

/** The traffic per commit, averaged over the window that ends at `commit`. */
export interface TrafficPerCommit extends MessageTraffic {
  readonly commit: AckedCommit;
  /** The sum of `writes`, `acks` and `streams`. */
  readonly messages: number;
}

/** One list for each run of commits between gaps. */
type Parts = readonly (readonly TrafficPerCommit[])[];

export interface TrafficSeries {
  readonly windowCommits: number;
  readonly byMessages: Parts;
  readonly byBytes: Parts;
  /** The average at the period's last commit, or null if it has none. */
  readonly latest: TrafficPerCommit | null;
}

export function trafficSeries(
  metrics: RunMetrics,
  range: TimeRange,
  period: Period,
  gaps: readonly Gap[],
): TrafficSeries {
  const parts = averageTraffic(metrics, range, gaps);
  return {
    windowCommits: WINDOW_COMMITS,
    byMessages: thinParts(parts, ({ messages }) => messages),
    byBytes: thinParts(parts, ({ bytes }) => bytes),
    latest: parts.flat().findLast(({ commit }) => isWithin(commit.returned.timeUs, period)) ?? null,
  };
}

/**
 * Returns the average at each commit in the range. A window never includes an outage or discarded
 * data, whose messages belong to no known number of commits.
 */
export function averageTraffic(metrics: RunMetrics, range: TimeRange, gaps: readonly Gap[]): Parts {
  const outages = gaps.filter(({ kind }) => kind === 'outage');
  const wasHeldUp = ({ queuedUs, returned }: AckedCommit): boolean =>
    outages.some(({ fromUs, toUs }) => queuedUs <= toUs && returned.timeUs >= fromUs);
  const inRange = new Set(commitsInRange(metrics.commits, range));
  const averages = new Map<AckedCommit, TrafficPerCommit>();
  let totals = metrics.fromUs === 0 ? [NO_TRAFFIC] : [];
  for (const commit of metrics.commits) {
    if (wasHeldUp(commit)) totals = [];
    const count = Math.min(WINDOW_COMMITS, totals.length);
    const before = totals[totals.length - count];
    if (before && inRange.has(commit)) averages.set(commit, averageSince(before, commit, count));
    totals.push(commit.sent);
  }
  return splitAtGaps([...averages.keys()], gaps).map((part) =>
    part.flatMap((commit) => averages.get(commit) ?? []),
  );
}

function averageSince(
  before: MessageTraffic,
  commit: AckedCommit,
  count: number,
): TrafficPerCommit {
  const average = (part: keyof MessageTraffic): number =>
    (commit.sent[part] - before[part]) / count;
  const [writes, acks, streams] = [average('writes'), average('acks'), average('streams')];
  const messages = writes + acks + streams;
  return {
    commit,
    writes,
    acks,
    streams,
    messages,
    other: average('other'),
    bytes: average('bytes'),
  };
}
