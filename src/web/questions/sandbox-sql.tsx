import { useState } from 'react';
import { UNDONE_OUTCOME } from '../../app/replies/sql-runner.ts';
import type { ResultTable, SqlOutcome, SqlSession } from '../../app/store/app-store.ts';
import { useAppState } from '../kit/hooks/page.ts';
import { Disclosure } from '../screen/disclosure.tsx';
import { LinkButton } from '../screen/link-button.tsx';
import { ResultFooter } from '../screen/result-footer.tsx';
import { ResultRows } from '../screen/result-rows.tsx';
import { SqlForm } from '../screen/sql-form.tsx';
import { SkipWaitButton, useWaitText } from '../screen/statement-wait.tsx';
import styles from './questions.module.css';

const EXAMPLE_SQL = "UPDATE shop.orders SET item = 'tea' WHERE id = 1000";

/** A single short row fits on the line of the outcome. */
const MAX_INLINE_CHARS = 48;

function inlineRow({ rows: [row, other] }: ResultTable): string | null {
  const text = row
    ?.map((cell) => (typeof cell === 'string' ? `“${cell}”` : (cell ?? 'NULL')))
    .join(', ');
  return text && !other && text.length <= MAX_INLINE_CHARS ? text : null;
}

function summarizeResult(tables: readonly ResultTable[]): string {
  const last = tables.at(-1);
  const row = last && inlineRow(last);
  const message = last?.columns.length ? `${last.message}${row ? `: ${row}` : ''}.` : last?.message;
  return [message, ...tables.flatMap(({ warnings = [] }) => warnings)].join(' ');
}

/** The history also holds statements that were undone or belong to other questions. */
const latestEntry = (session: SqlSession | undefined) =>
  session?.history.findLast(({ outcome }) => outcome !== UNDONE_OUTCOME);

function outcomeText(outcome: SqlOutcome, waitText: string): string {
  if (outcome.kind === 'waiting') return waitText;
  return outcome.kind === 'problem' ? outcome.message : summarizeResult(outcome.tables);
}

/** The latest statement's outcome. Its rows open over the picture, which has no space to spare. */
function Outcome({ session }: { readonly session: SqlSession }) {
  const { id } = session;
  const waitText = useWaitText(id);
  const entry = latestEntry(session);
  const outcome = entry?.outcome;
  const tables = outcome?.kind === 'result' ? outcome.tables : [];
  const hasHiddenRows = tables.some(
    (table) => table.rows.length > 0 && !(table === tables.at(-1) && inlineRow(table)),
  );
  return (
    <div className={styles['outcome']}>
      <output aria-live="polite" data-is={outcome?.kind}>
        {outcome ? outcomeText(outcome, waitText) : ''}
      </output>
      {outcome?.kind === 'waiting' ? <SkipWaitButton session={id} /> : null}
      {hasHiddenRows ? (
        <Disclosure label="Show rows">
          <div className={styles['rows']} role="group" aria-label="Rows" tabIndex={0}>
            {tables.map((table, index) =>
              // biome-ignore lint/suspicious/noArrayIndexKey: results are in statement order and are never reordered.
              table.columns.length > 0 ? <ResultRows key={index} table={table} /> : null,
            )}
          </div>
        </Disclosure>
      ) : null}
      {entry ? <ResultFooter entry={entry} /> : null}
    </div>
  );
}

/** The sandbox's one-line SQL input, which shows the last statement's result below it. */
export function SandboxSql() {
  const session = useAppState(({ sessions, activeSession }) =>
    sessions.find(({ id }) => id === activeSession),
  );
  // Unlike the session's draft, this text stays in the field after it has run, and after stepping.
  const [text, setText] = useState(() => latestEntry(session)?.text ?? EXAMPLE_SQL);
  if (!session) return null;
  return (
    <div className={styles['sandbox']}>
      <SqlForm
        className={styles['sql']}
        session={session}
        value={text}
        onChange={setText}
        example={EXAMPLE_SQL}
      >
        <LinkButton type="submit">Run</LinkButton>
      </SqlForm>
      <Outcome session={session} />
    </div>
  );
}
