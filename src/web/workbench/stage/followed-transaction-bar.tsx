import { Check, X } from 'lucide-react';
import {
  FAILURE_LABELS,
  TRACE_STAGE_TITLES,
  type TraceStage,
  type TraceStageKind,
} from '../../../app/tracing/transaction-trace.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/quantity-text.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { IconButton } from '../../kit/button.tsx';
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

const EMPTY_PROGRESS = {
  stages: (Object.keys(TRACE_STAGE_TITLES) as readonly TraceStageKind[]).map(
    (kind): TraceStage => ({
      kind,
      title: TRACE_STAGE_TITLES[kind],
      done: false,
      doneAt: null,
      points: [],
    }),
  ),
  currentStage: null,
  failure: null,
};

/**
 * Shows the progress of the followed transaction through the stages of a write, with the time at
 * which each stage completed.
 */
export function FollowedTransactionBar({ txn }: { readonly txn: TxnId }) {
  const { store } = usePage();
  const lookup = useTransactionHistory(txn);
  const { stages, currentStage, failure } =
    lookup?.kind === 'found' ? lookup.trace : EMPTY_PROGRESS;
  const startUs = stages.find(({ doneAt }) => doneAt !== null)?.doneAt?.timeUs ?? null;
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
      <ol className={styles['stages']} tabIndex={0}>
        {stages
          .filter(({ done }) => done || !failure)
          .map((stage) => (
            <StageButton
              key={stage.kind}
              stage={stage}
              isCurrent={stage.kind === currentStage}
              startUs={startUs}
            />
          ))}
        {failure ? (
          <li className={styles['outcome']} aria-current="step">
            {FAILURE_LABELS[failure]}
          </li>
        ) : null}
      </ol>
      <IconButton
        label="Stop following"
        icon={X}
        onClick={() => store.getState().followTxn(null)}
      />
    </section>
  );
}

interface StageButtonProps {
  readonly stage: TraceStage;
  readonly isCurrent: boolean;
  readonly startUs: number | null;
}

function StageButton({
  stage: { kind, title, done, doneAt, points },
  isCurrent,
  startUs,
}: StageButtonProps) {
  const { player } = usePage();
  const last = points.at(-1);
  const clock = doneAt ? formatStageTime(doneAt.timeUs, startUs) : isCurrent ? 'now' : '';
  const detail = last ? `${title}. ${last.actor}: ${last.text}` : title;
  return (
    <li
      className={styles['stage']}
      data-done={done || undefined}
      aria-current={isCurrent ? 'step' : undefined}
    >
      <button
        type="button"
        title={doneAt ? `${detail}. Go to ${formatClockTime(doneAt.timeUs)}` : detail}
        aria-disabled={doneAt === null}
        onClick={() => doneAt && player.seek(doneAt)}
      >
        <i aria-hidden="true">{done ? <Check /> : null}</i>
        <span className={styles['name']} aria-hidden="true">
          {SHORT_STAGE_LABELS[kind]}
        </span>
        <span className="visually-hidden">{title}</span>
        <span className={styles['clock']}>{clock}</span>
      </button>
    </li>
  );
}

/**
 * Formats the first stage's time as an absolute time, and later stages' times as offsets from it.
 */
const formatStageTime = (timeUs: number, startUs: number | null): string =>
  startUs === null || timeUs === startUs
    ? formatClockTime(timeUs)
    : `+${formatShortDuration(timeUs - startUs)}`;
