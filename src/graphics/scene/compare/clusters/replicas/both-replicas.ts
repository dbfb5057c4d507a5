/** A narrow picture cannot hold both clusters, so this one has only each replica and what feeds it. */
import type { ClusterModel, InstanceModel } from '../../../../../analysis/cluster/model.ts';
import type {
  MysqlModel,
  MysqlReplica,
  MysqlZone,
} from '../../../../../analysis/compare/clusters/model.ts';
import { drawCard, drawLabels } from '../../../cluster/machine.ts';
import { drawArrowLine, drawPageIcon, drawRecordMark, textColor } from '../../../cluster/marks.ts';
import { type Part, part } from '../../../cluster/parts.ts';
import { drawValuePage } from '../../../cluster/values/word.ts';
import type { Rect } from '../../../drawing/display-list.ts';
import {
  after,
  bottom,
  center,
  elapsedShare,
  insetRect,
  interpolatePoint,
  type LineEnds,
  levelLine,
  rect,
  right,
} from '../../../drawing/geometry.ts';
import { font, type Pen } from '../../../drawing/pen.ts';
import { type CardPlace, drawCachedPage, drawHopWire, placeCard } from '../card.ts';
import { placeReplicaRow, routeThrough } from './layout.ts';

export type BothReplicasLayout = ReturnType<typeof layoutBothReplicas>;

const TITLE_PX = 19;
const PAD_PX = 5;
const WIRE_PX = 40;

/** Places a card that is only one line high. */
function placeStrip(id: string, kind: CardPlace['kind'], box: Rect): CardPlace {
  const name = rect(box.x + 9, box.y, Math.min(90, box.w - 30), box.h);
  const page = rect(right(box) - 96, box.y + 3, 68, box.h - 6);
  const power = { x: right(box) - 14, y: center(box).y };
  return { ...placeCard(id, kind, box), name, page, power, note: null };
}

export function layoutBothReplicas(area: Rect, replica: MysqlReplica, zones: readonly MysqlZone[]) {
  const upper = { ...area, h: Math.round(area.h * 0.38) };
  const lower = rect(area.x, bottom(upper) + 4, area.w, area.h - upper.h - 6);
  const [top, low] = [upper, lower].map(({ x, y, w, h }) =>
    rect(x + PAD_PX, y + TITLE_PX, w - 2 * PAD_PX, h - TITLE_PX - PAD_PX),
  ) as [Rect, Rect];
  const unit = (top.w - 2 * WIRE_PX) / 100;
  const writer = { ...top, w: Math.round(28 * unit) };
  const reader = { ...top, x: right(writer) + WIRE_PX, w: Math.round(53 * unit) };
  const [stripPx, gapPx] = low.h < 130 ? [22, 15] : [28, 20];
  const rowY = low.y + stripPx + gapPx;
  const row = placeReplicaRow(
    replica,
    { ...low, y: rowY, h: Math.min(120, bottom(low) - rowY) },
    low.x + Math.round(low.w * 0.66),
  );
  const [server, disk] = [row.server.box, row.disks[0].box];
  const primary = { ...server, y: low.y, h: stripPx };
  const down = (x: number) => routeThrough({ x, y: bottom(primary) }, { x, y: rowY });
  const routes = zones.flatMap(({ server: { id }, disks }) => [
    [id, down(server.x + 20)] as const,
    ...disks.map((each) => [each.id, down(disk.x + 14)] as const),
  ]);
  return {
    bands: [upper, lower],
    writer: placeCard('writer', 'instance', writer),
    reader: placeCard('reader', 'instance', reader),
    storage: after(top, right(reader) + WIRE_PX - top.x),
    primary: placeStrip('primary', 'instance', primary),
    primaryDisk: placeStrip('disk', 'node', { ...primary, x: disk.x, w: right(low) - disk.x }),
    replica: { ...row, routes: new Map(routes) },
  };
}

