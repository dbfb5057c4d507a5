import { cumsum, least, sum } from 'd3-array';
import type { Experiment } from '../../analysis/lab/experiment.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import {
  type FailedSeed,
  type FuzzBatchResult,
  type FuzzTask,
  runFuzzBatch,
} from '../../verify/fuzz/batch.ts';
import { withStatusFailures } from '../../verify/status-check/fuzz-status.ts';

/** Results summed over all fuzz batches. */
export interface FuzzTotals {
  readonly runs: number;
  readonly full: number;
  readonly events: number;
  readonly commits: number;
  /**
   * A histogram of events per run, in buckets of 1,000. The last bucket also counts all larger
   * runs.
   */
  readonly thousands: readonly number[];
  readonly violations: number;
  /** The failure with the lowest seed, or null if no seed failed. */
  readonly first: FailedSeed | null;
  /**
   * Coverage counters: how often each statechart transition was taken and each refusal reason was
   * returned.
   */
  readonly counts: Readonly<Record<string, number>>;
}

const HISTOGRAM_BUCKETS = 40;

export const EMPTY_FUZZ_TOTALS: FuzzTotals = {
  runs: 0,
  full: 0,
  events: 0,
  commits: 0,
  thousands: new Array<number>(HISTOGRAM_BUCKETS).fill(0),
  violations: 0,
  first: null,
  counts: {},
};

export function addBatchToTotals(totals: FuzzTotals, batch: FuzzBatchResult): FuzzTotals {
  const thousands = [...totals.thousands];
  for (const events of batch.events) {
    const bucket = Math.min(Math.floor(events / 1_000), HISTOGRAM_BUCKETS - 1);
    thousands[bucket] = (thousands[bucket] ?? 0) + 1;
  }
  const counts: Record<string, number> = { ...totals.counts };
  for (const [name, count] of Object.entries(batch.counts))
    counts[name] = (counts[name] ?? 0) + count;
  const failed = totals.first ? [totals.first, ...batch.failed] : batch.failed;
  return {
    runs: totals.runs + batch.runs,
    full: totals.full + batch.full,
    events: totals.events + sum(batch.events),
    commits: totals.commits + sum(batch.commits),
    thousands,
    violations: totals.violations + batch.failed.length,
    first: least(failed, ({ seed }) => seed) ?? null,
    counts,
  };
}

/** Adapts fuzzing to the `Experiment` interface, with one job per seed. */
export const FUZZ_EXPERIMENT: Experiment<FuzzTask, FuzzBatchResult, FuzzTotals> = {
  id: 'fuzz',
  jobCount: ({ from, to }) => to - from + 1,
  runBatch(task, from, to) {
    const part = { ...task, from: task.from + from - 1, to: task.from + to - 1 };
    return withStatusFailures(part, runFuzzBatch(part), describeClusterStatus);
  },
  initialResult: () => EMPTY_FUZZ_TOTALS,
  merge: addBatchToTotals,
};

/** Returns the median number of events per run, in thousands, rounded down. */
export function medianEventsInThousands({ thousands, runs }: FuzzTotals): number {
  return cumsum(thousands).findIndex((below) => below * 2 >= runs);
}

/** Returns the statechart transitions and refusal reasons that no run covered. */
export const uncoveredTransitions = ({ counts }: FuzzTotals): readonly string[] =>
  Object.entries(counts)
    .filter(([, count]) => count === 0)
    .map(([name]) => name)
    .toSorted();

/** Formats the totals as a Markdown table for the documentation. */
export function formatCoverageTable(totals: FuzzTotals): string {
  const rows: readonly (readonly [string, number | string])[] = [
    ['Schedules', totals.runs],
    ['Schedules with at least 20 commits and a fault that had an effect', totals.full],
    ['Events', totals.events],
    ['Commits', totals.commits],
    ['Median events per schedule (rounded down)', medianEventsInThousands(totals) * 1_000],
    ['Violations', totals.violations],
    ['Transitions and refusals covered', Object.values(totals.counts).filter((n) => n > 0).length],
    ['Not covered', uncoveredTransitions(totals).join('; ') || 'none'],
  ];
  return [
    '| Measure | Value |',
    '| --- | --- |',
    ...rows.map(([label, n]) => `| ${label} | ${n} |`),
  ].join('\n');
}
