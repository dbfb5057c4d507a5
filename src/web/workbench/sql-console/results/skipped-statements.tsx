import { useEffect, useMemo, useState } from 'react';
import type { SqlHistoryEntry } from '../../../../app/store/app-store.ts';
import { deepEqual } from '../../../../scenario/json-values.ts';
import { readSql } from '../../../../sql/text/read-sql.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import styles from '../sql-console.module.css';

/** Names the statements of a submission's text that did not run, such as those in its prose. */
export function SkippedStatements({ entry }: { readonly entry: SqlHistoryEntry }) {
  const { sqlRunner } = usePage();
  const { id, text, isExternal } = entry;
  const act = useRunSummary(() => sqlRunner.interventionOf(id))?.act;
  const { sql, skipped } = useMemo(() => readSql(text, 'standard'), [text]);
  // A stored run keeps its statements, and an earlier release may have run what is skipped today.
  const [isReadAlike, setReadAlike] = useState(!isExternal);
  useEffect(() => {
    if (!isExternal || act?.op !== 'sql' || skipped.length === 0) return;
    void sqlRunner
      .parse(sql)
      .then((parsed) => setReadAlike(parsed.ok && deepEqual(parsed.value, act.statements)));
  }, [sqlRunner, act, sql, skipped, isExternal]);
  if (!act || !isReadAlike) return null;
  return skipped.map((message) => (
    <p key={message} className={styles['warning']}>
      {message}
    </p>
  ));
}
