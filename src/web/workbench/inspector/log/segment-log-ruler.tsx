import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { describeSegmentLog, layoutLogRuler } from './ruler-layout.ts';
import { segmentLogWindow } from './segment-log.ts';
import styles from './segment-log-ruler.module.css';

interface SegmentLogRulerProps {
  readonly view: ClusterView;
  readonly segment: SegmentView;
  /** True to label the ruler with its protection group, for a node that has several segments. */
  readonly showsGroup: boolean;
}

const BASELINE_Y = 92;
const PENDING_TICK_HEIGHT_PX = 38;
const TEXT_Y = { above: 16, below: 128 } as const;
/** The vertical extent of the line that connects a label to the ruler. */
const POINTER_Y = { above: [26, 46], below: [97, 111] } as const;

/**
 * Draws a segment's log across the width of the panel. Positions are percentages, so the ruler
 * stretches without scaling its text.
 */
export function SegmentLogRuler({ view, segment, showsGroup }: SegmentLogRulerProps) {
  const log = segmentLogWindow(view, segment);
  const layout = layoutLogRuler(log, showsGroup ? `PG ${segment.group}` : '');
  return (
    <svg
      className={styles['ruler']}
      role="img"
      aria-label={`Redo log of PG ${segment.group} on ${segment.host}: ${describeSegmentLog(log)}`}
    >
      {log.ticks.map(({ lsn, status }, index) => (
        <Tick key={lsn} status={status} at={layout.ticks[index] ?? 0} />
      ))}
      {log.breaks.map(({ after, annulled }, index) => (
        <text
          key={after}
          x={`${layout.breaks[index]}%`}
          y={BASELINE_Y - 5}
          textAnchor="middle"
          data-break={annulled ? 'annulled' : 'left out'}
        >
          {annulled ? '//' : '…'}
        </text>
      ))}
      <line className={styles['baseline']} x1="0" x2="100%" y1={BASELINE_Y} y2={BASELINE_Y} />
      {layout.labels.map(({ kind, row, at, text, anchor }) => (
        <g key={`${kind} ${at}`} data-kind={kind}>
          {kind !== 'complete' && kind !== 'durable' ? null : (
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

/**
 * Draws a stored record that is not yet durable as a tall bar, and a durable or missing record as a
 * thin line.
 */
function Tick({ status, at }: TickProps) {
  const x = `${at}%`;
  if (status === 'durable' || status === 'missing') {
    const height = status === 'durable' ? 17 : 8;
    return <line data-status={status} x1={x} x2={x} y1={BASELINE_Y - height} y2={BASELINE_Y} />;
  }
  return (
    <rect
      data-status={status}
      x={x}
      y={BASELINE_Y - PENDING_TICK_HEIGHT_PX}
      height={PENDING_TICK_HEIGHT_PX}
    />
  );
}
