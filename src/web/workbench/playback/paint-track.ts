import type { AvailabilityLevel } from '../../../analysis/history/track/standing.ts';
import type { TimelineData } from '../../../analysis/history/track/track-history.ts';
import type { LoopRange } from '../../../app/run/course.ts';
import type { ThemeColors } from '../../../graphics/scene/theme/tokens.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Size } from '../hooks/use-element-size.ts';
import type { TimeScale } from './timeline-scale.ts';

/** A future that was left: from where it parts to where it was left. */
export interface Ghost {
  readonly id: number;
  readonly title: string;
  readonly fromUs: number;
  readonly toUs: number;
}

/** What is drawn on the track. */
export interface TrackPicture {
  readonly scale: TimeScale;
  readonly edgeUs: number;
  readonly nowUs: number;
  readonly track: TimelineData | null;
  readonly ghosts: readonly Ghost[];
  readonly loop: LoopRange | null;
  /** What people did. */
  readonly acts: readonly Intervention[];
  /** Nothing more happens by itself. */
  readonly isStuck: boolean;
}

interface Lane {
  readonly top: number;
  readonly height: number;
}

/** From top to bottom: what is down, what people did, writes, the track, reads, commits, ghosts. Place tells what colour also tells. */
const LANES = {
  outages: { top: 0, height: 4 },
  acts: { top: 5, height: 10 },
  writes: { top: 10, height: 6 },
  track: { top: 18, height: 4 },
  reads: { top: 24, height: 5 },
  commits: { top: 27, height: 7 },
  ghosts: { top: 35, height: 5 },
} as const satisfies Record<string, Lane>;

/** The width of a line of hatching and its gap. */
const HATCH_PX = 4;

/** Draws the track and its lanes. Called when the summary changes: ten times a second at most. */
export function paintTrack(
  context: CanvasRenderingContext2D,
  size: Size,
  picture: TrackPicture,
  colors: ThemeColors,
): void {
  context.clearRect(0, 0, size.width, size.height);
  const pen = new Pen(context, size.width, picture.scale);
  paintLine(pen, picture, colors);
  if (picture.track) {
    paintBands(pen, picture.track, picture.edgeUs, colors);
    paintStretches(pen, picture.track, picture.edgeUs, colors);
    paintCommits(pen, picture.track, colors);
    paintUnread(pen, picture.track, colors);
  }
  for (const { at, act } of picture.acts)
    pen.fill(LANES.acts, at.timeUs, at.timeUs, isFault(act) ? colors.failText : colors.muted, 2);
  for (const { fromUs, toUs } of picture.ghosts) {
    pen.hatch(LANES.ghosts, fromUs, toUs, colors.muted);
    pen.fill(
      { top: LANES.track.top, height: LANES.ghosts.top - LANES.track.top },
      fromUs,
      fromUs,
      colors.muted,
    );
  }
}

/** Rectangles between two moments. */
class Pen {
  readonly context: CanvasRenderingContext2D;
  readonly width: number;
  readonly #scale: TimeScale;

  constructor(context: CanvasRenderingContext2D, width: number, scale: TimeScale) {
    this.context = context;
    this.width = width;
    this.#scale = scale;
  }

