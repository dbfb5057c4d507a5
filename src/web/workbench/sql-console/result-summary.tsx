import { useState } from 'react';
import { groupOfPage } from '../../../analysis/history/row/latest-page.ts';
import type { SqlHistoryEntry, SqlOutcome } from '../../../app/store/app-store.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/quantity-text.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../../sim/aurora/volume/topology.ts';
import { formatCount, plural } from '../../../text/format.ts';
import { useClusterView } from '../../kit/hooks/page.ts';
import { TermText } from '../../kit/term-text.tsx';
import { RowLocation } from '../lineage/row-location.tsx';
import { EntityLink } from '../lineage/step-list.tsx';
import styles from './sql-console.module.css';

type SqlResultOutcome = Extract<SqlOutcome, { readonly kind: 'result' }>;

/**
 * The results whose row location is expanded. Kept outside React so that a result stays expanded
 * when the user follows a link to another panel and returns.
 */
const expandedResults = new WeakSet<SqlResultOutcome>();

export interface ResultSummaryProps {
  readonly endpoint: SqlHistoryEntry['endpoint'];
  readonly result: SqlResultOutcome;
}

/**
 * Summarizes a result: the row count, the latency, the instance that served it, and the location of
 * the rows.
 */
export function ResultSummary({ endpoint, result }: ResultSummaryProps) {
  const { tables, response, pages } = result;
  const view = useClusterView();
  const [isOpen, setOpen] = useState(expandedResults.has(result));
  const toggle = (): void => {
    if (isOpen) expandedResults.delete(result);
    else expandedResults.add(result);
    setOpen(!isOpen);
  };
  const last = tables.at(-1);
  const locationText = view && rowLocationText(result, view);
  return (
    <>
      <p className={styles['summary']}>
        {last && last.columns.length > 0 ? (
          <>
            {last.message} in {formatShortDuration(response.latencyUs)}
            <TermText text={sourceText(endpoint, result)} />
          </>
        ) : (
          <>
            {last?.message} <CommitSummary result={result} />
          </>
        )}{' '}
        {locationText ? (
          <button type="button" aria-expanded={isOpen} onClick={toggle}>
            {locationText}
          </button>
        ) : null}
      </p>
      {isOpen ? <RowLocation pages={pages} /> : null}
    </>
  );
}

/** For a write, shows the commit latency and links to the transaction. */
const CommitSummary = ({ result: { response } }: Pick<ResultSummaryProps, 'result'>) =>
  response.txn === null ? null : (
    <>
      Committed in {formatShortDuration(response.latencyUs)}, as{' '}
      <EntityLink kind="transaction" id={response.txn} />.
    </>
  );

function sourceText(endpoint: string, { response: { from, waits } }: SqlResultOutcome): string {
  if (from === RESTORED_INSTANCE_ID) return ', from the restored volume.';
  if (waits?.at(-1)?.type === 'forward-answered') return `, forwarded through ${from}.`;
  return `, from ${endpoint === CLUSTER_ENDPOINT ? 'the writer' : from}.`;
}

/**
 * Describes the page that holds the rows, or how many pages could hold them. Returns null if the
 * statement involved no leaf page.
 */
function rowLocationText({ pages, tables }: SqlResultOutcome, view: ClusterView): string | null {
  const leaves = pages.filter(({ kind }) => kind === 'leaf');
  const [leaf, other] = leaves;
  if (!leaf) return null;
  if (other) return `Matching rows can be on ${formatCount(leaves.length, 'page')}.`;
  const group = groupOfPage({ view }, leaf.page);
  const locationText = `on page ${leaf.page}${group ? `, in protection group ${group.id}` : ''}.`;
  if (leaf.transaction === null) return `A matching row would be ${locationText}`;
  return `${plural(Math.max(1, tables[0]?.rows.length ?? 0), 'The row is', 'The rows are')} ${locationText}`;
}
