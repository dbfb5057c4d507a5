import { type PointerEvent, useEffect, useMemo, useRef, useState } from 'react';
import type { TimelineData } from '../../../analysis/history/timeline/timeline-history.ts';
import { divergenceTimeUs } from '../../../app/selectors/timeline-data-reader.ts';
import { resolveThemeColors } from '../../../graphics/scene/theme/palettes.ts';
import {
  formatClockTime,
  formatSpokenClockTime,
} from '../../../sim/aurora/narration/clock-text.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import { useAppState, usePage, useRunSummary } from '../hooks/page.ts';
import { useElementSize } from '../hooks/use-element-size.ts';
import { useTheme } from '../hooks/use-theme.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { type AbandonedBranchSpan, paintTimeline, type TimelinePaintState } from './paint-track.ts';
import styles from './timeline.module.css';
import { keyEventScale, linearScale, type TimeScale, timelineEndUs } from './timeline-scale.ts';
import { availabilityAt, describeAvailability, describeIncidentsAt } from './timeline-text.ts';

const LoopHandles = lazyComponent(async () => (await import('./loop-handles.tsx')).LoopHandles);

/** The whole run on one line: drag it, or use the arrows. Touching it pauses. */
export function TimelineTrack() {
  const { timelineFeed: feed } = usePage();
  const track = useRef<HTMLDivElement>(null);
  const shownUs = useRunSummary((summary) => summary.shownUs);
  const edgeUs = useRunSummary((summary) => summary.edge.timeUs);
  const loop = useRunSummary((summary) => summary.loop);
  const acts = useRunSummary((summary) => summary.interventions);
  const isStalled = useRunSummary(({ status }) => status.awaited !== null && !status.awaits);
  const branches = useAbandonedBranches();
  const timeline = feed.data();
  const scale = useScale(timeline, edgeUs, branches);
  const [hoverFraction, setHoverFraction] = useState<number | null>(null);
  const scrub = useScrub(track, scale, edgeUs);
  const paintState = useMemo(
    () => ({ scale, edgeUs, nowUs: shownUs, track: timeline, branches, loop, acts, isStalled }),
    [scale, edgeUs, shownUs, timeline, branches, loop, acts, isStalled],
  );
  const toPercent = (us: Micros): string => `${100 * Math.min(1, scale.toFraction(us))}%`;

  const onPointerMove = (event: PointerEvent): void => {
    setHoverFraction(scrub.fractionAt(event.clientX));
    scrub.onPointerMove(event);
  };

  return (
    <div className={styles['line']} data-timeline>
      <div
        ref={track}
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={edgeUs}
        aria-valuenow={Math.round(shownUs)}
        aria-valuetext={useValueText(timeline, shownUs)}
        data-keys="timeline"
        className={styles['track']}
        onPointerDown={scrub.onPointerDown}
        onPointerMove={onPointerMove}
        onPointerLeave={() => setHoverFraction(null)}
      >
        <TimelineCanvas container={track} state={paintState} />
        <span className={styles['thumb']} style={{ insetInlineStart: toPercent(shownUs) }} />
        {hoverFraction === null ? null : (
          <span className={styles['tooltip']} style={{ '--at': `${100 * hoverFraction}%` }}>
            <TimelineTooltip
              us={scale.toUs(hoverFraction)}
              edgeUs={edgeUs}
              track={timeline}
              branches={branches}
            />
          </span>
        )}
      </div>
      {loop ? <LoopHandles loop={loop} scale={scale} edgeUs={edgeUs} track={track} /> : null}
    </div>
  );
}

/** Futures that were left, against the run as it is. */
function useAbandonedBranches(): readonly AbandonedBranchSpan[] {
  const { player } = usePage();
  const branches = useRunSummary((summary) => summary.branches);
  const run = player.run();
  return useMemo(
    () =>
      branches.map(({ id, title, run: branchRun, leftAt }) => ({
        id,
        title,
        toUs: leftAt.timeUs,
        fromUs: Math.min(leftAt.timeUs, divergenceTimeUs(branchRun, run)),
      })),
    [branches, run],
  );
}

