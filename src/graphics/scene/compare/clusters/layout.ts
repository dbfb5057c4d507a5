/** Places the two halves, and MySQL's machines. All lengths are before magnification. */
import type { MysqlModel, Side } from '../../../../analysis/compare/clusters/model.ts';
import { magnificationFor } from '../../cluster/layout/magnify.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import type { Rect } from '../../drawing/display-list.ts';
import {
  bottom,
  center,
  clamp,
  type LineEnds,
  levelLine,
  rect,
  right,
  uprightLine,
} from '../../drawing/geometry.ts';
import type { PictureSize } from '../../drawing/picture.ts';
import { placeCard } from './card.ts';
import { placeReplicaRow, routeToReplica } from './replicas/layout.ts';

export const SIDES = ['aurora', 'mysql'] as const satisfies readonly Side[];
export const SIDE_NAMES = { aurora: 'Aurora', mysql: 'MySQL' } as const;

/** What a narrow picture can show. Links store the position in this list. */
export const NARROW_VIEWS = [...SIDES, 'replicas'] as const;
export type NarrowView = (typeof NARROW_VIEWS)[number];

/** A larger area magnifies the picture. A presented one has no small print, and is magnified sooner. */
const DESIGN_SIZES = { usual: { w: 1_150, h: 560 }, presented: { w: 1_100, h: 390 } };
const MIN_TWO_SIDED_PX = 800;
const HEAD_PX = 46;
const TITLE_PX = 28;
/** A lower half has no line for the key. */
const MIN_KEYED_PX = 320;
const REPLICAS_SWITCH_PX = 72;

export interface SidesSize extends PictureSize {
  readonly isPresenting?: boolean;
}

export type SidesLayout = ReturnType<typeof layoutSides>;

/** Only a picture that is wider than this limit is magnified. */
export const isNarrowPicture = ({ widthPx }: PictureSize): boolean => widthPx < MIN_TWO_SIDED_PX;

/** With replicas, the lag track replaces the bars, and a caveat takes the key's line if there is one. */
function footHeight(h: number, hasKey: boolean, hasReplica: boolean, hasCaveat: boolean) {
  if (!hasReplica) return h < 270 ? 0 : h < 480 ? 40 : 62;
  if (!hasCaveat || hasKey) return 0;
  return h < 340 ? 14 : 28;
}

export function layoutSides(
  { widthPx, heightPx, isPresenting }: SidesSize,
  hasReplica: boolean,
  hasCaveat: boolean,
) {
  const design = DESIGN_SIZES[isPresenting ? 'presented' : 'usual'];
  const scale = magnificationFor(widthPx, heightPx, design);
  const [w, h] = [Math.floor(widthPx / scale), Math.floor(heightPx / scale)];
  const isNarrow = isNarrowPicture({ widthPx, heightPx });
  const [margin, gap] = isNarrow ? [4, hasReplica ? REPLICAS_SWITCH_PX : 0] : [8, 20];
  const halfPx = Math.floor((w - 2 * margin - gap) / 2);
  const headPx = isPresenting && !isNarrow ? TITLE_PX : HEAD_PX;
  const hasKey = !isNarrow && h - headPx >= MIN_KEYED_PX;
  const footPx = footHeight(h, hasKey, hasReplica, hasCaveat);
  const heads = {
    aurora: rect(margin, 0, halfPx, headPx),
    mysql: rect(margin + halfPx + gap, 0, halfPx, headPx),
  };
  const whole = rect(margin, headPx, w - 2 * margin, Math.max(0, h - headPx - footPx));
  const bodyOf = (side: Side) => (isNarrow ? whole : { ...whole, x: heads[side].x, w: halfPx });
  return {
    scale,
    /** True if only one side is shown, and the headings switch between the sides. */
    isNarrow,
    /** False without the headings' second lines, MySQL's key and a caveat's second line. */
    hasSmallPrint: !isPresenting,
    heads,
    /** The part of the switch that shows both replicas, between the two headings. */
    replicasHead: isNarrow && hasReplica ? rect(margin + halfPx, 0, gap, HEAD_PX) : null,
    bodies: { aurora: bodyOf('aurora'), mysql: bodyOf('mysql') },
    /** Null if the machines need the whole height. */
    foot: footPx > 0 ? { ...whole, y: bottom(whole), h: footPx } : null,
  };
}

