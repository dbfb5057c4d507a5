/** Places the two halves, and MySQL's machines. All lengths are before magnification. */
import type { MysqlZone, Side } from '../../../../analysis/two-clusters/model.ts';
import type { MachinePlace, ZonePlace } from '../../cluster/layout/types.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { PictureSize } from '../../drawing/picture.ts';

export const SIDES = ['aurora', 'mysql'] as const satisfies readonly Side[];
export const SIDE_NAMES = { aurora: 'Aurora', mysql: 'MySQL' } as const;

const DESIGN_SIZE = { w: 1_150, h: 560 };
const MIN_TWO_SIDED_PX = 800;
const HEAD_PX = 46;

export interface SidesLayout {
  readonly scale: number;
  /** True if only one side is shown, and the headings switch between the sides. */
  readonly isNarrow: boolean;
  readonly heads: Readonly<Record<Side, Rect>>;
  readonly bodies: Readonly<Record<Side, Rect>>;
  /** Null if the machines need the whole height. */
  readonly foot: Rect | null;
}

export function layoutSides({ widthPx, heightPx }: PictureSize): SidesLayout {
  const scale = clamp(
    Math.floor(Math.min(widthPx / DESIGN_SIZE.w, heightPx / DESIGN_SIZE.h) * 8) / 8,
    1,
    2.5,
  );
  const [w, h] = [Math.floor(widthPx / scale), Math.floor(heightPx / scale)];
  const isNarrow = w < MIN_TWO_SIDED_PX;
  const [margin, gap] = isNarrow ? [4, 0] : [8, 20];
  const halfPx = Math.floor((w - 2 * margin - gap) / 2);
  const footPx = h < 270 ? 0 : h < 480 ? 40 : 62;
  const heads = {
    aurora: rect(margin, 0, halfPx, HEAD_PX),
    mysql: rect(margin + halfPx + gap, 0, halfPx, HEAD_PX),
  };
  const whole = rect(margin, HEAD_PX, w - 2 * margin, Math.max(0, h - HEAD_PX - footPx));
  const bodyOf = (side: Side) => (isNarrow ? whole : { ...whole, x: heads[side].x, w: halfPx });
  return {
    scale,
    isNarrow,
    heads,
    bodies: { aurora: bodyOf('aurora'), mysql: bodyOf('mysql') },
    foot: footPx > 0 ? { ...whole, y: bottom(whole), h: footPx } : null,
  };
}

export interface CardPlace extends MachinePlace {
  readonly record: Rect;
  readonly page: Rect;
}

export interface MysqlLayout {
  /** The line for the client, and for what is on its way. */
  readonly top: Rect;
  readonly zones: readonly ZonePlace[];
  /** Zone C, which in a low picture is a single line. */
  readonly emptyZone: Rect;
  readonly key: Rect | null;
  readonly cards: ReadonlyMap<string, CardPlace>;
}

const LABEL_PX = 22;
const ZONE_GAP_PX = 6;

function placeCard(id: string, kind: MachinePlace['kind'], box: Rect): CardPlace {
  const isRoomy = box.w >= 116;
  const [pad, namePx] = [isRoomy ? 9 : 5, box.h < 84 ? 20 : 26];
  const inner = rect(box.x + pad, box.y + namePx, box.w - 2 * pad, Math.max(0, box.h - namePx - 5));
  const record = rect(inner.x + 32, inner.y, inner.w - 32, clamp(inner.h / 2 - 2, 0, 20));
  const note = rect(inner.x, bottom(box) - 19, inner.w, 16);
  return {
    id,
    kind,
    box,
    isOpen: false,
    name: rect(inner.x, box.y + 1, inner.w - 15, namePx),
    namePx: isRoomy ? 15 : 14,
    note: kind === 'instance' ? note : null,
    power: { x: right(inner) - 6, y: box.y + 1 + namePx / 2 },
    magnifier: null,
    record,
    page:
      kind === 'instance'
        ? { ...inner, w: Math.min(inner.w, 72), h: clamp(note.y - inner.y - 3, 0, 52) }
        : { ...record, y: bottom(record) + 4, h: clamp(inner.h - record.h - 5, 0, 52) },
  };
}

export function layoutMysql(area: Rect, models: readonly MysqlZone[]): MysqlLayout {
  // With enough height, the bands start and end where Aurora's do.
  const [topPx, keyPx] = area.h < 320 ? [22, 0] : [36, 25];
  const bandsPx = area.h - topPx - keyPx - 2 * ZONE_GAP_PX;
  const bandPx = Math.floor(clamp((bandsPx - 20) / 2, 0, Math.max(122, bandsPx / 3)));
  const bandY = (k: number) => area.y + topPx + k * (bandPx + ZONE_GAP_PX);
  const wirePx = Math.round(clamp(area.w * 0.24 - 64, 20, 110));
  const cardPx = Math.floor((area.w - 16 - 2 * wirePx) / 3);
  const extraPx = Math.round(clamp(cardPx - 116, 0, 8));
  const cards = models.flatMap(({ server, disks }, k) => {
    const box = rect(
      area.x + 9,
      bandY(k) + LABEL_PX,
      cardPx + 2 * extraPx,
      clamp(bandPx - LABEL_PX - 6, 0, 120),
    );
    const w = cardPx - extraPx;
    return [
      placeCard(server.id, 'instance', box),
      ...disks.map(({ id }, n) =>
        placeCard(id, 'node', { ...box, x: right(box) + wirePx + n * (w + wirePx), w }),
      ),
    ];
  });
  return {
    top: rect(area.x, area.y + topPx - 22, area.w, 20),
    zones: models.map(({ az }, k) => ({
      az,
      band: rect(area.x, bandY(k), area.w, bandPx),
      label: rect(area.x + 9, bandY(k), 64, LABEL_PX),
      overflow: null,
    })),
    emptyZone: rect(area.x, bandY(2), area.w, Math.max(0, bandsPx - 2 * bandPx)),
    key: keyPx > 0 ? rect(area.x, bottom(area) - keyPx + 2, area.w, keyPx - 2) : null,
    cards: new Map(cards.map((card) => [card.id, card])),
  };
}

/** Returns the ends of the straight wire between two neighbors. */
export function wireBetween(
  { cards }: MysqlLayout,
  from: string,
  to: string,
): readonly [Point, Point] | null {
  const [a, b] = [cards.get(from)?.box, cards.get(to)?.box];
  if (!a || !b) return null;
  const [x, { y }] = [right(a) - 24, center(a)];
  if (a.y === b.y)
    return [
      { x: right(a), y },
      { x: b.x, y },
    ];
  return a.y < b.y
    ? [
        { x, y: bottom(a) },
        { x, y: b.y },
      ]
    : [
        { x, y: a.y },
        { x, y: bottom(b) },
      ];
}
