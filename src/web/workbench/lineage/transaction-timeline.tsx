import { Check } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { describeRecord } from '../../../analysis/requests/row/describe-record.ts';
import {
  TRACE_STAGE_TITLES,
  type TraceStageKind,
  type TransactionTrace,
} from '../../../app/tracing/transaction-trace.ts';
import type { GroupId, LogRecord } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { useTransactionHistory } from '../hooks/use-transaction.ts';
import styles from './step-list.module.css';
import { EntityLink, StepList, StepListItem, TimestampLink } from './step-list.tsx';

/** Shows the stages of a transaction, from its statement to the reply to the client. */
export function TransactionTimeline({ txn }: { readonly txn: TxnId }) {
  const lookup = useTransactionHistory(txn);
  switch (lookup?.kind) {
    case undefined:
      return <p aria-busy="true">Finding the start of this transaction…</p>;
    case 'before-run':
      return (
        <p>
          This transaction finished before the run started. Its writes are part of the initial data.
        </p>
      );
    case 'unknown':
      return <p>No transaction with this ID has started yet.</p>;
    case 'future':
      return (
        <p>
          This transaction starts at <TimestampLink at={lookup.at} sinceUs={null} />.
        </p>
      );
    case 'found':
      return <TimelineStages trace={lookup.trace} />;
  }
}

function TimelineStages({ trace }: { readonly trace: TransactionTrace }) {
  const { txn, session, records, statements, failure } = trace;
  const groups = [...new Set(records.map(({ group }) => group))];
  return (
    <StepList label={`Timeline of transaction ${txn}`}>
      <TimelineStage kind="statement" trace={trace}>
        <code translate="no">{statements.join('; ')}</code>
      </TimelineStage>
      <TimelineStage kind="records" trace={trace}>
        <RedoRecordTable records={records} />
      </TimelineStage>
      <TimelineStage kind="acknowledged" trace={trace}>
        {groups.map((group) => (
          <GroupAcks key={group} group={group} trace={trace} />
        ))}
      </TimelineStage>
      <TimelineStage kind="durable" trace={trace} />
      <TimelineStage kind="returned" trace={trace}>
        {session === null ? null : <p>to {clientOfSession(session)}</p>}
      </TimelineStage>
      <TimelineStage kind="replicas" trace={trace} />
      {failure ? <StepListItem title={failure} failed /> : null}
    </StepList>
  );
}

interface TimelineStageProps {
  readonly kind: TraceStageKind;
  readonly trace: TransactionTrace;
  readonly children?: ReactNode;
}

/** Renders one stage of the timeline, unless the transaction will never reach it. */
function TimelineStage({ kind, trace: { doneAt, stages }, children }: TimelineStageProps) {
  const at = doneAt[kind] ?? null;
  if (!stages.includes(kind)) return null;
  const sinceUs = kind === 'statement' ? null : (doneAt.statement?.timeUs ?? null);
  return (
    <StepListItem
      title={TRACE_STAGE_TITLES[kind]}
      completed={at !== null}
      time={at ? <TimestampLink at={at} sinceUs={sinceUs} /> : null}
    >
      {children}
    </StepListItem>
  );
}

/** Lists a protection group's acks in order of arrival, with the node and time of each. */
const GroupAcks = ({ group, trace }: { group: GroupId; trace: TransactionTrace }) => (
  <div className={styles['group']}>
    <EntityLink kind="group" id={group} />
    <ol className={styles['acks']}>
      {trace.acks
        .filter(({ segment }) => parseSegmentId(segment).group === group)
        .map(({ segment, host, at, completesQuorum }) => (
          <li key={segment} data-completes-quorum={completesQuorum || undefined}>
            <EntityLink kind="node" id={host} />
            <TimestampLink at={at} sinceUs={trace.doneAt.statement?.timeUs ?? null} />
            {completesQuorum ? <Check role="img" aria-label="completes the write quorum" /> : null}
          </li>
        ))}
    </ol>
  </div>
);

/** The number of rows shown until the user clicks "Show more". */
const INITIAL_ROW_COUNT = 8;

/** Lists redo records with the change that each makes and the page it applies to. */
function RedoRecordTable({ records }: { readonly records: readonly LogRecord[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const visible = showsAll ? records : records.slice(0, INITIAL_ROW_COUNT);
  return (
    <>
      <table className={styles['rows']}>
        <tbody>
          {visible.map(({ lsn, page, delta }) => (
            <tr key={lsn}>
              <td>
                <EntityLink kind="record" id={lsn} />
              </td>
              <td>{describeRecord(delta)}</td>
              <td>
                <EntityLink kind="page" id={page} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {visible.length < records.length ? (
        <button type="button" className={styles['link']} onClick={() => setShowsAll(true)}>
          Show {records.length - visible.length} more
        </button>
      ) : null}
    </>
  );
}
