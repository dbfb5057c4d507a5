import { quantile } from 'd3-array';
import type { AckedCommit } from '../../../analysis/history/commits/acked-commits.ts';
import type { AuroraCommitHistory } from '../../../analysis/history/commits/aurora-commits.ts';
import type { MysqlCommit } from '../../../analysis/history/commits/mysql-commits.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { CommitHistories } from './commit-pairs.ts';

/** What one system's commits cost up to a moment; null for what nothing is known of yet. */
export interface CommitStats {
  readonly commits: number;
  /** Older ones of either system are gone: both are counted from the same moment on. */
  readonly isPartial: boolean;
  /** Writes that leave the database instance: on Aurora one for each copy, as the paper counts them. */
  readonly ios: number | null;
  /** Writes to disk of all copies: six segments, or four volumes. */
  readonly storedIos: number | null;
  readonly bytes: number | null;
  readonly p50Us: Micros | null;
  readonly p99Us: Micros | null;
  /** How long the latest recovery took. */
  readonly recoveryUs: Micros | null;
}

/** A commit as both kinds have it. */
interface CommitSample {
  readonly queuedUs: Micros;
  readonly waitedUs: Micros;
  readonly ios: number;
  readonly storedIos: number;
  readonly bytes: number;
}

const auroraSample = ({ queuedUs, waitedUs, sent, stored }: AckedCommit): CommitSample => ({
  queuedUs,
  waitedUs,
  ios: sent.writes,
  storedIos: stored,
  bytes: sent.bytes,
});
const mysqlSample = ({ queuedUs, waitedUs, written }: MysqlCommit): CommitSample => ({
  queuedUs,
  waitedUs,
  ...written,
});

const samplesUpTo = ({ aurora, mysql }: CommitHistories, nowUs: Micros) => ({
  aurora: aurora.all.filter(({ returned }) => returned.timeUs <= nowUs).map(auroraSample),
  mysql: mysql.all.filter(({ returnedUs }) => returnedUs <= nowUs).map(mysqlSample),
});

const latencyQuantile = (samples: readonly CommitSample[], p: number): Micros | null =>
  quantile(samples, p, ({ waitedUs }) => waitedUs) ?? null;

/** For each of the commits; where older ones are gone, what was written for those is left out. */
function averagePerCommit(
  samples: readonly CommitSample[],
  isComplete: boolean,
  getTotal: (commit: CommitSample) => number,
): number | null {
  const [first, last] = [samples[0], samples.at(-1)];
  if (!first || !last) return null;
  if (isComplete) return getTotal(last) / samples.length;
  return samples.length === 1 ? null : (getTotal(last) - getTotal(first)) / (samples.length - 1);
}

interface HistoryInfo {
  readonly isComplete: boolean;
  readonly recoveries: AuroraCommitHistory['recoveries'];
}

function computeStats(
  samples: readonly CommitSample[],
  { isComplete, recoveries }: HistoryInfo,
  nowUs: Micros,
) {
  return {
    ios: averagePerCommit(samples, isComplete, ({ ios }) => ios),
    storedIos: averagePerCommit(samples, isComplete, ({ storedIos }) => storedIos),
    bytes: averagePerCommit(samples, isComplete, ({ bytes }) => bytes),
    p50Us: latencyQuantile(samples, 0.5),
    p99Us: latencyQuantile(samples, 0.99),
    recoveryUs: recoveries.findLast(({ atUs }) => atUs <= nowUs)?.tookUs ?? null,
  };
}

/** Both systems over the run so far, or over what is kept of it. */
export function commitStatsAt(
  histories: CommitHistories,
  nowUs: Micros,
): Readonly<Record<'aurora' | 'mysql', CommitStats>> {
  const samples = samplesUpTo(histories, nowUs);
  // The quicker system loses its older commits sooner: counted over all that is kept, it would seem the slower.
  const partial = (['aurora', 'mysql'] as const).filter((side) => !histories[side].isComplete);
  const fromUs = Math.max(0, ...partial.map((side) => samples[side][0]?.queuedUs ?? 0));
  const statsFor = (side: 'aurora' | 'mysql'): CommitStats => ({
    ...computeStats(samples[side], histories[side], nowUs),
    commits: samples[side].filter(({ queuedUs }) => queuedUs >= fromUs).length,
    isPartial: partial.length > 0,
  });
  return { aurora: statsFor('aurora'), mysql: statsFor('mysql') };
}

/** The median commit before something was done and since; null where none began to wait. */
export interface MedianLatencyChange {
  readonly beforeUs: Micros | null;
  readonly afterUs: Micros | null;
}

/** What changed on both systems when something was done, up to a moment. */
export function latencyChangesAt(
  histories: CommitHistories,
  interventionUs: Micros,
  nowUs: Micros,
): Readonly<Record<'aurora' | 'mysql', MedianLatencyChange>> {
  const { aurora, mysql } = samplesUpTo(histories, nowUs);
  const changeOf = (samples: readonly CommitSample[]): MedianLatencyChange => ({
    beforeUs: latencyQuantile(
      samples.filter(({ queuedUs }) => queuedUs < interventionUs),
      0.5,
    ),
    afterUs: latencyQuantile(
      samples.filter(({ queuedUs }) => queuedUs >= interventionUs),
      0.5,
    ),
  });
  return { aurora: changeOf(aurora), mysql: changeOf(mysql) };
}
