import type { SqlHistoryEntry, SqlOutcome } from '../../../../app/store/app-store.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../../../sim/aurora/volume/topology.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import styles from '../sql-console.module.css';

export type SqlResultOutcome = Extract<SqlOutcome, { readonly kind: 'result' }>;

export interface ResultSummaryProps {
  readonly endpoint: SqlHistoryEntry['endpoint'];
  readonly result: SqlResultOutcome;
}

/** Summarizes a result: its row count, its latency, and the instance that served a query. */
export function ResultSummary({ endpoint, result }: ResultSummaryProps) {
  const { tables, response } = result;
  const [last, latency] = [tables.at(-1), formatShortDuration(response.latencyUs)];
  const text = last?.columns.length
    ? `${last.message} in ${latency}${sourceText(endpoint, result)}`
    : `${last?.message ?? ''}${response.txn === null ? '' : ` Committed. Round trip: ${latency}.`}`;
  return <p className={styles['outcome']}>{text}</p>;
}

function sourceText(endpoint: string, { response: { from, waits } }: SqlResultOutcome): string {
  if (from === RESTORED_INSTANCE_ID) return ', from the restored volume.';
  if (waits?.at(-1)?.type === 'forward-answered') return `, forwarded through ${from}.`;
  return `, from ${endpoint === CLUSTER_ENDPOINT ? 'the writer' : from}.`;
}
