import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { useRunSummary } from '../../kit/hooks/page.ts';
import styles from './timeline.module.css';
import { type AbandonedBranchSpan, useTimelineState } from './timeline-state.ts';
import { availabilityAt, describeAvailability, describeIncidentsAt } from './timeline-text.ts';

const ALL_AVAILABLE_TEXT = 'All segments are available.';
const DISCARDED_HISTORY_TEXT = 'History for this period has been discarded.';

/**
 * Shows the hovered time, the latest event up to that time if it is among the recent events, and
 * the availability and incidents at that time.
 */
export function TimelineTooltip({ fraction }: { readonly fraction: number }) {
  const { scale, edgeUs, track, branches } = useTimelineState();
  const recentEvents = useRunSummary((summary) => summary.eventRows);
  const us = scale.toUs(fraction);
  if (us > edgeUs) return <BranchTooltip us={us} branches={branches} />;
  const last = recentEvents.findLast(({ position }) => position.timeUs <= us);
  const level = track && availabilityAt(track, us);
  return (
    <>
      <span className={styles['time']}>{formatClockTime(us)}</span>
      {last ? <span className={styles['detail']}>{last.sentence}</span> : null}
      {track ? (
        <TooltipLine
          text={level ? describeAvailability(level) || ALL_AVAILABLE_TEXT : DISCARDED_HISTORY_TEXT}
        />
      ) : null}
      {track ? <TooltipLine text={describeIncidentsAt(track, us)} /> : null}
    </>
  );
}

interface BranchTooltipProps {
  readonly us: number;
  readonly branches: readonly AbandonedBranchSpan[];
}

/**
 * The tooltip for times that the current run has not reached. Names the abandoned branch that
 * covers the time, if any.
 */
function BranchTooltip({ us, branches }: BranchTooltipProps) {
  const branch = branches.find(({ fromUs, toUs }) => fromUs <= us && us <= toUs);
  if (!branch) return <span className={styles['time']}>Not simulated yet</span>;
  return (
    <>
      <span className={styles['time']}>{formatClockTime(us)}</span>
      <TooltipLine text={`Other branch: ${branch.title}`} />
    </>
  );
}

const TooltipLine = ({ text }: { readonly text: string }) =>
  text === '' ? null : <span className={styles['detail']}>{text}</span>;
