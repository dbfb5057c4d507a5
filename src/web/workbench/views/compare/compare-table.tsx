import {
  type CommitPair,
  commitPairAt,
  commitPairsUpTo,
} from '../../../../graphics/scene/compare/commit-pairs.ts';
import { formatLatency } from '../../../../graphics/scene/metrics/axis-format.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../../text/format.ts';
import { useAppState, useClusterView, useRunSummary } from '../../../kit/hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import styles from './compare.module.css';
import { CompareStatsTable, LatencySinceFaultNote } from './compare-stats.tsx';
import { buildTransactionWaterfalls, selectedTxnId } from './compared-moment.ts';
import { AuroraOnlyNote, AuroraOnlySettingsNote } from './faults.tsx';
import { PublishedResults } from './published-results.tsx';
import { useComparedRuns } from './use-compared-runs.ts';

const MAX_ROWS = 100;

/**
 * The table version of the compare view: the same statistics, and the transactions committed on
 * both systems, newest first.
 */
export function CompareTable() {
  const { getCommits } = useComparedRuns();
  const view = useClusterView();
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const selected = useAppState((state) => selectedTxnId(state.selection));
  if (!view) return null;
  const commits = getCommits();
  const pairs = commitPairsUpTo(commits, nowUs).slice(-MAX_ROWS).reverse();
  const compare = (pair: CommitPair) => buildTransactionWaterfalls(pair, commits, view, nowUs);
  const selectedPair = commitPairAt(commits, nowUs, selected);
  const current = selectedPair && compare(selectedPair);
  return (
    <div className={styles['table']}>
      <AuroraOnlySettingsNote />
      <AuroraOnlyNote />
      <CompareStatsTable
        getCommits={getCommits}
        hops={{ aurora: current?.aurora.hops ?? null, mysql: current?.mysql?.hops ?? null }}
      />
      <LatencySinceFaultNote getCommits={getCommits} />
      <PublishedResults getCommits={getCommits} />
      <div className={styles['listing']}>
        <DataTable
          caption={`Latest ${formatCount(pairs.length, 'transaction')} committed on both systems, newest first (simulated).`}
          headers={[
            'Transaction',
            'MySQL transaction ID',
            'Committed on both at',
            'Aurora latency (simulated)',
            'MySQL latency (simulated)',
            'Aurora sequential hops (simulated)',
            'MySQL sequential hops (simulated)',
            'Statement',
          ]}
          rows={pairs.map((pair) => {
            const { txn, mysqlTxn, text, aurora, mysql } = compare(pair);
            const atUs = Math.max(pair.aurora.returned.timeUs, pair.mysql.returnedUs);
            return [
              `Transaction\u00a0${txn}`,
              mysqlTxn ?? '–',
              formatClockTime(atUs),
              formatLatency(aurora.waitedUs),
              mysql ? formatLatency(mysql.waitedUs) : '–',
              aurora.hops,
              mysql?.hops ?? '–',
              text.replaceAll(' ', '\u00a0'),
            ];
          })}
        />
      </div>
    </div>
  );
}
