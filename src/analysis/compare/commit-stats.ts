import { quantile } from 'd3-array';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { AckedCommit } from '../writes/acked-commits.ts';
import type { CommitHistories } from './commit-pairs.ts';
import type { CumulativeWrites } from './mysql-commits.ts';
import { type MysqlCommit, waitWithoutBinlogUs } from './mysql-commits.ts';

/**
 * The cost and latency of one system's commits up to a given time. I/Os and bytes are averages per
 * commit. A field is null if there is no data for it yet.
 */
export interface CommitStats {
  readonly commits: number;
  /**
   * True if either history has dropped older commits. All figures are then counted from the same start
   * time on both systems.
   */
  readonly isPartial: boolean;
  /** When the oldest commit that the figures cover began. Absent if they cover the whole run. */
  readonly fromUs?: Micros;
  /** Where both systems' figures end. It is before the moment shown while MySQL catches up. */
  readonly toUs: Micros;
  /**
   * Writes that leave the database instance. On Aurora, each of the six copies counts as one, as in
   * the paper.
   */
  readonly ios: number | null;
  /** Disk writes across all copies: six segments on Aurora, four volumes on MySQL. */
  readonly storedIos: number | null;
  /** The bytes sent over the network to all copies, which is also what the story counts. */
  readonly bytes: number | null;
  readonly p50Us: Micros | null;
  readonly p99Us: Micros | null;
  readonly p50WithoutBinlogUs: Micros | null;
}

/** A commit in a form common to both systems. `ios`, `storedIos` and `bytes` are running totals. */
interface CommitSample extends CumulativeWrites {
  readonly queuedUs: Micros;
  readonly waitedUs: Micros;
  readonly withoutBinlogUs: Micros;
}

const auroraSample = ({ queuedUs, waitedUs, sent, stored }: AckedCommit): CommitSample => ({
  queuedUs,
  waitedUs,
  withoutBinlogUs: waitedUs,
  ios: sent.writes,
  storedIos: stored,
  bytes: sent.bytes,
});
const mysqlSample = (commit: MysqlCommit): CommitSample => ({
  queuedUs: commit.queuedUs,
  waitedUs: commit.waitedUs,
  withoutBinlogUs: waitWithoutBinlogUs(commit),
  ...commit.written,
});

/** The histories start and end at different times, so this takes the period that both cover. */
function samplesUpTo({ aurora, mysql, mysqlReachedUs }: CommitHistories, nowUs: Micros) {
  const starts = [aurora, mysql].flatMap(({ isComplete, all, startUs }) =>
    isComplete ? [] : (all[0]?.queuedUs ?? startUs),
  );
  const fromUs = Math.max(0, ...starts);
  const toUs = Math.min(nowUs, mysqlReachedUs);
  const isCovered = (queuedUs: Micros, returnedUs: Micros) =>
    fromUs <= queuedUs && returnedUs <= toUs;
  return {
    fromUs,
    toUs,
    isPartial: starts.length > 0,
    aurora: aurora.all
      .filter((each) => isCovered(each.queuedUs, each.returned.timeUs))
      .map(auroraSample),
    mysql: mysql.all.filter((each) => isCovered(each.queuedUs, each.returnedUs)).map(mysqlSample),
  };
}

const latencyQuantile = (samples: readonly CommitSample[], p: number): Micros | null =>
  quantile(samples, p, ({ waitedUs }) => waitedUs) ?? null;

/**
 * Returns the average per commit of a running total. If older commits were dropped from the
 * history, their share of the total is excluded.
 */
function averagePerCommit(
  samples: readonly CommitSample[],
  isComplete: boolean,
  total: keyof CumulativeWrites,
): number | null {
  const [first, last] = [samples[0], samples.at(-1)];
  if (!first || !last) return null;
  if (isComplete) return last[total] / samples.length;
  return samples.length === 1 ? null : (last[total] - first[total]) / (samples.length - 1);
}

/** Covers the commits up to `nowUs` that both histories retain. */
export function commitStatsAt(
  histories: CommitHistories,
  nowUs: Micros,
): Readonly<Record<'aurora' | 'mysql', CommitStats>> {
  const samples = samplesUpTo(histories, nowUs);
  const { fromUs, toUs, isPartial } = samples;
  // MySQL sends a commit's pages later, so its bytes are counted up to the period's end.
  const latest = samples.mysql.pop();
  if (latest) samples.mysql.push({ ...latest, bytes: histories.mysql.bytesSentBy(toUs) });
  const statsFor = (side: 'aurora' | 'mysql'): CommitStats => ({
    ios: averagePerCommit(samples[side], !isPartial, 'ios'),
    storedIos: averagePerCommit(samples[side], !isPartial, 'storedIos'),
    bytes: averagePerCommit(samples[side], !isPartial, 'bytes'),
    p50Us: latencyQuantile(samples[side], 0.5),
    p99Us: latencyQuantile(samples[side], 0.99),
    p50WithoutBinlogUs: quantile(samples[side], 0.5, (each) => each.withoutBinlogUs) ?? null,
    commits: samples[side].length,
    toUs,
    isPartial,
    ...(isPartial && { fromUs }),
  });
  return { aurora: statsFor('aurora'), mysql: statsFor('mysql') };
}

/** Returns how long each system's latest recovery took. Landmarks are kept for the whole run. */
export function lastRecoveriesAt(
  landmarks: readonly AuroraEvent[],
  { recoveries }: CommitHistories['mysql'],
  nowUs: Micros,
): Readonly<Record<'aurora' | 'mysql', Micros | null>> {
  const notes = landmarks.flatMap((event) => (event.timeUs <= nowUs ? event.notes : []));
  return {
    aurora: notes.findLast((note) => note.type === 'volume-opened')?.tookUs ?? null,
    mysql: recoveries.findLast(({ atUs }) => atUs <= nowUs)?.tookUs ?? null,
  };
}

/** A value is null if no commit started in that period. */
export interface MedianLatencyChange {
  readonly beforeUs: Micros | null;
  readonly afterUs: Micros | null;
}

/** Returns each system's median commit latency before and after `interventionUs`. */
export function latencyChangesAt(
  histories: CommitHistories,
  interventionUs: Micros,
  nowUs: Micros,
): Readonly<Record<'aurora' | 'mysql', MedianLatencyChange>> {
  const { aurora, mysql } = samplesUpTo(histories, nowUs);
  const changeOf = (samples: readonly CommitSample[]): MedianLatencyChange => {
    const before = samples.filter(({ queuedUs }) => queuedUs < interventionUs);
    const after = samples.filter(({ queuedUs }) => queuedUs >= interventionUs);
    return { beforeUs: latencyQuantile(before, 0.5), afterUs: latencyQuantile(after, 0.5) };
  };
  return { aurora: changeOf(aurora), mysql: changeOf(mysql) };
}
