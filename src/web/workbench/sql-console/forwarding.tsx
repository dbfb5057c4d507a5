import type { ReactNode } from 'react';
import type { ReplicaWait, SqlHistoryEntry } from '../../../app/store/sql-sessions.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import type { ReadConsistency } from '../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatShortDuration } from '../../../text/time.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { Term } from '../../kit/term.tsx';
import styles from './forwarding.module.css';

const CONSISTENCY_LEVELS = ['eventual', 'session', 'global'] as const;
const SET_CONSISTENCY_PATTERN = /^set [^;]*aurora_replica_read_consistency[^;]*;\s*/i;
const DML_PATTERN = /^(insert|replace|update|delete)\b/i;

/**
 * Shows how long a statement waited on a replica that uses write forwarding, with buttons to retry
 * at other consistency levels. For a write that the replica rejected, offers to forward it.
 */
export function WriteForwardingDetails({ text, outcome }: SqlHistoryEntry) {
  const waits = outcome.kind === 'result' ? outcome.response.waits : undefined;
  if (!waits && !DML_PATTERN.test(text)) return null;
  return (
    <div className={styles['forwarding']}>
      {waits ? (
        <ReplicaWaitList waits={waits} text={text} />
      ) : (
        <RetryAtLevelButton text={text} level="session">
          Forward it to the writer
        </RetryAtLevelButton>
      )}
    </div>
  );
}

/**
 * True for a read with eventual consistency that follows a forwarded write and happened to see that
 * write without waiting.
 */
const sawOwnWriteByChance = (wait: ReplicaWait, index: number, all: readonly ReplicaWait[]) =>
  wait.type === 'read-admitted' &&
  wait.level === 'eventual' &&
  wait.written > 0 &&
  wait.written <= wait.vdl &&
  all[index - 1]?.type === 'forward-answered';

function ReplicaWaitList({ waits, text }: { waits: readonly ReplicaWait[]; text: string }) {
  // A full-width bar represents at least 2.5 ms (a round trip plus a commit), so that bars are
  // comparable across results.
  const fullUs = Math.max(2_500, ...waits.map(({ waitedUs }) => waitedUs));
  const read = waits.find((each) => each.type === 'read-admitted');
  return (
    <>
      <ul aria-label="Wait times on the replica">
        {waits.map((wait, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: waits are in statement order and are never reordered.
          <ReplicaWaitRow key={index} wait={wait} fullUs={fullUs} />
        ))}
      </ul>
      {waits.some(sawOwnWriteByChance) ? (
        <p>
          This time your write reached the replica before your read. That order is not guaranteed,
          so try the statements again.
        </p>
      ) : null}
      {read && SET_CONSISTENCY_PATTERN.test(text) ? (
        <p className={styles['others']}>
          {CONSISTENCY_LEVELS.filter((level) => level !== read.level).map((level) => (
            <RetryAtLevelButton key={level} text={text} level={level}>
              Try {level} consistency
            </RetryAtLevelButton>
          ))}
        </p>
      ) : null}
    </>
  );
}

function ReplicaWaitRow({ wait, fullUs }: { readonly wait: ReplicaWait; readonly fullUs: Micros }) {
  const { kind, waitedUs, replica } = wait;
  const isRead = wait.type === 'read-admitted';
  return (
    <li data-read={isRead || undefined}>
      <span>
        {kind.replaceAll('-', ' ').toUpperCase()}{' '}
        {isRead ? `(${wait.level} consistency)` : 'on the writer'}
      </span>{' '}
      <b>
        {waitedUs === 0 ? 'no wait' : `${isRead ? 'waited ' : ''}${formatShortDuration(waitedUs)}`}
      </b>
      <span className={styles['track']} aria-hidden="true">
        <span style={{ inlineSize: `${(100 * waitedUs) / fullUs}%` }} />
      </span>
      {isRead && wait.written > wait.vdl ? (
        <p>
          The read started before {replica} had your write: {replica} was at{' '}
          <Term name="LSN">LSN</Term> {wait.vdl}, and your write is at LSN {wait.written}.
        </p>
      ) : null}
    </li>
  );
}

interface RetryAtLevelButtonProps {
  readonly text: string;
  readonly level: ReadConsistency;
  readonly children: ReactNode;
}

/** Copies the statements back into the editor, after a SET for the consistency level. */
function RetryAtLevelButton({ text, level, children }: RetryAtLevelButtonProps) {
  const { store } = usePage();
  const fillDraft = (): void => {
    const { activeSession, replaceDraft } = store.getState();
    const set = printStatement({ kind: 'set-consistency', level });
    replaceDraft(activeSession, `${set};\n${text.replace(SET_CONSISTENCY_PATTERN, '')}`);
    document.getElementById('sql')?.focus();
  };
  return (
    <button type="button" onClick={fillDraft}>
      {children}
    </button>
  );
}
