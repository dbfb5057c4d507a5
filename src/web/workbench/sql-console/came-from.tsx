import { useState } from 'react';
import type { HistoryEntry, SqlOutcome } from '../../../app/store/app-store.ts';
import { durationText } from '../../../graphics/scene/drawing/amount-words.ts';
import { groupOfPage } from '../../../lessons/questions/newest-page.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER, RESTORED } from '../../../sim/aurora/volume/topology.ts';
import { formatCount, plural } from '../../../text/format.ts';
import { useView } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import { TermText } from '../kit/term-text.tsx';
import { To } from '../way/way.tsx';
import styles from './sql-console.module.css';

const LazyPagesPath = loadedLater(async () => (await import('../way/pages-way.tsx')).RowLocation);

export type Answered = Extract<SqlOutcome, { readonly kind: 'result' }>;

/** Whoever follows a way to a thing, which another panel shows, finds it open when they come back. */
const expandedResults = new WeakSet<Answered>();

interface CameFromProps {
  readonly endpoint: HistoryEntry['endpoint'];
  readonly answered: Answered;
}

/** In a line or two: how much there is, how long it took, who had it, and where it is. */
export function CameFrom({ endpoint, answered }: CameFromProps) {
  const { tables, heard, pages } = answered;
  const view = useView();
  const [isOpen, setOpen] = useState(expandedResults.has(answered));
  const turn = (): void => {
    if (isOpen) expandedResults.delete(answered);
    else expandedResults.add(answered);
    setOpen(!isOpen);
  };
  const last = tables.at(-1);
  const place = view && placeText(answered, view);
  return (
    <>
      <p className={styles['by']}>
        {last && last.columns.length > 0 ? (
          <>
            {last.sentence} in {durationText(heard.afterUs)}
            <TermText text={sourceText(endpoint, answered)} />
          </>
        ) : (
          <>
            {last?.sentence} <Committed answered={answered} />
          </>
        )}{' '}
        {place ? (
          <button type="button" aria-expanded={isOpen} onClick={turn}>
            {place}
          </button>
        ) : null}
      </p>
      {isOpen ? <LazyPagesPath pages={pages} /> : null}
    </>
  );
}

/** What was written has a way of its own. */
const Committed = ({ answered: { heard } }: Pick<CameFromProps, 'answered'>) =>
  heard.txn === null ? null : (
    <>
      Committed in {durationText(heard.afterUs)}, as{' '}
      <To kind="transaction" id={heard.txn}>
        transaction {heard.txn}
      </To>
      .
    </>
  );

function sourceText(endpoint: string, { heard: { from, fetched, waits } }: Answered): string {
  if (from === RESTORED) return ', from the restored volume.';
  if (waits?.at(-1)?.type === 'forward-answered') return `, forwarded through ${from}.`;
  const who = endpoint === CLUSTER ? 'the writer' : from;
  return fetched ? `: ${who} read the page from storage.` : `, from ${who}’s buffer cache.`;
}

/** The page of the rows, or how many such rows may be on; null where none were looked for. */
function placeText({ pages, tables }: Answered, view: ClusterView): string | null {
  const leaves = pages.filter(({ kind }) => kind === 'leaf');
  const [leaf, other] = leaves;
  if (!leaf) return null;
  if (other) return `Matching rows can be on ${formatCount(leaves.length, 'page')}.`;
  const group = groupOfPage({ view }, leaf.page);
  const place = `on page ${leaf.page}${group ? `, in protection group ${group.id}` : ''}.`;
  if (leaf.transaction === null) return `A matching row would be ${place}`;
  return `${plural(Math.max(1, tables[0]?.rows.length ?? 0), 'The row is', 'The rows are')} ${place}`;
}
