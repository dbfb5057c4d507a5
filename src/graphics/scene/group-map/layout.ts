import { sum } from 'd3-array';
import type { MachinePlace, ZonePlace } from '../cluster/layout/types.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../drawing/route.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import type { GroupMapData } from './data.ts';

const PAGE_COLUMNS = 5;
/** A narrower picture has no space for the volume's title beside it. */
const MIN_WIDE_PX = 760;
/** In a narrow picture, the chosen group's column is this many times as wide as the others. */
const CHOSEN_WEIGHT = 4.5;

/** Returns cell `k` of a grid that fills `area`. */
export function cellOf(area: Rect, k: number, columns: number, rows: number, gapPx: number): Rect {
  const [w, h] = [(area.w + gapPx) / columns, (area.h + gapPx) / rows];
  return rect(
    area.x + (k % columns) * w,
    area.y + Math.floor(k / columns) * h,
    w - gapPx,
    h - gapPx,
  );
}

function layoutGroups({ groups, isPlaced }: GroupMapData, area: Rect, em: number) {
  const columns = isPlaced ? groups.length : 2;
  const [gapPx, padPx, namePx] = isPlaced ? [em / 3, em / 5, 1.45 * em] : [em, em / 2, 2.4 * em];
  return groups.map((pages, id) => {
    const box = cellOf(area, id, columns, Math.ceil(groups.length / columns), gapPx);
    const grid = rect(box.x + padPx, box.y + namePx, box.w - 2 * padPx, box.h - namePx - padPx);
    const rows = Math.ceil(pages.length / PAGE_COLUMNS);
    const cells = pages.map((page, k) => ({
      ...page,
      box: cellOf(grid, k, PAGE_COLUMNS, rows, 0),
    }));
    return { id, box, name: { ...box, h: namePx }, pages: cells };
  });
}

function placeInstance(id: string, box: Rect, em: number, isWide: boolean): MachinePlace {
  const y = box.y + Math.min(box.h * 0.28, 1.5 * em);
  const iconY = isWide ? y : box.y + box.h * 0.74;
  const name = rect(box.x + em * 0.7, y - 11, box.w - (isWide ? 88 : em), 22);
  return {
    ...{ id, kind: 'instance', box, name, isOpen: false, namePx: em + 2 },
    note: isWide ? { ...name, y: y + em * 0.7, w: box.w - em } : null,
    power: { x: isWide ? right(box) - 58 : box.x + 18, y: iconY },
    magnifier: { x: right(box) - 22, y: iconY },
  };
}

function placeNode(id: string, box: Rect, em: number, isWide: boolean): MachinePlace {
  const { y } = center(box);
  return {
    ...{ id, kind: 'node', box, isOpen: false, namePx: box.h < 20 ? 12 : em },
    name: rect(box.x + em / 2, y - 11, 2 * em, 22),
    power: { x: box.x + 3.1 * em, y },
    note: isWide ? rect(box.x + 4 * em, y - 8, 4 * em, 16) : null,
    magnifier: { x: right(box) - (isWide ? 22 : 13), y },
  };
}

function routeBetween(writer: Rect, node: Rect): Route {
  const [x, y, endY] = [right(writer), center(writer).y, center(node).y];
  const middle = (x + node.x) / 2;
  return new PathBuilder()
    .lineTo(x, y)
    .curveTo({ x: middle, y }, { x: middle, y: endY }, node.x, endY)
    .toRoute();
}

