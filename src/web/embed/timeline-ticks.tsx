import { eventTimelineOf } from '../frame/event-timeline.ts';
import styles from '../frame/playback-bar.module.css';
import { useSandbox, useSandboxState } from '../kit/hooks/sandbox.ts';
import { timelineMarksOf } from './timeline-marks.ts';

const WIDTH = 1_000;

/** An embed keeps the plain slider, with a tick mark above it for each fault and below it for each commit. */
export function TimelineTicks() {
  const { playing } = useSandbox();
  const marks = timelineMarksOf(playing);
  const { max, faults, commits } = useSandboxState(({ screen }) => {
    // The list of steps hides the slider.
    if (!screen || screen.steps) return { max: 1, faults: [], commits: [] };
    const length = eventTimelineOf(playing.player).read().max;
    // Closer ticks would overlap.
    return { max: length, ...marks.get(length / WIDTH) };
  });
  const ticks = (counts: readonly number[], y: number, height: number): string =>
    counts.map((count) => `M${(count * (WIDTH / max)).toFixed(1)} ${y}v${height}`).join('');
  return (
    <svg viewBox={`0 0 ${WIDTH} 24`} preserveAspectRatio="none" aria-hidden="true">
      <path className={styles['fault']} d={ticks(faults, 0, 8)} />
      <path className={styles['committed']} d={ticks(commits, 17, 6)} />
    </svg>
  );
}
