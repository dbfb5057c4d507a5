import type { Point, Rect } from '../../../graphics/scene/drawing/display.ts';
import { PathBuilder, type Route } from '../../../graphics/scene/travel/route.ts';
import type { Hexagon } from '../../../graphics/scene/world/copies.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/world/question-room.ts';

/** Where the log lies, with those who stand on it above and the six copies below. */
export interface ReplicaLagLayout {
  readonly hexagon: Hexagon;
  readonly rulerY: number;
  readonly capsuleY: number;
  readonly capsuleH: number;
  readonly capsuleW: { readonly writes: number; readonly reads: number };
  /** Whoever writes stands at the end of the log. */
  readonly endX: number;
  /** Everybody's way leads there: all have the same six copies. */
  readonly door: Point;
  /** So many pixels are a millisecond. */
  readonly msPx: number;
  /** Nobody stands nearer to the end: there is somebody. */
  readonly minGapPx: number;
  /** Nobody stands further from the end: the log is drawn smaller instead. */
  readonly reachPx: number;
  /** How large words are, and the figure that answers. */
  readonly lettersPx: number;
  readonly figuresPx: number;
  /** A change on the log. */
  readonly bar: { readonly w: number; readonly h: number };
}

const WIDE = {
  capsuleY: 138,
  capsuleH: 52,
  capsuleW: { writes: 140, reads: 112 },
  rulerY: 302,
  endX: 1_050,
  hexagon: [720, 479, 108],
  msPx: 620,
  reachPx: 900,
  letters: 17,
  figures: 42,
  bar: [16, 44],
} as const;

const PHONE = {
  capsuleY: 108,
  capsuleH: 44,
  capsuleW: { writes: 108, reads: 80 },
  rulerY: 248,
  endX: 308,
  hexagon: [195, 374, 68],
  msPx: 340,
  reachPx: 250,
  letters: 14,
  figures: 29,
  bar: [8, 32],
} as const;

export function layoutReplicaLag({ narrow, scale, toScreen }: QuestionViewport): ReplicaLagLayout {
  const drawn = narrow ? PHONE : WIDE;
  const [x, y, r] = drawn.hexagon;
  const { writes, reads } = drawn.capsuleW;
  const [barW, barH] = drawn.bar;
  const capsuleW = { writes: Math.max(72, writes * scale), reads: Math.max(56, reads * scale) };
  return {
    hexagon: { ...toScreen(x, y), r: r * scale },
    door: toScreen(x, y - r - 2),
    rulerY: toScreen(0, drawn.rulerY).y,
    capsuleY: toScreen(0, drawn.capsuleY).y,
    capsuleH: Math.max(32, drawn.capsuleH * scale),
    capsuleW,
    minGapPx: (capsuleW.writes + capsuleW.reads) / 2 + 12,
    endX: toScreen(drawn.endX, 0).x,
    msPx: drawn.msPx * scale,
    reachPx: drawn.reachPx * scale,
    lettersPx: Math.max(13, Math.round(drawn.letters * scale)),
    figuresPx: Math.max(24, Math.round(drawn.figures * scale)),
    bar: { w: barW * scale, h: barH * scale },
  };
}

/** So many pixels are a microsecond when somebody stands so far behind. */
export const pxPerUs = ({ msPx, reachPx }: ReplicaLagLayout, behindUs: number): number =>
  Math.min(msPx / 1_000, reachPx / Math.max(1, behindUs));

/** An instance above its place on the log. */
export const capsuleAt = (layout: ReplicaLagLayout, x: number, does: 'writes' | 'reads'): Rect =>
  centeredRect({ x, y: layout.capsuleY }, layout.capsuleW[does], layout.capsuleH);

/** From an instance down through the log to the copies. */
export function routeToStorage(
  { capsuleY, capsuleH, rulerY, door }: ReplicaLagLayout,
  x: number,
): Route {
  const drop = door.y - rulerY;
  return new PathBuilder()
    .lineTo(x, capsuleY + capsuleH / 2)
    .lineTo(x, rulerY)
    .curveTo({ x, y: rulerY + drop * 0.75 }, { x: door.x, y: rulerY + drop * 0.2 }, door.x, door.y)
    .toRoute();
}
