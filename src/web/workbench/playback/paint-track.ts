import type { TimelineData } from '../../../analysis/history/timeline/timeline-history.ts';
import type { ThemeColors } from '../../../graphics/scene/theme/tokens.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import type { AvailabilityLevel } from '../../../status/cluster/classify.ts';
import type { ElementSize } from '../../kit/hooks/use-element-size.ts';
import type { TimeScale } from './timeline-scale.ts';
import type { TimelineState } from './timeline-state.ts';

interface Lane {
  readonly top: number;
  readonly height: number;
}

/**
 * The timeline's lanes from top to bottom, in pixels. Each kind of mark has its own lane, so color
 * is never the only cue. The `ghosts` lane shows abandoned branches.
 */
const LANES = {
  outages: { top: 0, height: 4 },
  acts: { top: 5, height: 10 },
  writes: { top: 10, height: 6 },
  track: { top: 18, height: 4 },
  reads: { top: 24, height: 5 },
  commits: { top: 27, height: 7 },
  ghosts: { top: 35, height: 5 },
} as const satisfies Record<string, Lane>;

/** The spacing of hatch lines: one line plus its gap. */
const HATCH_PX = 4;

/** Paints the timeline and its lanes. */
export function paintTimeline(
  context: CanvasRenderingContext2D,
  size: ElementSize,
  state: TimelineState,
  colors: ThemeColors,
): void {
  context.clearRect(0, 0, size.width, size.height);
  const painter = new LanePainter(context, size.width, state.scale);
  paintLine(painter, state, colors);
  if (state.track) {
    paintAvailability(painter, state.track, state.edgeUs, colors);
    paintIncidents(painter, state.track, state.edgeUs, colors);
    paintCommits(painter, state.track, colors);
    paintDiscardedHistory(painter, state.track, colors);
  }
  for (const { at, act } of state.acts)
    painter.fill(
      LANES.acts,
      at.timeUs,
      at.timeUs,
      isFault(act) ? colors.failText : colors.muted,
      2,
    );
  for (const { fromUs, toUs } of state.branches) {
    painter.hatch(LANES.ghosts, fromUs, toUs, colors.muted);
    painter.fill(
      { top: LANES.track.top, height: LANES.ghosts.top - LANES.track.top },
      fromUs,
      fromUs,
      colors.muted,
    );
  }
}

/** Draws rectangles that span a time range within a lane. */
class LanePainter {
  readonly context: CanvasRenderingContext2D;
  readonly width: number;
  readonly #scale: TimeScale;

  constructor(context: CanvasRenderingContext2D, width: number, scale: TimeScale) {
    this.context = context;
    this.width = width;
    this.#scale = scale;
  }

