import { useState } from 'react';
import { UNDONE_OUTCOME } from '../../app/replies/sql-runner.ts';
import type { SqlOutcome } from '../../app/store/app-store.ts';
import { useAppState } from '../kit/hooks/page.ts';
import { LinkButton } from '../screen/link-button.tsx';
import { ResultFooter } from '../screen/result-footer.tsx';
import { SqlForm } from '../screen/sql-form.tsx';
import styles from './questions.module.css';

const EXAMPLE_SQL = "UPDATE shop.orders SET item = 'tea' WHERE id = 1000";

/** Returns a short summary of a statement's outcome, for display beside the SQL input. */
function summarizeOutcome(outcome: SqlOutcome | undefined): string {
  // The history also holds statements from other questions. They are not part of this run, so show
  // nothing for them.
  if (outcome === UNDONE_OUTCOME) return '';
  switch (outcome?.kind) {
    case 'waiting':
      return 'no reply yet';
    case 'result':
      return [
        outcome.tables.at(-1)?.message,
        ...outcome.tables.flatMap(({ warnings = [] }) => warnings),
      ].join(' ');
    case 'problem':
      return outcome.message;
    case undefined:
      return '';
  }
}

/** The sandbox's one-line SQL input, which shows the last statement's result beside it. */
export function SandboxSql() {
  // Unlike the session's draft, this text stays in the field after it has run.
  const [text, setText] = useState(EXAMPLE_SQL);
  const session = useAppState(({ sessions, activeSession }) =>
    sessions.find(({ id }) => id === activeSession),
  );
  if (!session) return null;
  const entry = session.history.at(-1);
  const outcome = entry?.outcome;
  return (
    <div className={styles['sandbox']}>
      <SqlForm
        className={styles['sql']}
        session={session}
        value={text}
        onChange={setText}
        example={EXAMPLE_SQL}
      >
        <output aria-live="polite" data-is={outcome?.kind}>
          {summarizeOutcome(outcome)}
        </output>
        <LinkButton type="submit">Run</LinkButton>
      </SqlForm>
      {entry ? <ResultFooter entry={entry} /> : null}
    </div>
  );
}
