import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import {
  type SegmentAck,
  TRACE_STAGE_TITLES,
  type TraceStageKind,
  type TransactionFailure,
  type TransactionTrace,
} from '../../../app/accounts/following.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { useTransaction } from '../hooks/use-transaction.ts';
import { RecordChanges } from './changes.tsx';
import styles from './way.module.css';
import { StepList, StepListItem, Time, To } from './way.tsx';

/** All that became of a transaction, from its statement to its client's answer. */
export function TransactionTimeline({ txn }: { readonly txn: TxnId }) {
  const lookup = useTransaction(txn);
  switch (lookup?.kind) {
    case undefined:
      return <p aria-busy="true">Finding the start of this transaction…</p>;
    case 'older':
      return (
        <p>
          This transaction finished before the run started. Its writes are part of the initial data.
        </p>
      );
    case 'unknown':
      return <p>No transaction with this ID has started yet.</p>;
    case 'ahead':
      return (
        <p>
          This transaction starts at <Time at={lookup.at} sinceUs={null} />.
        </p>
      );
    case 'told':
      return <TimelineStages following={lookup.trace} />;
  }
}

const FAILURE_LABELS: Readonly<Record<TransactionFailure, string>> = {
  'rolled back': 'Rolled back: later redo records undo its changes',
  lost: 'Lost when the writer failed, and never reported as committed',
  unheard: 'The writer failed before it could reply to the client',
};

function TimelineStages({ following }: { readonly following: TransactionTrace }) {
  const { txn, session, records, acks, stages, failure } = following;
  const groups = [...new Set(records.map(({ group }) => group))];
  const startUs = stages[0]?.doneAt?.timeUs ?? null;
  const [statement] = stages;
  return (
    <StepList label={`Timeline of transaction ${txn}`}>
      <Stage kind="statement" of={following}>
        {statement?.points.map(({ text, at }) => (
          <code key={`${at.timeUs} ${at.n}`}>{text}</code>
        ))}
      </Stage>
      <Stage kind="records" of={following}>
        <RecordChanges records={records} />
      </Stage>
      <Stage kind="acknowledged" of={following}>
        {groups.map((group) => (
          <GroupAcks
            key={group}
            group={group}
            acks={acks.filter(({ segment }) => parseSegmentId(segment).group === group)}
            startUs={startUs}
          />
        ))}
      </Stage>
      <Stage kind="durable" of={following} />
      <Stage kind="returned" of={following}>
        {session === null ? null : <p>to {clientOfSession(session)}</p>}
      </Stage>
      <Stage kind="replicas" of={following} />
      {failure ? <StepListItem title={FAILURE_LABELS[failure]} failed /> : null}
    </StepList>
  );
}

interface StageProps {
  readonly kind: TraceStageKind;
  readonly of: TransactionTrace;
  readonly children?: ReactNode;
}

/** What a way that ended badly did not come to is left out. */
function Stage({ kind, of: { stages, failure }, children }: StageProps) {
  const at = stages.find((stage) => stage.kind === kind)?.doneAt ?? null;
  if (at === null && failure !== null) return null;
  const sinceUs = kind === 'statement' ? null : (stages[0]?.doneAt?.timeUs ?? null);
  return (
    <StepListItem
      title={TRACE_STAGE_TITLES[kind]}
      passed={at !== null}
      time={at ? <Time at={at} sinceUs={sinceUs} /> : null}
    >
      {children}
    </StepListItem>
  );
}

interface GroupAcksProps {
  readonly group: GroupId;
  readonly acks: readonly SegmentAck[];
  readonly startUs: number | null;
}

/** Who answered and when, the first of them first. */
const GroupAcks = ({ group, acks, startUs }: GroupAcksProps) => (
  <div className={styles['group']}>
    <To kind="group" id={group}>
      PG {group}
    </To>
    <ol className={styles['answers']}>
      {acks.map(({ segment, host, at, completesQuorum }) => (
        <li key={segment} data-seals={completesQuorum || undefined}>
          <To kind="node" id={host} mark>
            {host}
          </To>
          <Time at={at} sinceUs={startUs} />
          {completesQuorum ? <Check role="img" aria-label="completes the write quorum" /> : null}
        </li>
      ))}
    </ol>
  </div>
);