/** Returns this view's machines other than MySQL's replica and its disks, each with its card. */
export function bothReplicasMachines(aurora: ClusterModel, mysql: MysqlModel) {
  const instances = aurora.zones.flatMap((zone) => zone.instances);
  const reader = instances.find(({ id }) => id === mysql.replica?.server.counterpart);
  const { server, disks } = mysql.zones.find(({ az }) => az === mysql.primaryAz) ?? {};
  return {
    // If the replica itself has been promoted, the first writer keeps its place.
    writer:
      instances.find((each) => each.id === aurora.writerId && each !== reader) ??
      instances.find(({ id }) => id === 'W'),
    reader,
    primary: server,
    primaryDisk: disks?.[0],
  };
}

const wireOf = (from: Rect, to: Rect): LineEnds =>
  from.x < to.x
    ? levelLine(right(from), to.x, center(to).y)
    : levelLine(from.x, right(to), center(to).y);

function drawNamedWire(pen: Pen, name: string, [from, to]: LineEnds, tone: 'redo' | 'page') {
  drawArrowLine(pen, [from, to], { stroke: pen.colors[`${tone}Stroke`], width: 2 });
  pen.labelIn('name', name, rect(Math.min(from.x, to.x), from.y - 24, WIRE_PX, 16), {
    face: font(12, 600),
    fill: textColor(pen.colors, tone),
    align: 'center',
  });
}

function drawInstance(pen: Pen, instance: InstanceModel, card: CardPlace, hasControls: boolean) {
  const { names, memory, load, health, role } = instance;
  drawCard(pen, instance, card, role === 'Writer' || role === 'New writer');
  drawLabels(pen, instance, names, card, hasControls);
  if (health !== 'up') return;
  const page = { ...card.page, w: Math.min(card.page.w, card.box.w < 116 ? 72 : 58) };
  drawCachedPage(pen, memory?.cached ?? null, page, memory ? ['no page'] : ['pages']);
  if (role !== 'Read replica') return;
  const beside = rect(right(page) + 4, center(page).y - 14, right(card.box) - right(page) - 6, 14);
  if (load?.lag)
    pen.labelIn('lag', load.lag.wordings, beside, {
      face: font(12, 650),
      fill: textColor(pen.colors, load.lag.tone),
    });
  pen.labelIn('no-disk', ['writes no disk', 'no disk'], { ...beside, y: bottom(beside) });
}

function drawStorage(pen: Pen, box: Rect, down: number): void {
  const { card, pageStroke, pageText, failText } = pen.colors;
  pen.rect('plate', 'frame', box, 11, { fill: card, stroke: pageStroke, width: 1.25 });
  const lines = ['shared', 'storage', ...(down > 0 ? [`${down} down`] : [])];
  for (const [k, text] of lines.entries()) {
    const line = { ...box, y: center(box).y + (k - lines.length / 2) * 15, h: 15 };
    const fill = k < 2 ? pageText : failText;
    pen.labelIn(`line-${k}`, text, line, { face: font(12, 600), fill, align: 'center' });
  }
}

const TITLES = [
  ['Aurora', 'its replica shares the writer’s storage', 'one shared storage'],
  ['MySQL', 'its replica repeats each write on its own disks', 'its replica has its own disks'],
] as const;

function drawBands(pen: Pen, { bands }: BothReplicasLayout): void {
  for (const [k, band] of bands.entries()) {
    const [name = '', ...method] = TITLES[k] ?? [];
    const line = { ...insetRect(band, PAD_PX + 3, 1), h: TITLE_PX - 1 };
    pen.rect(name, 'band', band, 12, { fill: pen.colors.zone });
    const style = { face: font(13, 700), fill: pen.colors.text };
    const px = pen.labelIn(`${name}-name`, name, line, style);
    pen.labelIn(`${name}-method`, method, after(line, px + 8));
  }
}

