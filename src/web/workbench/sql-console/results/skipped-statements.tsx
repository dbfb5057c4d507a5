import { useEffect, useMemo, useState } from 'react';
import { submitSqlDraft } from '../../../../app/sql-console/answer-now.ts';
import type { SqlHistoryEntry } from '../../../../app/store/app-store.ts';
import { deepEqual } from '../../../../base/json-values.ts';
import type { SessionId } from '../../../../sim/database/ids.ts';
import { readSql } from '../../../../sql/text/read-sql.ts';
import { describeSkippedSql, messagesOf } from '../../../../sql/text/sql-reading.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { LinkButton } from '../../../kit/link-button.tsx';
import { chosenInstance } from '../endpoint-choice.tsx';
import { confirmDraft } from '../preview/confirm-draft.ts';
import styles from '../sql-console.module.css';
import { useReadable } from '../use-readable.ts';

interface SkippedProps {
  readonly entry: SqlHistoryEntry;
  readonly session: SessionId;
}

/** Names the statements of a submission's text that did not run, such as those in its prose. */
export function SkippedStatements({ entry, session }: SkippedProps) {
  const { sqlRunner } = usePage();
  const { id, text, isExternal } = entry;
  const act = useRunSummary(() => sqlRunner.interventionOf(id))?.act;
  const readable = useReadable(text) ? text : '';
  const instance = act?.op === 'sql' ? chosenInstance(act.endpoint) : undefined;
  const reading = useMemo(() => readSql(readable, 'standard', instance), [readable, instance]);
  // A stored run keeps its statements, and an earlier release may have run what is skipped today.
  const [isReadAlike, setReadAlike] = useState(!isExternal);
  useEffect(() => {
    if (!isExternal || act?.op !== 'sql' || messagesOf(reading).length === 0) return;
    void sqlRunner
      .parse(reading.sql)
      .then((parsed) => setReadAlike(parsed.ok && deepEqual(parsed.value, act.statements)));
  }, [sqlRunner, act, reading, isExternal]);
  if (!act || !isReadAlike) return null;
  return (
    <>
      {messagesOf(reading).map((message) => (
        <p key={message} className={styles['warning']}>
          {message}
        </p>
      ))}
      {describeSkippedSql(reading).length > 0 && <PreviewLink {...{ entry, session }} />}
    </>
  );
}

/** A text that only queries runs at once, so this is the way to run a change that its prose mentions. */
function PreviewLink({ entry, session }: SkippedProps) {
  const page = usePage();
  const previewAndRun = async (): Promise<void> => {
    const instance = chosenInstance(entry.endpoint);
    const text = await confirmDraft(page, entry.text, instance, { isRequested: true });
    if (text === null) return;
    const { sessions, setDraft } = page.store.getState();
    setDraft(session, text);
    const submitted = submitSqlDraft(page, session);
    // The runner has taken the text, so the field gets back what the user had typed.
    setDraft(session, sessions.find(({ id }) => id === session)?.draft ?? '');
    await submitted;
  };
  return (
    <div className={styles['links']}>
      <LinkButton onClick={() => void previewAndRun()}>Edit in the preview</LinkButton>
    </div>
  );
}
