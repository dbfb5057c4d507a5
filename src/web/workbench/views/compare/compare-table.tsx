import {
  type CommitPair,
  commitPairAt,
  commitPairsUpTo,
} from '../../../../graphics/scene/compare/pairs.ts';
import { formatLatency } from '../../../../graphics/scene/metrics/axis-words.ts';
import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../../text/format.ts';
import { useApp, useSummary, useView } from '../../hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import styles from './compare.module.css';
import { Unmatched } from './faults.tsx';
import { Board, SinceFault } from './numbers.tsx';
import { Published } from './published.tsx';
import { shownWait, txnOf } from './shown.ts';
import { useComparison } from './use-comparison.ts';

const MAX_ROWS = 100;

/** Transactions that both systems have answered, newest first, and the same numbers as the picture has. */
export function CompareTable() {
  const { both } = useComparison();
  const view = useView();
  const nowUs = useSummary((summary) => summary.shownUs);
  const selected = useApp((state) => txnOf(state.selection));
  if (!view) return null;
  const commits = both();
  const pairs = commitPairsUpTo(commits, nowUs).slice(-MAX_ROWS).reverse();
  const shown = (pair: CommitPair) => shownWait(pair, commits, view, nowUs);
  const first = commitPairAt(commits, nowUs, selected);
  const now = first && shown(first);
  return (
    <div className={styles['table']}>
      <Unmatched />
      <Board
        both={both}
        hops={{ aurora: now?.aurora.hops ?? null, mysql: now?.mysql?.hops ?? null }}
      />
      <SinceFault both={both} />
      <Published both={both} />
      <div className={styles['listing']}>
        <DataTable
          caption={`Latest ${formatCount(pairs.length, 'transaction')} committed on both systems, newest first (simulated).`}
          heads={[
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
            const { txn, mysqlTxn, text, aurora, mysql } = shown(pair);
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
