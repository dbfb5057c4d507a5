import { groupOfPage } from '../../../../analysis/requests/row/latest-page.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { formatCount, plural } from '../../../../text/format.ts';
import { useClusterView, useIsEmbedded } from '../../../kit/hooks/page.ts';
import { RowLocation } from '../../lineage/row-location.tsx';
import { EntityLink } from '../../lineage/step-list.tsx';
import styles from '../sql-console.module.css';
import type { SqlResultOutcome } from './result-summary.tsx';

/** Leads from a result to its transaction and its pages. An embed has no inspector to show them in. */
export function ResultDetails({ result }: { readonly result: SqlResultOutcome }) {
  const view = useClusterView();
  const hasInspector = !useIsEmbedded();
  const { txn } = result.response;
  // An EXPLAIN shows its pages as its result.
  const location = view && !result.tables.at(-1)?.isExplain && rowLocationText(result, view);
  return (
    <>
      {txn !== null && hasInspector ? (
        <p className={styles['summary']}>
          Committed as <EntityLink kind="transaction" id={txn} />.
        </p>
      ) : null}
      {location ? <p className={styles['summary']}>{location}</p> : null}
      {location && hasInspector ? <RowLocation pages={result.pages} /> : null}
    </>
  );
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
