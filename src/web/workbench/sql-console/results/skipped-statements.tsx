import { useEffect, useMemo, useState } from 'react';
import type { SqlHistoryEntry } from '../../../../app/store/app-store.ts';
import { deepEqual } from '../../../../scenario/json-values.ts';
import { readSql } from '../../../../sql/text/read-sql.ts';
import { messagesOf } from '../../../../sql/text/sql-reading.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { chosenInstance } from '../endpoint-choice.tsx';
import styles from '../sql-console.module.css';
import { useReadable } from '../use-readable.ts';

/** Names the statements of a submission's text that did not run, such as those in its prose. */
export function SkippedStatements({ entry }: { readonly entry: SqlHistoryEntry }) {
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
  return messagesOf(reading).map((message) => (
    <p key={message} className={styles['warning']}>
      {message}
    </p>
  ));
}
