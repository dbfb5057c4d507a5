import type { Point, Rect } from '../drawing/display.ts';
import { clamp } from '../drawing/geometry.ts';

/** Six places, in slot order, around the quorum: zone A at the left, B below, C at the right. */
export const CARD_SLOTS = ['a', 'b', 'c', 'd', 'e', 'f'] as const;
const ZONES = ['A', 'B', 'C'] as const;
/** The power sign beside a name. */
export const POWER_PX = 13;

/** The label of an Availability Zone, centered on its point. */
export interface ZoneName extends Point {
  readonly az: (typeof ZONES)[number];
  readonly prefix: 'Availability Zone' | 'AZ';
  /** Wide enough for the text and its power icon. */
  readonly box: Rect;
}

/** Where everything stands on the simple stage, in CSS pixels. */
export interface LandingLayout {
  readonly widthPx: number;
  readonly heightPx: number;
  /** Phones have all copies within a thumb's reach, and fewer words. */
  readonly narrow: boolean;
  /** Little height: everything keeps to one line. */
  readonly short: boolean;
  /** Middle and radius of the quorum's hexagon. */
  readonly center: Point;
  readonly r: number;
  /** One plate for each copy, in slot order. */
  readonly cards: readonly Rect[];
  readonly client: Point;
  /** The writer's node, between the client and the hexagon. It grows wider for a long label. */
  readonly writer: Rect;
  readonly zones: readonly ZoneName[];
  /** Top of the sentence; the picture ends above it. */
  readonly sentenceY: number;
}

const NARROW_PX = 600;
const SHORT_PX = 520;
const LONG_LABEL_PX = 176;
const SHORT_LABEL_PX = 68;
const LABEL_HEIGHT_PX = 24;

/** Where a picture has its parts; middles of the plates are told from the middle of the hexagon, in slot order. */
export interface Shape {
  readonly cards: readonly (readonly [x: number, y: number])[];
  readonly cardSize: readonly [w: number, h: number];
  readonly r: number;
  readonly centerY: number;
  readonly clientY: number;
  readonly sentenceY: number;
}

/** The mirror of the left half is the right half: a b c, then d e f backwards. */
export const mirrored = (left: Shape['cards']): Shape['cards'] => [
  ...left,
  ...left.toReversed().map(([x, y]) => [-x, y] as const),
];

/** A phone held upright, drawn for 390 × 844. Below 700 px the caption uses smaller type. */
function upright(widthPx: number, heightPx: number, extraTextPx: number): Shape {
  const isSmall = heightPx < 700;
  const belowPx = widthPx > heightPx ? heightPx * 0.4 : isSmall ? 236 : 268;
  const sentenceY = heightPx - extraTextPx - belowPx;
  const clientY = Math.min(isSmall ? 72 : 96, sentenceY / 4);
  const down = (sentenceY - clientY) / 480;
  const across = Math.min(widthPx / 390, 1.3);
  const left = [
    [-131 * across, -156 * down],
    [-139 * across, 0],
    [-99 * across, 172 * down],
  ] as const;
  return {
    cards: mirrored(left),
    cardSize: [96 * Math.min(across, 1), clamp(76 * down, 44, 76)],
    r: 81 * Math.min(across, down * 1.15, 1.2),
    centerY: clientY + 230 * down,
    clientY,
    sentenceY,
  };
}

/** Anything broader, drawn for 1440 × 900. */
function broad(widthPx: number, heightPx: number, extraTextPx: number): Shape {
  const [clientY, marginPx, belowPx] =
    heightPx < SHORT_PX ? [24, 14, 128] : heightPx < 800 ? [68, 24, 168] : [84, 36, 212];
  const sentenceY = heightPx - extraTextPx - belowPx;
  const down = (sentenceY - marginPx - clientY) / 568;
  const across = Math.min(widthPx / 1440, down * 1.35);
  const left = [
    [-Math.max(304 * across, 150), (heightPx < SHORT_PX ? -178 : -192) * down],
    [-488 * across, 0],
    [-Math.max(204 * across, 100), 232 * down],
  ] as const;
  return {
    cards: mirrored(left),
    cardSize: [clamp(176 * Math.min(across, down * 1.1), 124, 210), clamp(96 * down, 44, 120)],
    r: 141 * Math.min(down, across * 1.2),
    centerY: clientY + 288 * down,
    clientY,
    sentenceY,
  };
}

/** Each label sits between the two nodes of its Availability Zone; there are none if they would not fit. */
function zoneNames(cards: readonly Rect[], center: Point): readonly ZoneName[] {
  const [a1, a2, b1, b2] = cards;
  if (!a1 || !a2 || !b1 || !b2 || a2.y - a1.y - a1.h < LABEL_HEIGHT_PX) return [];
  const isLong = b2.x - b1.x - b1.w >= LONG_LABEL_PX;
  const [w, h] = [isLong ? LONG_LABEL_PX : SHORT_LABEL_PX, LABEL_HEIGHT_PX];
  const label = (az: ZoneName['az'], x: number, y: number): ZoneName => {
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

function writerRect({ centerY, clientY, r }: Shape, x: number, narrow: boolean): Rect {
  const gap = centerY - r - clientY;
  const h = Math.round(clamp(gap * 0.4, 24, narrow ? 44 : 56));
  const w = 2 * Math.round(narrow ? 59 : clamp(r * 0.625, 52, 88));
  return { x: x - w / 2, y: Math.round(clientY + gap * (narrow ? 0.5 : 0.55) - h / 2), w, h };
}

/** Gives everything its place in the room there is, less what words need beyond a sentence. */
export function layoutLanding(widthPx: number, heightPx: number, extraTextPx = 0): LandingLayout {
  const narrow = widthPx < NARROW_PX;
  const short = heightPx < SHORT_PX;
  const shape = narrow
    ? upright(widthPx, heightPx, extraTextPx)
    : broad(widthPx, heightPx, extraTextPx);
  return placed(shape, { widthPx, heightPx, narrow, short });
}

/** Gives everything its place in a picture of this shape. */
export function placed(
  shape: Shape,
  size: Pick<LandingLayout, 'widthPx' | 'heightPx' | 'narrow' | 'short'>,
): LandingLayout {
  const { widthPx, narrow } = size;
  const center = { x: widthPx / 2, y: shape.centerY };
  const [w, h] = shape.cardSize;
  const cards = shape.cards.map(([x, y]) => ({
    x: Math.round(center.x + x - w / 2),
    y: Math.round(center.y + y - h / 2),
    w: Math.round(w),
    h: Math.round(h),
  }));
  return {
    ...size,
    center,
    r: shape.r,
    cards,
    client: { x: center.x, y: shape.clientY },
    writer: writerRect(shape, center.x, narrow),
    zones: zoneNames(cards, center),
    sentenceY: shape.sentenceY,
  };
}