export type MysqlLayout = ReturnType<typeof layoutMysql>;

const ZONE_GAP_PX = 6;
/** From this width, the binlog has a lane of its own beside the client's wire. */
const MIN_LANE_WIDTH_PX = 480;

/** A low zone C without a replica has a line of text, or the button that adds one. */
function bandHeight(bandsPx: number, hasReplica: boolean, hasOffer: boolean): number {
  if (hasReplica) return Math.floor(bandsPx / 3);
  const zoneCPx = hasOffer ? 40 : 20;
  return Math.floor(clamp((bandsPx - zoneCPx) / 2, 0, Math.max(122, bandsPx / 3)));
}

export function layoutMysql(area: Rect, { zones, replica }: MysqlModel, hasOffer: boolean) {
  // With enough height, the bands start and end where Aurora's do.
  const [topPx, keyPx] = area.h < MIN_KEYED_PX ? [22, 0] : [36, 25];
  const gapPx = replica && area.h < 280 ? 3 : ZONE_GAP_PX;
  const bandsPx = area.h - topPx - keyPx - 2 * gapPx;
  const bandPx = bandHeight(bandsPx, !!replica, hasOffer);
  const [labelPx, padPx] = bandPx < 80 ? [15, 1] : bandPx < 96 ? [16, 3] : [22, 6];
  const bandY = (k: number) => area.y + topPx + k * (bandPx + gapPx);
  const indentPx = area.w < MIN_LANE_WIDTH_PX ? 9 : 21;
  const rowOf = (k: number) =>
    rect(
      area.x + indentPx,
      bandY(k) + labelPx,
      area.w - indentPx - 7,
      clamp(bandPx - labelPx - padPx, 0, 120),
    );
  const wirePx = Math.round(clamp(area.w * 0.24 - 64 - (indentPx - 9) / 2, 20, 110));
  const cardPx = Math.floor((rowOf(0).w - 2 * wirePx) / 3);
  const extraPx = Math.round(clamp(cardPx - 116, 0, 8));
  const [serverPx, w] = [cardPx + 2 * extraPx, cardPx - extraPx];
  const diskX = (n: number) => area.x + indentPx + serverPx + wirePx + n * (w + wirePx);
  const cards = zones.flatMap(({ server, disks }, k) => [
    placeCard(server.id, 'instance', { ...rowOf(k), w: serverPx }),
    ...disks.map(({ id }, n) => placeCard(id, 'node', { ...rowOf(k), x: diskX(n), w })),
  ]);
  const zoneAt = (az: string, k: number, h = bandPx): ZonePlace => ({
    az,
    band: rect(area.x, bandY(k), area.w, h),
    label: rect(area.x + indentPx, bandY(k), 64, Math.min(labelPx, h)),
    overflow: null,
  });
  const row =
    replica &&
    placeReplicaRow(replica, { ...rowOf(2), w: diskX(1) + w - rowOf(2).x }, diskX(0) + w - 2);
  return {
    /** The line for the client, and for what is on its way. */
    top: rect(area.x, area.y + topPx - 22, area.w, 20),
    zones: zones.map(({ az }, k) => zoneAt(az, k)),
    /** Without a replica, a low picture gives zone C only a line. */
    zoneC: zoneAt('C', 2, Math.max(0, bandsPx - 2 * bandPx)),
    replica: row && routeToReplica(row, cards, area.x + Math.max(2, indentPx - 12)),
    key: keyPx > 0 ? rect(area.x, bottom(area) - keyPx + 2, area.w, keyPx - 2) : null,
    cards: new Map(cards.map((card) => [card.id, card])),
  };
}

/** Returns the ends of the straight wire between two neighbors. */
export function wireBetween({ cards }: MysqlLayout, from: string, to: string): LineEnds | null {
  const [a, b] = [cards.get(from)?.box, cards.get(to)?.box];
  if (!a || !b) return null;
  const [x, { y }] = [right(a) - 24, center(a)];
  if (a.y === b.y) return levelLine(right(a), b.x, y);
  return a.y < b.y ? uprightLine(x, bottom(a), b.y) : uprightLine(x, a.y, bottom(b));
}
