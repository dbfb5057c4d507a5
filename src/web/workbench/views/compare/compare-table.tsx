import { commitPairAt, commitPairsUpTo } from '../../../../analysis/compare/commit-pairs.ts';
import { formatCount } from '../../../../text/format.ts';
import { formatClockTime, formatLatency } from '../../../../text/time.ts';
import { useAppState, useClusterView, useRunSummary } from '../../../kit/hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import styles from './compare.module.css';
import { CompareStatsTable, LatencySinceFaultNote } from './compare-stats.tsx';
import { compareCommits, selectedTxnId } from './compared-moment.ts';
import { AuroraOnlyNote, AuroraOnlySettingsNote } from './faults.tsx';
import { PublishedResults } from './published-results.tsx';
import { useComparedRuns, useMysqlAccount } from './use-compared-runs.ts';

const MAX_ROWS = 100;

export function CompareTable() {
  const { getCommits } = useComparedRuns();
  useMysqlAccount();
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const selected = useAppState((state) => selectedTxnId(state.selection));
  const view = useClusterView();
  if (!view) return null;
  const commits = getCommits();
  const pairs = commitPairsUpTo(commits, nowUs).slice(-MAX_ROWS).reverse();
  const selectedPair = commitPairAt(commits, nowUs, selected);
  const current = selectedPair && compareCommits(selectedPair, view, nowUs);
  return (
    <div className={styles['table']}>
      <AuroraOnlySettingsNote />
      <AuroraOnlyNote />
      <CompareStatsTable getCommits={getCommits} transaction={current} />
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
            const { txn, aurora, mysql } = compareCommits(pair, view, nowUs);
            const atUs = Math.max(pair.aurora.returned.timeUs, pair.mysql.returnedUs);
            return [
              `Transaction\u00a0${txn}`,
              pair.mysql.txn,
              formatClockTime(atUs),
              formatLatency(aurora.waitedUs),
              mysql ? formatLatency(mysql.waitedUs) : '–',
              aurora.hops,
              mysql?.hops ?? '–',
              pair.mysql.text.replaceAll(' ', '\u00a0'),
            ];
          })}
        />
      </div>
    </div>
  );
}