export function bothReplicasParts(
  aurora: ClusterModel,
  mysql: MysqlModel,
  layout: BothReplicasLayout,
  hasControls: boolean,
): readonly Part[] {
  const { writer, reader, primary, primaryDisk } = bothReplicasMachines(aurora, mysql);
  const nodes = aurora.zones.flatMap((zone) => zone.nodes);
  const down = nodes.filter(({ health }) => health !== 'up').length;
  const isCopying = !!mysql.replica?.copy?.source;
  const isBroken = [primary, primaryDisk].some((each) => each?.health === 'down');
  const label = (box: Rect, px: number) =>
    rect(box.x + px, bottom(box), box.w - px, layout.replica.server.box.y - bottom(box));
  const instancePart = (instance: InstanceModel | undefined, card: CardPlace): Part | [] => {
    if (!instance) return [];
    const draw = (pen: Pen) => drawInstance(pen, instance, card, hasControls);
    return part(instance.id, instance, draw, false, card.id);
  };
  const stripPart = (machine: typeof primary | typeof primaryDisk, card: CardPlace): Part | [] => {
    if (!machine) return [];
    return part(machine.id, machine, (pen) => {
      drawCard(pen, machine, card, machine === primary && mysql.isOpen);
      drawLabels(pen, machine, machine.names, card, hasControls);
      if (machine === primary && machine.page)
        drawValuePage(pen, 'page', machine.page, card.page, pen.colors.pageStroke);
    });
  };
  const hop = wireOf(layout.primary.box, layout.primaryDisk.box);
  return [
    part('both', null, (pen) => drawBands(pen, layout)),
    part('both:redo', [reader?.stream, reader?.role], (pen) => {
      const ends = wireOf(layout.writer.box, layout.reader.box);
      if (reader?.stream === 'idle') drawNamedWire(pen, 'redo', ends, 'redo');
      else if (reader?.role === 'Read replica') drawHopWire(pen, ends, 'broken');
    }),
    part('both:pages', reader?.health, (pen) => {
      if (reader?.health === 'up')
        drawNamedWire(pen, 'pages', wireOf(layout.storage, layout.reader.box), 'page');
    }),
    part('both:storage', down, (pen) => drawStorage(pen, layout.storage, down)),
    instancePart(writer, layout.writer),
    instancePart(reader, layout.reader),
    part('both:hop', isBroken, (pen) => drawHopWire(pen, hop, isBroken ? 'broken' : 'idle')),
    stripPart(primary, layout.primary),
    stripPart(primaryDisk, layout.primaryDisk),
    part('both:feeds', [!!mysql.replica?.source, isCopying], (pen) => {
      const { redoText, gossipText } = pen.colors;
      const face = font(12, 600);
      const binlog = mysql.replica?.source ? ['binlog, after each commit', 'binlog'] : [];
      pen.labelIn('binlog', binlog, label(layout.primary.box, 30), { face, fill: redoText });
      const own = isCopying ? { face, fill: gossipText } : {};
      const words = isCopying ? ['a full copy'] : ['replica’s own disks', 'its own disks'];
      pen.labelIn('disks', words, label(layout.primaryDisk.box, isCopying ? 24 : 4), own);
    }),
  ].flat();
}

/** Draws the redo and the pages that are on their way to Aurora's replica. */
export function drawFeedFlights(
  pen: Pen,
  { flights }: ClusterModel,
  readerId: string | null,
  { writer, reader, storage }: BothReplicasLayout,
  nowUs: number,
): void {
  for (const { id, kind, to, last, lost, sentUs, dueUs } of flights) {
    const isRedo = kind === 'stream' && last !== null;
    if (to !== readerId || lost !== null || nowUs > dueUs || !(isRedo || kind === 'page')) continue;
    const progress = elapsedShare(sentUs, dueUs, nowUs);
    const at = interpolatePoint(...wireOf(isRedo ? writer.box : storage, reader.box))(progress);
    pen.withOwner(`flight:${id}`, 1, () =>
      isRedo
        ? drawRecordMark(pen, kind, 'pending', { ...at, w: 10, h: 14 })
        : drawPageIcon(pen, kind, at, 16, { stroke: pen.colors.pageStroke }),
    );
  }
}
