import { Check, X } from 'lucide-react';
import {
  TRACE_STAGE_TITLES,
  type TraceStage,
  type TraceStageKind,
} from '../../../app/accounts/following.ts';
import { formatShortDuration } from '../../../graphics/scene/drawing/amount-words.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { usePage } from '../hooks/page.ts';
import { useTransaction } from '../hooks/use-transaction.ts';
import { IconButton } from '../kit/button.tsx';
import styles from './follow-write.module.css';

/** As long as a column is wide; the whole title is read aloud and shown when pointed at. */
const SHORT: Readonly<Record<TraceStageKind, string>> = {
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

const NOTHING_YET = {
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
};

/** One write on its way: the stages it goes through, each with its own clock. */
export function FollowWrite({ txn }: { readonly txn: TxnId }) {
  const { store } = usePage();
  const lookup = useTransaction(txn);
  const { stages, currentStage } = lookup?.kind === 'told' ? lookup.trace : NOTHING_YET;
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
        {stages.map((stage) => (
          <Stage
            key={stage.kind}
            stage={stage}
            present={stage.kind === currentStage}
            startUs={startUs}
          />
        ))}
      </ol>
      <IconButton
        label="Stop following"
        icon={X}
        onClick={() => store.getState().followTxn(null)}
      />
    </section>
  );
}

interface StageProps {
  readonly stage: TraceStage;
  readonly present: boolean;
  readonly startUs: number | null;
}

function Stage({ stage: { kind, title, done, doneAt, points }, present, startUs }: StageProps) {
  const { player } = usePage();
  const last = points.at(-1);
  const clock = doneAt ? sinceText(doneAt.timeUs, startUs) : present ? 'now' : '';
  const detail = last ? `${title}. ${last.actor}: ${last.text}` : title;
  return (
    <li
      className={styles['stage']}
      data-done={done || undefined}
      aria-current={present ? 'step' : undefined}
    >
      <button
        type="button"
        title={doneAt ? `${detail}. Go to ${formatClockTime(doneAt.timeUs)}` : detail}
        aria-disabled={doneAt === null}
        onClick={() => doneAt && player.seek(doneAt)}
      >
        <i aria-hidden="true">{done ? <Check /> : null}</i>
        <span className={styles['name']} aria-hidden="true">
          {SHORT[kind]}
        </span>
        <span className="visually-hidden">{title}</span>
        <span className={styles['clock']}>{clock}</span>
      </button>
    </li>
  );
}

/** The first stage shows the clock; the others what has passed since. */
const sinceText = (timeUs: number, startUs: number | null): string =>
  startUs === null || timeUs === startUs
    ? formatClockTime(timeUs)
    : `+${formatShortDuration(timeUs - startUs)}`;
