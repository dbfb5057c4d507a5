import { X } from 'lucide-react';
import {
  TRACE_STAGE_TITLES,
  TRACE_STAGES,
  type TraceStageKind,
  type TransactionTrace,
} from '../../../app/tracing/transaction-trace.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { formatClockTime, formatShortDuration } from '../../../text/time.ts';
import stepStyles from '../../frame/step-bar.module.css';
import { IconButton } from '../../kit/button.tsx';
import { classNames } from '../../kit/class-names.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { useTransactionHistory } from '../hooks/use-transaction.ts';
import styles from './followed-transaction-bar.module.css';

/** Labels short enough for one column. Screen readers and the tooltip use the full title. */
const SHORT_STAGE_LABELS: Readonly<Record<TraceStageKind, string>> = {
  statement: 'Statement',
  records: 'Redo',
  sent: 'Sent',
  stored: 'On disk',
  acknowledged: 'Quorum',
  durable: 'Durable',
  returned: 'Commit',
  replicas: 'Replicas',
  stragglers: 'Last acks',
};

export function FollowedTransactionBar({ txn }: { readonly txn: TxnId }) {
  const { store } = usePage();
  const lookup = useTransactionHistory(txn);
  const { doneAt, failure, stages = TRACE_STAGES } = lookup?.kind === 'found' ? lookup.trace : {};
  const currentStage = doneAt && stages.find((kind) => !doneAt[kind]);
  return (
    <section className={styles['strip']} aria-label={`Following transaction ${txn}`}>
      <p className={styles['title']}>
        Following
        <button
          type="button"
          onClick={() => store.getState().select({ kind: 'transaction', id: String(txn) })}
        >
          transaction {txn}
        </button>
      </p>
      <ol className={classNames(stepStyles['steps'], styles['stages'])}>
        {stages.map((kind) => (
          <StageButton key={kind} kind={kind} times={doneAt} isCurrent={kind === currentStage} />
        ))}
      </ol>
      {failure ? <p className={styles['outcome']}>{failure}</p> : null}
      <IconButton
        label="Stop following"
        icon={X}
        onClick={() => store.getState().followTxn(null)}
      />
    </section>
  );
}

interface StageButtonProps {
  readonly kind: TraceStageKind;
  readonly times: TransactionTrace['doneAt'] | undefined;
  readonly isCurrent: boolean;
}

function StageButton({ kind, times, isCurrent }: StageButtonProps) {
  const [doneAt, startUs] = [times?.[kind] ?? null, times?.statement?.timeUs ?? null];
  const { director } = usePage();
  const title = TRACE_STAGE_TITLES[kind];
  const clock = doneAt ? formatStageTime(doneAt.timeUs, startUs) : isCurrent ? 'now' : '';
  return (
    <li data-state={doneAt ? 'reached' : 'ahead'} aria-current={isCurrent ? 'step' : undefined}>
      <button
        type="button"
        title={doneAt ? `${title}. Go to ${formatClockTime(doneAt.timeUs)}` : title}
        aria-disabled={doneAt === null}
        onClick={() => doneAt && director.seek(doneAt)}
      >
        <b aria-hidden="true">{SHORT_STAGE_LABELS[kind]}</b>
        <span className="visually-hidden">{title}</span>
        <code>{clock}</code>
      </button>
    </li>
  );
}

/** The later stages' times are offsets from the first one's. */
const formatStageTime = (timeUs: number, startUs: number | null): string =>
  startUs === null || timeUs === startUs
    ? formatClockTime(timeUs)
    : `+${formatShortDuration(timeUs - startUs)}`;