  x(us: number): number {
    return Math.min(1, this.#scale.toShare(us)) * this.width;
  }

  /** However short, it can be seen. */
  fill({ top, height }: Lane, fromUs: number, toUs: number, color: string, minPx = 1): void {
    const from = this.x(fromUs);
    this.context.fillStyle = color;
    this.context.fillRect(from, top, Math.max(minPx, this.x(toUs) - from), height);
  }

  /** Lines at 45°. */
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

/** Time ahead in which nothing will happen is a row of dots, so far apart. */
const DOTS_PX = 10;

function paintLine(pen: Pen, picture: TrackPicture, colors: ThemeColors): void {
  const { edgeUs, nowUs, loop, isStuck } = picture;
  const { context, width } = pen;
  const { top, height } = LANES.track;
  context.fillStyle = isStuck ? colors.lineStrong : colors.raised;
  if (isStuck)
    for (let x = pen.x(edgeUs) + DOTS_PX; x < width; x += DOTS_PX)
      context.fillRect(x, top, height, height);
  else context.fillRect(0, top, width, height);
  pen.fill(LANES.track, 0, edgeUs, colors.lineStrong, 0);
  pen.fill(LANES.track, 0, nowUs, colors.selected, 0);
  if (!loop) return;
  context.globalAlpha = 0.16;
  const fullLane = { top: 0, height: LANES.ghosts.top + LANES.ghosts.height };
  pen.fill(fullLane, loop.fromUs, loop.toUs, colors.selected, 2);
  context.globalAlpha = 1;
}

/** Nothing where all is well; hatched where one waits; filled where it is lost. */
function paintBands(
  pen: Pen,
  { availability }: TimelineData,
  edgeUs: number,
  colors: ThemeColors,
): void {
  availability.forEach(({ fromUs, writes, reads }, i) => {
    const toUs = availability[i + 1]?.fromUs ?? edgeUs;
    paintLevel(pen, LANES.writes, [fromUs, toUs], writes, colors);
    paintLevel(pen, LANES.reads, [fromUs, toUs], reads, colors);
  });
}

function paintLevel(
  pen: Pen,
  lane: Lane,
  [fromUs, toUs]: readonly [number, number],
  level: AvailabilityLevel,
  colors: ThemeColors,
): void {
  if (level === 'yes') return;
  if (level === 'waits') pen.hatch(lane, fromUs, toUs, colors.redoText);
  else pen.fill(lane, fromUs, toUs, colors.failText, 2);
}

function paintStretches(pen: Pen, track: TimelineData, edgeUs: number, colors: ThemeColors): void {
  const { top, height } = LANES.outages;
  for (const { kind, fromUs, toUs } of track.incidents) {
    const end = toUs ?? edgeUs;
    if (kind === 'machine')
      pen.fill({ top: top + 1, height: height - 2 }, fromUs, end, colors.failText, 2);
    else if (kind === 'zone') pen.hatch(LANES.outages, fromUs, end, colors.failText);
    else pen.fill({ top: LANES.writes.top - 1, height: 1 }, fromUs, end, colors.selected, 2);
  }
  const fullLane = {
    top: LANES.writes.top,
    height: LANES.reads.top + LANES.reads.height - LANES.writes.top,
  };
  for (const { atUs } of track.epochs) pen.fill(fullLane, atUs, atUs, colors.text, 2);
}

/** One tick for each commit; where there is no room for that, the higher the more there are. */
function paintCommits(pen: Pen, { commits }: TimelineData, colors: ThemeColors): void {
  const { context } = pen;
  const { top, height } = LANES.commits;
  const columns = new Map<number, number>();
  let maxCount = 0;
  for (const us of commits.times) {
    const px = Math.floor(pen.x(us) / 2) * 2;
    const many = (columns.get(px) ?? 0) + commits.stride;
    columns.set(px, many);
    maxCount = Math.max(maxCount, many);
  }
  context.fillStyle = colors.ackText;
  for (const [px, many] of columns) {
    // By the root: where few return, one still sees that some do.
    const tall = maxCount <= 2 ? height : Math.max(2, height * Math.sqrt(many / maxCount));
    context.fillRect(px, top + height - tall, 1.5, tall);
  }
}

/** Dots along the track: what happened here is not known any more. */
function paintUnread(pen: Pen, { gaps }: TimelineData, colors: ThemeColors): void {
  const { context } = pen;
  for (const { fromUs, toUs } of gaps) {
    const [from, to] = [pen.x(fromUs), pen.x(toUs)];
    context.fillStyle = colors.muted;
    for (let x = from; x < to; x += 2 * HATCH_PX)
      for (const lane of [LANES.writes, LANES.reads]) context.fillRect(x, lane.top + 2, 2, 1);
  }
}