function layoutMachines(
  { cluster }: GroupMapData,
  bands: Rect,
  nodeX: number,
  em: number,
  isWide: boolean,
) {
  const machines = new Map<string, MachinePlace>();
  const padPx = bands.h < 320 ? 2 : em / 3;
  const zones = cluster.zones.map(({ az, instances, nodes }, k): ZonePlace => {
    const band = cellOf(bands, k, 1, cluster.zones.length, padPx + 1);
    const labelPx = clamp(band.h / 4, 18, 30);
    const label = rect(band.x + 2 * padPx, band.y, (nodeX - band.x) * 0.7, labelPx);
    const cards = {
      ...label,
      y: bottom(label),
      h: Math.min((isWide ? 3.6 : 4.6) * em, band.h - labelPx - padPx),
    };
    const rows = rect(nodeX, band.y + padPx, right(band) - nodeX - padPx, band.h - 2 * padPx);
    for (const [i, { id }] of instances.entries())
      machines.set(id, placeInstance(id, cellOf(cards, i, 1, instances.length, 2), em, isWide));
    for (const [i, { id }] of nodes.entries())
      machines.set(id, placeNode(id, cellOf(rows, i, 1, nodes.length, padPx * 0.7), em, isWide));
    // The zone's name may reach over the wires' column.
    return { az, band, label: { ...label, w: nodeX - label.x }, overflow: null };
  });
  return { zones, machines };
}

/** Returns the column in which each group's segments stand. */
function layoutColumns(
  { groups, chosen }: GroupMapData,
  area: Rect,
  gapPx: number,
  isWide: boolean,
) {
  const weights = groups.map((_, id) => (id === chosen.group && !isWide ? CHOSEN_WEIGHT : 1));
  const unitPx = (area.w + gapPx) / sum(weights);
  return weights.map((weight, id) => ({
    ...area,
    x: area.x + unitPx * sum(weights.slice(0, id)),
    w: unitPx * weight - gapPx,
  }));
}

export function layoutGroupMap(
  data: GroupMapData,
  { widthPx, top, bottomY, isPresenting }: QuestionViewport,
) {
  const heightPx = bottomY - top;
  const isWide = widthPx >= MIN_WIDE_PX;
  // Most lengths are multiples of the type size.
  const em = Math.round(
    clamp(Math.min(widthPx / 72, heightPx / 38) * (isPresenting ? 1.2 : 1), 12, 26),
  );
  const area = insetRect(rect(0, top, widthPx, heightPx), isWide ? em : 6, em / 3);
  const stripPx = clamp(heightPx * 0.165, 46, 140);
  // The line between the volume and the zones holds the subject's label.
  const bandsY = area.y + stripPx + (heightPx < 340 ? 30 : 2.8 * em);
  const bands = { ...area, y: bandsY, h: bottom(area) - bandsY };
  const nodeX = area.x + area.w * 0.28;
  const diskX = nodeX + em * (isWide ? 8 : 4);
  const disks = { ...bands, x: diskX, w: right(area) - diskX - (isWide ? 50 : 28) };
  const strip = { ...(isWide ? disks : area), y: area.y, h: stripPx };
  const whole = { ...area, y: area.y + 2.6 * em, h: area.h - 5.6 * em };
  const groups = layoutGroups(data, data.isPlaced ? strip : whole, em);
  const columns = layoutColumns(data, disks, em / 3, isWide);
  const { zones, machines } = layoutMachines(data, bands, nodeX, em, isWide);
  const nodes = data.cluster.zones.flatMap((zone) => zone.nodes);
  const segments = nodes.flatMap((node) =>
    node.segments.flatMap(({ id, group }) => {
      const [row, column] = [machines.get(node.id)?.box, columns[group]];
      if (!row || !column) return [];
      const box = insetRect({ ...row, x: column.x, w: column.w }, 0, row.h < 24 ? 1.5 : row.h / 8);
      return { id, group, node, row, box };
    }),
  );
  const holders = segments.filter(({ group }) => group === data.chosen.group);
  const writer = data.hasWires && machines.get(data.cluster.writerId ?? '');
  const wires = writer
    ? holders.map(({ node, row }) => ({ node, route: routeBetween(writer.box, row) }))
    : [];
  return {
    em,
    isWide,
    area,
    bands,
    nodeX,
    groups,
    columns,
    zones,
    machines,
    segments,
    holders,
    wires,
  };
}

export type GroupMapLayout = ReturnType<typeof layoutGroupMap>;
