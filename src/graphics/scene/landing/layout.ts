import type { Point, Rect } from '../drawing/display-list.ts';
import { clamp } from '../drawing/geometry.ts';

/**
 * The slots of the six node cards, in order around the hexagon: AZ A on the left, B below, and C on
 * the right.
 */
export const CARD_SLOTS = ['a', 'b', 'c', 'd', 'e', 'f'] as const;
const ZONES = ['A', 'B', 'C'] as const;
/** The size of the power icon next to a label. */
export const POWER_ICON_PX = 13;

/** The label of an Availability Zone, centered on its point. */
export interface ZoneLabel extends Point {
  readonly az: (typeof ZONES)[number];
  readonly prefix: 'Availability Zone' | 'AZ';
  /** The label's bounds, wide enough for the text and its power icon. */
  readonly box: Rect;
}

/** The positions of all parts of the landing scene, in CSS pixels. */
export interface LandingLayout {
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
  readonly client: Point;
  /**
   * The writer's card, between the client and the hexagon. It is drawn wider if its label is long.
   */
  readonly writer: Rect;
  readonly zones: readonly ZoneLabel[];
  /** The top of the caption. The picture ends above it. */
  readonly captionY: number;
}

const NARROW_PX = 600;
const SHORT_PX = 520;
const LONG_LABEL_PX = 176;
const SHORT_LABEL_PX = 68;
const LABEL_HEIGHT_PX = 24;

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
  const left = [
    [-131 * scaleX, -156 * scaleY],
    [-139 * scaleX, 0],
    [-99 * scaleX, 172 * scaleY],
  ] as const;
  return {
    cards: appendMirrored(left),
    cardSize: [96 * Math.min(scaleX, 1), clamp(76 * scaleY, 44, 76)],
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
  const left = [
    [-Math.max(304 * scaleX, 150), (heightPx < SHORT_PX ? -178 : -192) * scaleY],
    [-488 * scaleX, 0],
    [-Math.max(204 * scaleX, 100), 232 * scaleY],
  ] as const;
  return {
    cards: appendMirrored(left),
    cardSize: [clamp(176 * Math.min(scaleX, scaleY * 1.1), 124, 210), clamp(96 * scaleY, 44, 120)],
    r: 141 * Math.min(scaleY, scaleX * 1.2),
    centerY: clientY + 288 * scaleY,
    clientY,
    captionY,
  };
}

/**
 * Places each Availability Zone's label between its two nodes. Returns no labels if they would not
 * fit.
 */
function layoutZoneLabels(cards: readonly Rect[], center: Point): readonly ZoneLabel[] {
  const [a1, a2, b1, b2] = cards;
  if (!a1 || !a2 || !b1 || !b2 || a2.y - a1.y - a1.h < LABEL_HEIGHT_PX) return [];
  const isLong = b2.x - b1.x - b1.w >= LONG_LABEL_PX;
  const [w, h] = [isLong ? LONG_LABEL_PX : SHORT_LABEL_PX, LABEL_HEIGHT_PX];
  const label = (az: ZoneLabel['az'], x: number, y: number): ZoneLabel => {
    const box = { x: x - w / 2, y: y - h / 2, w, h };
    return { az, x, y, prefix: isLong ? 'Availability Zone' : 'AZ', box };
  };
  const left = a2.x + a2.w * (isLong ? 0.75 : 0.5);
  const between = (a1.y + a1.h + a2.y) / 2;
  return [
    label('A', left, between),
    label('B', center.x, b1.y + b1.h * (isLong ? 0.8 : 0.5)),
    label('C', 2 * center.x - left, between),
  ];
}

function writerRect({ centerY, clientY, r }: LandingGeometry, x: number, narrow: boolean): Rect {
  const gap = centerY - r - clientY;
  const h = Math.round(clamp(gap * 0.4, 24, narrow ? 44 : 56));
  const w = 2 * Math.round(narrow ? 59 : clamp(r * 0.625, 52, 88));
  return { x: x - w / 2, y: Math.round(clientY + gap * (narrow ? 0.5 : 0.55) - h / 2), w, h };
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
  const { widthPx, narrow } = size;
  const center = { x: widthPx / 2, y: geometry.centerY };
  const [w, h] = geometry.cardSize;
  const cards = geometry.cards.map(([x, y]) => ({
    x: Math.round(center.x + x - w / 2),
    y: Math.round(center.y + y - h / 2),
    w: Math.round(w),
    h: Math.round(h),
  }));
  return {
    ...size,
    center,
    r: geometry.r,
    cards,
    client: { x: center.x, y: geometry.clientY },
    writer: writerRect(geometry, center.x, narrow),
    zones: layoutZoneLabels(cards, center),
    captionY: geometry.captionY,
  };
}
