import type { Point, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { PathBuilder, type Route } from '../../../graphics/scene/messages/route.ts';

/** Where the log lies, with those who stand on it above and the six copies below. */
export interface ReplicaLagLayout {
  readonly hexagon: Hexagon;
  readonly rulerY: number;
  readonly instanceY: number;
  readonly instanceH: number;
  readonly instanceW: { readonly writes: number; readonly reads: number };
  /** Whoever writes stands at the end of the log. */
  readonly endX: number;
  /** Everybody's way leads there: all have the same six copies. */
  readonly storageEntry: Point;
  /** So many pixels are a millisecond. */
  readonly pxPerMs: number;
  /** Nobody stands nearer to the end: there is somebody. */
  readonly minGapPx: number;
  /** Nobody stands further from the end: the log is drawn smaller instead. */
  readonly maxGapPx: number;
  /** How large words are, and the figure that answers. */
  readonly labelFontPx: number;
  readonly lagFontPx: number;
  /** A change on the log. */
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

export function layoutReplicaLag({ narrow, scale, toScreen }: QuestionViewport): ReplicaLagLayout {
  const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const [x, y, r] = design.hexagon;
  const { writes, reads } = design.instanceW;
  const [barW, barH] = design.commitBar;
  const instanceW = { writes: Math.max(72, writes * scale), reads: Math.max(56, reads * scale) };
  return {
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
}

/** So many pixels are a microsecond when somebody stands so far behind. */
export const pxPerUs = ({ pxPerMs, maxGapPx }: ReplicaLagLayout, lagUs: number): number =>
  Math.min(pxPerMs / 1_000, maxGapPx / Math.max(1, lagUs));

/** An instance above its place on the log. */
export const instanceBoxAt = (
  layout: ReplicaLagLayout,
  x: number,
  role: 'writes' | 'reads',
): Rect => centeredRect({ x, y: layout.instanceY }, layout.instanceW[role], layout.instanceH);

/** From an instance down through the log to the copies. */
export function routeToStorage(
  { instanceY, instanceH, rulerY, storageEntry }: ReplicaLagLayout,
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
