import type { Point, Rect } from '../drawing/display-list.ts';
import { clamp } from '../drawing/geometry.ts';
import { layoutZones, ROW_PX, type ZoneLayout } from './zone-layout.ts';

/**
 * The slots of the six node cards, in order around the hexagon: AZ A on the left, B below, and C on
 * the right.
 */
export const CARD_SLOTS = ['a', 'b', 'c', 'd', 'e', 'f'] as const;

/** The positions of all parts of the landing scene, in CSS pixels. */
export interface LandingLayout extends ZoneLayout {
  readonly widthPx: number;
  readonly heightPx: number;
  /** True on phones, where the nodes are placed within thumb's reach and labels are shorter. */
  readonly narrow: boolean;
  /** True if the viewport is so short that labels must fit on one line. */
  readonly short: boolean;
  /** The center of the quorum hexagon. `r` is its radius. */
  readonly center: Point;
  readonly r: number;
  /** The bounds of each storage node's card, in slot order. */
  readonly cards: readonly Rect[];
  /** The top of the caption. The picture ends above it. */
  readonly captionY: number;
}

const NARROW_PX = 600;
const SHORT_PX = 520;
/** The width that an instance needs between a wide picture's upper card and its center line. */
export const UPPER_GAP_PX = 140;
/** Half of the width that an instance and its client need between B1 and B2. */
export const LOWER_GAP_PX = 78;

/**
 * The dimensions from which a layout is derived. `cards` holds the card centers relative to the
 * hexagon's center, in slot order.
 */
export interface LandingGeometry {
  readonly cards: readonly (readonly [x: number, y: number])[];
  readonly cardSize: readonly [w: number, h: number];
  readonly r: number;
  readonly centerY: number;
  readonly clientY: number;
  readonly captionY: number;
}

/** Given the offsets of slots a, b and c, appends their mirror images for slots d, e and f. */
export const appendMirrored = (left: LandingGeometry['cards']): LandingGeometry['cards'] => [
  ...left,
  ...left.toReversed().map(([x, y]) => [-x, y] as const),
];

/**
 * Returns the geometry for a phone in portrait orientation, designed for 390 × 844. Below a height
 * of 700 px, the caption uses smaller type.
 */
function portraitGeometry(widthPx: number, heightPx: number, extraTextPx: number): LandingGeometry {
  const isSmall = heightPx < 700;
  const belowPx = widthPx > heightPx ? heightPx * 0.4 : isSmall ? 236 : 268;
  const captionY = heightPx - extraTextPx - belowPx;
  const clientY = Math.min(isSmall ? 72 : 96, captionY / 4);
  const scaleY = (captionY - clientY) / 480;
  const scaleX = Math.min(widthPx / 390, 1.3);
  const cardH = clamp(76 * scaleY, 44, 76);
  // The upper cards sit as low as the AZs' labels allow, to leave space for an instance above them.
  const labelPx = scaleY < 0.45 ? 12 : clamp(72 * scaleY - 28, ROW_PX + 1, 64);
  const left = [
    [-139 * scaleX, -cardH - labelPx],
    [-139 * scaleX, 0],
    [-Math.min(131 * scaleX, 60 + 170 * scaleY), 172 * scaleY],
  ] as const;
  return {
    cards: appendMirrored(left),
    cardSize: [96 * Math.min(scaleX, 1), cardH],
    r: 81 * Math.min(scaleX, scaleY * 1.15, 1.2),
    centerY: clientY + 230 * scaleY,
    clientY,
    captionY,
  };
}

/** Returns the geometry for screens wider than a phone, designed for 1440 × 900. */
function wideGeometry(widthPx: number, heightPx: number, extraTextPx: number): LandingGeometry {
  const [clientY, marginPx, belowPx] =
    heightPx < SHORT_PX ? [24, 14, 128] : heightPx < 800 ? [68, 24, 168] : [84, 36, 212];
  const captionY = heightPx - extraTextPx - belowPx;
  const scaleY = (captionY - marginPx - clientY) / 568;
  const scaleX = Math.min(widthPx / 1440, scaleY * 1.35);
  const cardW = clamp(176 * Math.min(scaleX, scaleY * 1.1), 124, 210);
  const upperX = Math.max(368 * scaleX, UPPER_GAP_PX + cardW / 2);
  const left = [
    [-upperX, -178 * scaleY],
    [-Math.max(488 * scaleX, upperX), 0],
    [-Math.max(208 * scaleX, LOWER_GAP_PX + cardW / 2), 232 * scaleY],
  ] as const;
  return {
    cards: appendMirrored(left),
    cardSize: [cardW, clamp(96 * scaleY, 44, 120)],
    r: 141 * Math.min(scaleY, scaleX * 1.2),
    centerY: clientY + 288 * scaleY,
    clientY,
    captionY,
  };
}

/**
 * Lays out the landing scene in a viewport. `extraTextPx` reserves additional height for a longer
 * caption.
 */
export function layoutLanding(widthPx: number, heightPx: number, extraTextPx = 0): LandingLayout {
  const narrow = widthPx < NARROW_PX;
  const short = heightPx < SHORT_PX;
  const geometry = narrow
    ? portraitGeometry(widthPx, heightPx, extraTextPx)
    : wideGeometry(widthPx, heightPx, extraTextPx);
  return layoutFromGeometry(geometry, { widthPx, heightPx, narrow, short });
}

/** Converts a geometry into absolute positions for a viewport of the given size. */
export function layoutFromGeometry(
  geometry: LandingGeometry,
  size: Pick<LandingLayout, 'widthPx' | 'heightPx' | 'narrow' | 'short'>,
): LandingLayout {
  const { r, clientY, captionY } = geometry;
  const center = { x: size.widthPx / 2, y: geometry.centerY };
  const [w, h] = geometry.cardSize;
  const cards = geometry.cards.map(([x, y]) => ({
    x: Math.round(center.x + x - w / 2),
    y: Math.round(center.y + y - h / 2),
    w: Math.round(w),
    h: Math.round(h),
  }));
  const placed = { ...size, center, r, cards };
  return { ...placed, ...layoutZones({ ...placed, clientY }), captionY };
}