  x(us: number): number {
    return Math.min(1, this.#scale.toFraction(us)) * this.width;
  }

  /**
   * Fills a time range. The rectangle is at least `minPx` wide so that short ranges stay visible.
   */
  fill({ top, height }: Lane, fromUs: number, toUs: number, color: string, minPx = 1): void {
    const from = this.x(fromUs);
    this.context.fillStyle = color;
    this.context.fillRect(from, top, Math.max(minPx, this.x(toUs) - from), height);
  }

  /** Hatches a time range with diagonal lines. */
  hatch({ top, height }: Lane, fromUs: number, toUs: number, color: string): void {
    const { context } = this;
    const from = this.x(fromUs);
    const width = Math.max(3, this.x(toUs) - from);
    context.save();
    context.beginPath();
    context.rect(from, top, width, height);
    context.clip();
    context.beginPath();
    for (let x = from - height; x < from + width; x += HATCH_PX) {
      context.moveTo(x, top + height);
      context.lineTo(x + height, top);
    }
    context.strokeStyle = color;
    context.lineWidth = 1.5;
    context.stroke();
    context.restore();
  }
}

/** The spacing of the dots that replace the rest of the track when the run is stalled. */
const DOT_SPACING_PX = 10;

function paintLine(painter: LanePainter, state: TimelineState, colors: ThemeColors): void {
  const { edgeUs, nowUs, loop, isStalled } = state;
  const { context, width } = painter;
  const { top, height } = LANES.track;
  context.fillStyle = isStalled ? colors.lineStrong : colors.raised;
  if (isStalled)
    for (let x = painter.x(edgeUs) + DOT_SPACING_PX; x < width; x += DOT_SPACING_PX)
      context.fillRect(x, top, height, height);
  else context.fillRect(0, top, width, height);
  painter.fill(LANES.track, 0, edgeUs, colors.lineStrong, 0);
  painter.fill(LANES.track, 0, nowUs, colors.selected, 0);
  if (!loop) return;
  context.globalAlpha = 0.16;
  const fullLane = { top: 0, height: LANES.ghosts.top + LANES.ghosts.height };
  painter.fill(fullLane, loop.fromUs, loop.toUs, colors.selected, 2);
  context.globalAlpha = 1;
}

/**
 * Paints the write and read lanes: blank when available, hatched when blocked, and solid when
 * unavailable.
 */
function paintAvailability(
  painter: LanePainter,
  { availability }: TimelineData,
  edgeUs: number,
  colors: ThemeColors,
): void {
  availability.forEach(({ fromUs, writes, reads }, i) => {
    const toUs = availability[i + 1]?.fromUs ?? edgeUs;
    paintLevel(painter, LANES.writes, [fromUs, toUs], writes, colors);
    paintLevel(painter, LANES.reads, [fromUs, toUs], reads, colors);
  });
}

function paintLevel(
  painter: LanePainter,
  lane: Lane,
  [fromUs, toUs]: readonly [number, number],
  level: AvailabilityLevel,
  colors: ThemeColors,
): void {
  if (level === 'available') return;
  if (level === 'blocked') painter.hatch(lane, fromUs, toUs, colors.redoText);
  else painter.fill(lane, fromUs, toUs, colors.failText, 2);
}

function paintIncidents(
  painter: LanePainter,
  track: TimelineData,
  edgeUs: number,
  colors: ThemeColors,
): void {
  const { top, height } = LANES.outages;
  for (const { kind, fromUs, toUs } of track.incidents) {
    const end = toUs ?? edgeUs;
    if (kind === 'machine')
      painter.fill({ top: top + 1, height: height - 2 }, fromUs, end, colors.failText, 2);
    else if (kind === 'zone') painter.hatch(LANES.outages, fromUs, end, colors.failText);
    else painter.fill({ top: LANES.writes.top - 1, height: 1 }, fromUs, end, colors.selected, 2);
  }
  const fullLane = {
    top: LANES.writes.top,
    height: LANES.reads.top + LANES.reads.height - LANES.writes.top,
  };
  for (const { atUs } of track.epochs) painter.fill(fullLane, atUs, atUs, colors.text, 2);
}

/**
 * Paints one tick per commit. When commits are too dense for that, a bar's height shows how many it
 * represents.
 */
function paintCommits(painter: LanePainter, { commits }: TimelineData, colors: ThemeColors): void {
  const { context } = painter;
  const { top, height } = LANES.commits;
  const columns = new Map<number, number>();
  let maxCount = 0;
  for (const us of commits.times) {
    const px = Math.floor(painter.x(us) / 2) * 2;
    const count = (columns.get(px) ?? 0) + commits.stride;
    columns.set(px, count);
    maxCount = Math.max(maxCount, count);
  }
  context.fillStyle = colors.ackText;
  for (const [px, count] of columns) {
    // A square-root scale keeps columns with few commits visible.
    const barHeight = maxCount <= 2 ? height : Math.max(2, height * Math.sqrt(count / maxCount));
    context.fillRect(px, top + height - barHeight, 1.5, barHeight);
  }
}

/** Draws dotted lines over the time ranges whose history has been discarded. */
function paintDiscardedHistory(
  painter: LanePainter,
  { gaps }: TimelineData,
  colors: ThemeColors,
): void {
  const { context } = painter;
  for (const { fromUs, toUs } of gaps) {
    const [from, to] = [painter.x(fromUs), painter.x(toUs)];
    context.fillStyle = colors.muted;
    for (let x = from; x < to; x += 2 * HATCH_PX)
      for (const lane of [LANES.writes, LANES.reads]) context.fillRect(x, lane.top + 2, 2, 1);
  }
}