function useScale(
  track: TimelineData | null,
  edgeUs: Micros,
  branches: readonly AbandonedBranchSpan[],
): TimeScale {
  const byKeyEvents = useAppState((state) => state.settings.timeScale === 'beats');
  const farthestUs = Math.max(edgeUs, ...branches.map(({ toUs }) => toUs));
  const endUs = timelineEndUs(farthestUs);
  const keyEvents = byKeyEvents ? (track?.keyEvents ?? null) : null;
  // The beats are a list that grows: how many there are tells whether it has.
  const count = keyEvents?.count ?? 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the count stands for what is in the list.
  return useMemo(
    () => (keyEvents ? keyEventScale(keyEvents, edgeUs, farthestUs) : linearScale(endUs)),
    [keyEvents, count, edgeUs, farthestUs, endUs],
  );
}

/** Where one is: the time, what happened last, and what cannot be done. */
function useValueText(track: TimelineData | null, shownUs: number): string {
  const sentence = useRunSummary((summary) => summary.caption);
  const level = track && availabilityAt(track, shownUs);
  const availability =
    level && (level.writes !== 'yes' || level.reads !== 'yes') ? describeAvailability(level) : '';
  return [formatSpokenClockTime(shownUs), sentence, availability]
    .filter((part) => part !== '')
    .join(', ');
}

interface TimelineTooltipProps {
  readonly us: Micros;
  readonly edgeUs: Micros;
  readonly track: TimelineData | null;
  readonly branches: readonly AbandonedBranchSpan[];
}

/** The time pointed at, the last thing told up to then as far as it is at hand, and what the lanes mean there. */
function TimelineTooltip({ us, edgeUs, track, branches }: TimelineTooltipProps) {
  const recentEvents = useRunSummary((summary) => summary.eventRows);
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

const ALL_AVAILABLE_TEXT = 'All segments are available.';
const DISCARDED_HISTORY_TEXT = 'History for this period has been discarded.';

/** Beyond what was computed of this run there are only futures that were left. */
function BranchTooltip({ us, branches }: Pick<TimelineTooltipProps, 'us' | 'branches'>) {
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

interface TimelineCanvasProps {
  readonly container: React.RefObject<HTMLElement | null>;
  readonly state: TimelinePaintState;
}

/** The painted part, redrawn when the summary changes: ten times a second at most. */
function TimelineCanvas({ container, state }: TimelineCanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const size = useElementSize(container);
  const theme = useTheme();
  useEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (!context || !canvas.current || !size) return;
    const ratio = devicePixelRatio;
    const [width, height] = [Math.round(size.width * ratio), Math.round(size.height * ratio)];
    // Setting a size clears the canvas and throws its memory away: only when it changed.
    if (canvas.current.width !== width) canvas.current.width = width;
    if (canvas.current.height !== height) canvas.current.height = height;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintTimeline(context, size, state, resolveThemeColors(theme));
  }, [size, theme, state]);
  return <canvas ref={canvas} className={styles['canvas']} />;
}

/** Seeking with the pointer; keys are the registry's. A finger moved away from the track by 60 px scrubs half as fast. */
function useScrub(track: React.RefObject<HTMLElement | null>, scale: TimeScale, edgeUs: Micros) {
  const { player } = usePage();
  // A share and not a time: where several beats fall into one moment, a time would not move.
  const last = useRef({ x: 0, fraction: 0 });
  const box = (): DOMRect => track.current?.getBoundingClientRect() ?? new DOMRect(0, 0, 1, 1);
  const clamp = (fraction: number): number => Math.min(1, Math.max(0, fraction));
  const fractionAt = (x: number): number => clamp((x - box().left) / box().width);
  const seek = (fraction: number): void => {
    const us = Math.round(Math.min(edgeUs, scale.toUs(fraction)));
    player.seek(us >= edgeUs ? player.edge() : endOfInstant(us));
  };

  const onPointerDown = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    last.current = { x: event.clientX, fraction: fractionAt(event.clientX) };
    player.pause();
    seek(last.current.fraction);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
    const { top, bottom, width } = box();
    const distancePx = Math.max(top - event.clientY, event.clientY - bottom);
    const rate = distancePx >= 60 ? 0.5 : 1;
    const moved = ((event.clientX - last.current.x) / width) * rate;
    last.current = { x: event.clientX, fraction: clamp(last.current.fraction + moved) };
    seek(last.current.fraction);
  };
  return { fractionAt, onPointerDown, onPointerMove };
}
