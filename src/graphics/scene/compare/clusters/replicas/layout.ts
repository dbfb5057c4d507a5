/** Places MySQL's replica, its two disks, and the wires that feed them. */
import type { MysqlReplica } from '../../../../../analysis/compare/clusters/model.ts';
import type { Point, Rect } from '../../../drawing/display-list.ts';
import { bottom, clamp, levelLine, rect, right } from '../../../drawing/geometry.ts';
import { PathBuilder, type Route } from '../../../drawing/route.ts';
import { type CardPlace, placeCard } from '../card.ts';

export interface ReplicaCard extends CardPlace {
  readonly lag: Rect;
  readonly queue: Rect;
  readonly appliers: Rect;
  /** The line that names the queue and the appliers. A low card has none. */
  readonly captions: Rect | null;
}

interface ReplicaRow {
  readonly server: ReplicaCard;
  readonly disks: readonly [volume: CardPlace, mirror: CardPlace];
}

export interface ReplicaLayout extends ReplicaRow {
  /** The binlog's route from each instance, and the copy's route from each disk. */
  readonly routes: ReadonlyMap<string, Route>;
}

const ROOMY_PX = 280;
const CAPTION_PX = 16;

function placeServer(id: string, box: Rect): ReplicaCard {
  const card = placeCard(id, 'instance', box);
  const [pagePx, appliersPx, gapPx] = box.w >= ROOMY_PX ? [72, 44, 14] : [58, 20, 10];
  const sparePx = Math.max(0, (card.note?.y ?? 0) - 3 - bottom(card.page));
  const page = rect(right(box) - 8 - pagePx, card.page.y + sparePx / 2, pagePx, card.page.h);
  const captionPx = page.h >= 38 ? CAPTION_PX : 0;
  const h = Math.min(32, page.h - captionPx);
  const row = rect(card.name.x, bottom(page) - h, page.x - gapPx - card.name.x, h);
  const appliers = { ...row, x: right(row) - appliersPx, w: appliersPx };
  const name = { ...card.name, w: box.w >= 200 ? 92 : 56 };
  return {
    ...card,
    name,
    page,
    appliers,
    lag: { ...name, x: right(name), w: right(card.name) - right(name) - 3 },
    queue: { ...row, w: appliers.x - gapPx - row.x },
    captions: captionPx ? rect(row.x, row.y - captionPx - 1, page.x - row.x - 4, captionPx) : null,
  };
}

/** The volume's card starts at `diskX`, so that the copy comes straight down into it. */
export function placeReplicaRow(
  { server, disks }: MysqlReplica,
  row: Rect,
  diskX: number,
): ReplicaRow {
  const wirePx = Math.round(clamp(row.w * 0.075, 18, 48));
  const shortPx = Math.round(wirePx * 0.6);
  const w = Math.floor((right(row) - diskX - shortPx) / 2);
  return {
    server: placeServer(server.id, { ...row, w: diskX - wirePx - row.x }),
    disks: [
      placeCard(disks[0].id, 'node', { ...row, x: diskX, w }),
      placeCard(disks[1].id, 'node', { ...row, x: right(row) - w, w }),
    ],
  };
}

export const routeThrough = (...points: readonly Point[]): Route =>
  points.reduce((path, { x, y }) => path.lineTo(x, y), new PathBuilder()).toRoute(true);

/** Routes the binlog down the lane left of the instances, and the copy between the disks' columns. */
export function routeToReplica(
  row: ReplicaRow,
  sources: readonly CardPlace[],
  laneX: number,
): ReplicaLayout {
  const { box, queue } = row.server;
  const disk = row.disks[0].box;
  const [entryY, copyX] = [queue.y + queue.h / 2, disk.x + 10];
  const routes = sources.map(({ id, kind, box: from }) => {
    const y = bottom(from) - 10;
    const points =
      kind === 'instance'
        ? [...levelLine(from.x, laneX, y), ...levelLine(laneX, box.x, entryY)]
        : [...levelLine(from.x < copyX ? right(from) : from.x, copyX, y), { x: copyX, y: disk.y }];
    return [id, routeThrough(...points)] as const;
  });
  return { ...row, routes: new Map(routes) };
}
