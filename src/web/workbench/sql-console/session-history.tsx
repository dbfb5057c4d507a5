import { useEffect, useId, useMemo, useRef } from 'react';
import { UNDONE_OUTCOME } from '../../../app/sql-console/sql-runner.ts';
import type { ResultTable, SqlHistoryEntry, SqlSession } from '../../../app/store/app-store.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../../sim/aurora/volume/topology.ts';
import { formatClockTime } from '../../../text/time.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { useElementSize } from '../../kit/hooks/use-element-size.ts';
import { ExplainRowLocation } from '../lineage/row-location.tsx';
import { WriteForwardingDetails } from './forwarding.tsx';
import { ResultFooter } from './results/result-footer.tsx';
import { ResultRows } from './results/result-rows.tsx';
import { ResultSummary, type ResultSummaryProps } from './results/result-summary.tsx';
import { SkippedStatements } from './results/skipped-statements.tsx';
import { SkipWaitButton, useWaitText } from './results/statement-wait.tsx';
import styles from './sql-console.module.css';

const EXAMPLES: readonly (readonly [label: string, sql: string])[] = [
  ['Read one order', 'SELECT * FROM orders WHERE id = 1010'],
  ['Add an order', "INSERT INTO orders VALUES (901, 'a blue pen')"],
  ['Update the order', "UPDATE orders SET item = 'two pens' WHERE id = 901"],
  ['Find its page', 'EXPLAIN SELECT * FROM orders WHERE id = 901'],
  ['Start a transaction', 'BEGIN'],
];

/** A statement that came from a lesson or a link leaves with its run. */
const isListed = ({ isExternal, outcome }: SqlHistoryEntry): boolean =>
  !isExternal || outcome !== UNDONE_OUTCOME;

export function SessionHistory({ session }: { readonly session: SqlSession }) {
  const box = useRef<HTMLDivElement>(null);
  const history = useMemo(() => session.history.filter(isListed), [session.history]);
  const { width, height } = useElementSize(box) ?? {};
  useEffect(() => {
    // Scroll on every history or size change: an earlier statement may complete later, and a
    // resize rewraps the text. The page itself must not scroll, or the SQL box could leave the window.
    if (width && height && history.length > 0 && box.current) scrollToLatest(box.current);
  }, [history, width, height]);
  return (
    <div ref={box} className={styles['history']} tabIndex={0} role="log" aria-label="Results">
      {history.length === 0 ? <Examples session={session} /> : null}
      {history.map((entry, i) => (
        <Entry
          key={entry.id}
          entry={entry}
          session={session.id}
          isQueued={isWaiting(history[i - 1])}
        />
      ))}
    </div>
  );
}

/** The height of one row with its summary and its cost, in the narrowest column. */
const ONE_ROW_RESULT_PX = 180;

/** The height of a table's heading and one row. */
const MIN_TABLE_PX = 40;

/** Scrolls to the end. If the latest entry does not fit, its result takes precedence over its links. */
function scrollToLatest(box: HTMLElement): void {
  const entry = box.lastElementChild;
  const links = entry?.querySelector('[data-result-links]');
  const result = entry?.children[1];
  const topOf = (element: Element): number =>
    element.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
  // A long result scrolls anyway, so it keeps its links in view if a row fits too.
  const isShort =
    result &&
    links &&
    topOf(links) - topOf(result) <= Math.max(box.clientHeight, ONE_ROW_RESULT_PX);
  const table = [...(entry?.querySelectorAll('table') ?? [])].at(-1);
  // On a phone, the lines under a long table fill the box by themselves.
  const endHidesRows =
    table && topOf(table) + table.offsetHeight - MIN_TABLE_PX < box.scrollHeight - box.clientHeight;
  const first = isShort ? result : endHidesRows && table;
  box.scrollTo({ top: first ? topOf(first) : box.scrollHeight });
}

const isWaiting = (entry: SqlHistoryEntry | undefined): boolean =>
  entry?.outcome.kind === 'waiting';

