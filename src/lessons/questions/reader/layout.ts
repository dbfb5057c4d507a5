import { interpolateNumber } from 'd3-interpolate';
import type { Point, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { PathBuilder, type Route } from '../../../graphics/scene/drawing/route.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { memoize } from '../../../sim/aurora/view/memoize.ts';

/**
 * The geometry of the replica lag picture: a horizontal redo log, with the instances above it and
 * the six segments below it.
 */
export interface ReplicaLagLayout {
  readonly hexagon: Hexagon;
  readonly rulerY: number;
  readonly instanceY: number;
  readonly instanceH: number;
  readonly instanceW: { readonly writes: number; readonly reads: number };
  /** The x coordinate of the end of the log, where the writer is drawn. */
  readonly endX: number;
  /** The point where every instance's path enters the shared storage. */
  readonly storageEntry: Point;
  readonly writerRoute: Route;
  readonly pxPerMs: number;
  /**
   * The minimum distance from the replica to the end of the log, which keeps the replica from
   * overlapping the writer.
   */
  readonly minGapPx: number;
  /**
   * The maximum distance from the replica to the end of the log. For a larger lag, the log is
   * scaled down to fit.
   */
  readonly maxGapPx: number;
  readonly labelFontPx: number;
  readonly lagFontPx: number;
  /** The size of the bar that marks a commit on the log. */
  readonly commitBar: { readonly w: number; readonly h: number };
}

const WIDE_DESIGN = {
  instanceY: 138,
  instanceH: 52,
  instanceW: { writes: 140, reads: 112 },
  rulerY: 302,
  endX: 1_050,
  hexagon: [720, 479, 108],
  pxPerMs: 620,
  maxGapPx: 900,
  labelFontPx: 17,
  lagFontPx: 42,
  commitBar: [16, 44],
} as const;

const PHONE_DESIGN = {
  instanceY: 108,
  instanceH: 44,
  instanceW: { writes: 108, reads: 80 },
  rulerY: 248,
  endX: 308,
  hexagon: [195, 374, 68],
  pxPerMs: 340,
  maxGapPx: 250,
  labelFontPx: 14,
  lagFontPx: 29,
  commitBar: [8, 32],
} as const;

export const layoutReplicaLag = memoize(
  ({ narrow, scale, toScreen }: QuestionViewport): ReplicaLagLayout => {
    const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
    const [x, y, r] = design.hexagon;
    const { writes, reads } = design.instanceW;
    const [barW, barH] = design.commitBar;
    const instanceW = { writes: Math.max(72, writes * scale), reads: Math.max(56, reads * scale) };
    const layout = {
      hexagon: { ...toScreen(x, y), r: r * scale },
      storageEntry: toScreen(x, y - r - 2),
      rulerY: toScreen(0, design.rulerY).y,
      instanceY: toScreen(0, design.instanceY).y,
      instanceH: Math.max(32, design.instanceH * scale),
      instanceW,
      minGapPx: (instanceW.writes + instanceW.reads) / 2 + 12,
      endX: toScreen(design.endX, 0).x,
      pxPerMs: design.pxPerMs * scale,
      maxGapPx: design.maxGapPx * scale,
      labelFontPx: Math.max(13, Math.round(design.labelFontPx * scale)),
      lagFontPx: Math.max(24, Math.round(design.lagFontPx * scale)),
      commitBar: { w: barW * scale, h: barH * scale },
    };
    return { ...layout, writerRoute: routeToStorage(layout, layout.endX) };
  },
);

/**
 * Returns a scale from a commit's age in microseconds to its x coordinate on the log. It zooms out
 * if necessary, so that a lag of `lagUs` fits within `maxGapPx`.
 */
export function logAgeScale(
  { endX, pxPerMs, maxGapPx }: ReplicaLagLayout,
  lagUs: number,
): (ageUs: number) => number {
  const spanUs = Math.max(lagUs, (1_000 * maxGapPx) / pxPerMs);
  const xAt = interpolateNumber(endX, endX - maxGapPx);
  return (ageUs) => xAt(ageUs / spanUs);
}

/** Returns the box of an instance centered at `x`, above the log. */
export const instanceBoxAt = (
  layout: ReplicaLagLayout,
  x: number,
  role: 'writes' | 'reads',
): Rect => centeredRect({ x, y: layout.instanceY }, layout.instanceW[role], layout.instanceH);

/** Returns the route from the instance at `x` down across the log to storage. */
function routeToStorage(
  { instanceY, instanceH, rulerY, storageEntry }: Omit<ReplicaLagLayout, 'writerRoute'>,
  x: number,
): Route {
  const drop = storageEntry.y - rulerY;
  return new PathBuilder()
    .lineTo(x, instanceY + instanceH / 2)
    .lineTo(x, rulerY)
    .curveTo(
      { x, y: rulerY + drop * 0.75 },
      { x: storageEntry.x, y: rulerY + drop * 0.2 },
      storageEntry.x,
      storageEntry.y,
    )
    .toRoute();
}

/** The routes that move with the replica: to storage, and from the writer. */
export type ReplicaRoutes = Readonly<Record<'storage' | 'stream', Route>>;

export function replicaRoutes(layout: ReplicaLagLayout, replicaX: number): ReplicaRoutes {
  const { endX, instanceW, instanceY: y } = layout;
  const fromX = endX - instanceW.writes / 2;
  const toX = replicaX + instanceW.reads / 2;
  return {
    storage: routeToStorage(layout, replicaX),
    stream: { samples: [fromX, y, toX, y], length: fromX - toX },
  };
}
