import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { segmentLogWindow } from './copy-log.ts';
import styles from './copy-ruler.module.css';
import { logMarks, logSentence } from './log-marks.ts';

interface SegmentLogRulerProps {
  readonly view: ClusterView;
  readonly segment: SegmentView;
  /** Its machine has several. */
  readonly isOneOfMany: boolean;
}

const BASELINE_Y = 92;
const TALL_PX = 38;
const TEXT_Y = { above: 16, below: 128 } as const;
/** From the ruler to what is said of a place on it. */
const POINTER_Y = { above: [26, 46], below: [97, 111] } as const;

/** The log of one copy, as wide as the panel: places are shares of its width, so that type keeps its size. */
export function SegmentLogRuler({ view, segment, isOneOfMany }: SegmentLogRulerProps) {
  const log = segmentLogWindow(view, segment);
  const marks = logMarks(log, isOneOfMany ? `PG ${segment.group}` : '');
  return (
    <svg
      className={styles['ruler']}
      role="img"
      aria-label={`Redo log of PG ${segment.group} on ${segment.host}: ${logSentence(log)}`}
    >
      {log.ticks.map(({ lsn, status }, index) => (
        <Tick key={lsn} status={status} at={marks.ticks[index] ?? 0} />
      ))}
      {log.breaks.map(({ after, annuls }, index) => (
        <text
          key={after}
          x={`${marks.breaks[index]}%`}
          y={BASELINE_Y - 5}
          textAnchor="middle"
          data-break={annuls ? 'annulled' : 'left out'}
        >
          {annuls ? '//' : '…'}
        </text>
      ))}
      <line className={styles['ground']} x1="0" x2="100%" y1={BASELINE_Y} y2={BASELINE_Y} />
      {marks.labels.map(({ of, row, at, text, anchor }) => (
        <g key={`${of} ${at}`} data-of={of}>
          {of !== 'complete' && of !== 'safe' ? null : (
            <line x1={`${at}%`} x2={`${at}%`} y1={POINTER_Y[row][0]} y2={POINTER_Y[row][1]} />
          )}
          <text x={`${at}%`} y={TEXT_Y[row]} textAnchor={anchor}>
            {text}
          </text>
        </g>
      ))}
    </svg>
  );
}

interface TickProps {
  readonly status: ReturnType<typeof segmentLogWindow>['ticks'][number]['status'];
  readonly at: number;
}

/** Changes that are not safe yet stand tall, the others are ticks. */
function Tick({ status, at }: TickProps) {
  const x = `${at}%`;
  if (status === 'safe' || status === 'missing') {
    const height = status === 'safe' ? 17 : 8;
    return <line data-stands={status} x1={x} x2={x} y1={BASELINE_Y - height} y2={BASELINE_Y} />;
  }
  return <rect data-stands={status} x={x} y={BASELINE_Y - TALL_PX} height={TALL_PX} />;
}