/**
 * True if the statement waited on a replica because of write forwarding, or if a replica rejected
 * it and forwarding would have let it run.
 */
const involvesForwarding = ({ outcome }: SqlHistoryEntry): boolean =>
  outcome.kind === 'result'
    ? 'waits' in outcome.response
    : outcome.kind === 'problem' && outcome.canForward === true;

function Examples({ session }: { readonly session: SqlSession }) {
  const { store } = usePage();
  return (
    <div className={styles['examples']}>
      <p>
        Example table: <code translate="no">orders (id, item)</code>
      </p>
      <ul>
        {EXAMPLES.map(([label, sql]) => (
          <li key={sql}>
            <button
              type="button"
              title={sql}
              translate="no"
              onClick={() => {
                store.getState().replaceDraft(session.id, sql);
                document.getElementById('sql')?.focus();
              }}
            >
              <span translate="yes">{label}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

const ENDPOINT_NAMES: Readonly<Record<string, string>> = {
  [CLUSTER_ENDPOINT]: 'the writer',
  [RESTORED_INSTANCE_ID]: 'the restored volume',
};

interface EntryProps {
  readonly entry: SqlHistoryEntry;
  readonly session: SqlSession['id'];
  /** True if an earlier statement of the session has no reply yet. */
  readonly isQueued: boolean;
}

function Entry({ entry, session, isQueued }: EntryProps) {
  const { text, endpoint, at, outcome } = entry;
  const statementId = useId();
  const endpointName = ENDPOINT_NAMES[endpoint] ?? endpoint;
  return (
    <article className={styles['entry']} aria-labelledby={statementId}>
      <code
        translate="no"
        id={statementId}
        className={styles['statement']}
        title={`Sent to ${endpointName} at ${formatClockTime(at.timeUs)}`}
      >
        {text}
      </code>
      {outcome.kind === 'waiting' ? (
        <Waiting session={session} isQueued={isQueued} />
      ) : outcome.kind === 'problem' ? (
        <p className={styles['problem']}>{outcome.message}</p>
      ) : (
        <QueryResponse endpoint={endpoint} result={outcome} />
      )}
      <SkippedStatements entry={entry} session={session} />
      {isQueued && isWaiting(entry) ? null : <ResultFooter entry={entry} />}
      {involvesForwarding(entry) ? <WriteForwardingDetails {...entry} /> : null}
    </article>
  );
}

function Waiting({ session, isQueued }: Omit<EntryProps, 'entry'>) {
  const text = useWaitText(session);
  return (
    <p className={styles['summary']}>
      <span className={styles['waiting']}>
        {isQueued ? 'Waiting for the previous statement.' : text}
      </span>{' '}
      {isQueued ? null : <SkipWaitButton session={session} />}
    </p>
  );
}

function QueryResponse({ endpoint, result }: ResultSummaryProps) {
  const { tables } = result;
  // The restored volume's storage is not drawn in the diagram, so there is no page path to show.
  const showsPagePath = ({ isExplain }: ResultTable): boolean =>
    isExplain && endpoint !== RESTORED_INSTANCE_ID;
  return (
    <>
      {tables.map((table, index) =>
        showsPagePath(table) ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: results are in statement order and are never reordered.
          <ExplainRowLocation key={index} rows={table.rows} />
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: results are in statement order and are never reordered.
          <Result key={index} table={table} isLast={index === tables.length - 1} />
        ),
      )}
      {tables.at(-1)?.isExplain ? null : <ResultSummary endpoint={endpoint} result={result} />}
    </>
  );
}

/** `ResultSummary` shows the message of a response's last table. */
function Result({ table, isLast }: { readonly table: ResultTable; readonly isLast: boolean }) {
  const { columns, message, warnings } = table;
  return (
    <>
      {columns.length > 0 ? <ResultRows table={table} /> : null}
      {warnings?.map((warning) => (
        <p key={warning} className={styles['warning']}>
          {`Warning: ${warning}`}
        </p>
      ))}
      {isLast ? null : <p className={styles['summary']}>{message}</p>}
    </>
  );
}
