/** Draws the standing wires. Any other route appears only while a message is on it. */

import type {
  ClusterModel,
  InstanceModel,
  NodeModel,
  WireState,
} from '../../../analysis/cluster/model.ts';
import type { Rect, StrokeStyle } from '../drawing/display-list.ts';
import { bottom, center, overlaps, rect, right } from '../drawing/geometry.ts';
import { baselineAt, font, type Pen } from '../drawing/pen.ts';
import type { Route } from '../drawing/route.ts';
import { lastIconX } from './layout/frame.ts';
import { routeBetween } from './layout/routes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { DASH, drawArrowhead, drawTag, TAG_HEIGHT_PX, tagWidth } from './marks.ts';

export interface Wire {
  readonly from: string;
  readonly to: string;
  readonly state: WireState | 'read' | 'last read' | 'shared' | 'copy';
  readonly isDim: boolean;
  readonly isLabeled?: boolean;
}

/** With more instances, one may stand where the redo stream's label goes. */
const MAX_LABELED_INSTANCES = 3;

function instanceWires(
  instance: InstanceModel,
  writerId: string,
  namesStream: boolean,
): readonly Wire[] {
  const { id, stream, reads, isDim, hasWireLabels: isLabeled = false } = instance;
  const wires: Wire[] = [];
  const common = { isDim, isLabeled };
  if (stream)
    wires.push({
      from: writerId,
      to: id,
      state: stream,
      isDim,
      isLabeled: isLabeled || namesStream,
    });
  if (reads && id !== writerId)
    wires.push({
      from: id,
      to: reads.from,
      state: reads.isActive ? 'read' : 'last read',
      ...common,
    });
  return wires;
}

/** A replica is wired to the same nodes as the writer. The wire of its own read takes the place of one. */
const sharedWires = (
  { id: from, storageWires, reads }: InstanceModel,
  zones: ClusterModel['zones'],
) =>
  (storageWires ? zones.flatMap(({ nodes }) => nodes) : []).flatMap(
    ({ id: to, wire, isDim }): Wire | [] =>
      wire && to !== reads?.from && storageWires?.includes(to)
        ? { from, to, state: 'shared', isDim }
        : [],
  );

export function wiresOf(model: ClusterModel): readonly Wire[] {
  const { zones, writerId, copies, hasOwnStreamLabel } = model;
  const from = writerId ?? '';
  const instances = zones.flatMap((zone) => zone.instances);
  // A lesson that hides the logs has not introduced redo yet.
  const hasLogs = zones.some(({ nodes }) => nodes.some(({ marks }) => marks));
  const activity = instances.find(({ id }) => id === from)?.memory?.activity;
  const readHost = activity && 'host' in activity && activity.host;
  const namesStream = hasLogs && !hasOwnStreamLabel && instances.length <= MAX_LABELED_INSTANCES;
  const named = namesStream && instances.find(({ stream }) => stream === 'idle');
  const nodeWire = ({ id: to, wire, isDim }: NodeModel): Wire | [] =>
    wire ? { from, to, state: wire === 'idle' && to === readHost ? 'read' : wire, isDim } : [];
  return [
    ...instances.flatMap((instance) => sharedWires(instance, zones)),
    ...zones.flatMap(({ nodes }) => nodes.flatMap(nodeWire)),
    ...instances.flatMap((instance) => instanceWires(instance, from, instance === named)),
    ...copies.map((copy) => ({ ...copy, state: 'copy', isDim: false }) as const),
  ];
}

const LABEL_FONT = font(12, 600);

/** Returns the label of a redo stream, which shares a line with the name of the lower card's zone. */
function streamLabel(pen: Pen, cards: readonly Rect[], layout: ClusterLayout) {
  const top = Math.max(...cards.map(({ y }) => y));
  const zone = layout.zones.find(({ label }) => Math.abs(bottom(label) - top) < 3);
  if (!zone) return null;
  const end = right(zone.label) - layout.lanePx / 2 - (layout.isNarrow ? 5 : 10);
  const text = pen.fit(['redo stream', 'redo'], LABEL_FONT, end - lastIconX(zone) - 10);
  const x = end - pen.widthOf(text, LABEL_FONT);
  return { text, x, y: baselineAt(center(zone.label).y, LABEL_FONT), fill: pen.colors.muted };
}

function wireLabel(pen: Pen, { from, to }: Wire, layout: ClusterLayout) {
  const [sender, replica] = [from, to].map((id) => layout.instances.get(id)?.box);
  if (!sender || (replica ?? sender).h < 48) return null;
  if (replica) return streamLabel(pen, [sender, replica], layout);
  if (layout.isNarrow || sender.w < 210) return null;
  const fill = pen.colors.pageText;
  return { text: 'page reads', x: right(sender) + 6, y: bottom(sender) + 8, fill };
}

export type WireLabel = ReturnType<typeof placeWireLabels>[number];

/** Returns the labels of the replicas' wires for which the layout has space. */
export const placeWireLabels = (pen: Pen, model: ClusterModel, layout: ClusterLayout) =>
  wiresOf(model).flatMap((wire) => {
    // A read in progress labels its own messages.
    const label = wire.isLabeled && wire.state !== 'read' && wireLabel(pen, wire, layout);
    if (!label) return [];
    const box = rect(label.x, label.y - 12, pen.widthOf(label.text, LABEL_FONT), 16);
    return { ...label, box, owner: `wire:${wire.from}-${wire.to}` };
  });

/** A label gives way to whatever is in `taken`, and to an earlier label. */
export function freeWireLabels(
  labels: readonly WireLabel[],
  taken: readonly Rect[],
): readonly WireLabel[] {
  const free: WireLabel[] = [];
  for (const label of labels) {
    const boxes = [...taken, ...free.map(({ box }) => box)];
    if (!boxes.some((box) => overlaps(box, label.box))) free.push(label);
  }
  return free;
}

export function drawWireLabels(pen: Pen, labels: readonly WireLabel[]): void {
  for (const { owner, text, x, y, fill } of labels)
    pen.withOwner(owner, 1, () => pen.text('label', text, x, y, { face: LABEL_FONT, fill }));
}

/** Labels an arrow between nodes at the receiver's edge that faces the sender. */
export function drawCopyLabel(
  pen: Pen,
  { from, to, label }: ClusterModel['copies'][number],
  { nodes, isNarrow }: ClusterLayout,
): void {
  const [sender, { box, lane } = {}] = [nodes.get(from)?.box, nodes.get(to)];
  // Beside a thin row, the label would cover the next one, and on a phone the note above a log.
  if (!label || !sender || !box || box.h <= TAG_HEIGHT_PX + 6 || (isNarrow && lane)) return;
  const isAbove = sender.y < box.y && !lane;
  const [w, y] = [
    tagWidth(pen, label),
    isAbove ? box.y - 14 : Math.min(lane?.y ?? Infinity, bottom(box) - 6),
  ];
  drawTag(pen, label, rect(right(box) - w + 2, y, w, TAG_HEIGHT_PX), 'gossip');
}

/** A wire that ends in the gap between two rows of cards has no space for an arrowhead. */
const hasSpaceForArrow = ({ pointAt, length }: Route): boolean => {
  const [near, tip] = [pointAt(1 - 5 / length), pointAt(1)];
  return Math.abs(near.x - tip.x) < 1 || Math.abs(near.y - tip.y) < 1;
};

export function drawWire(pen: Pen, wire: Wire, layout: ClusterLayout): void {
  const { from, to, state, isDim } = wire;
  const { colors } = pen;
  const route = routeBetween(layout, from, to);
  if (!route) return;
  const isCrowded = (layout.instances.get(from)?.box.h ?? 0) < 60;
  const thin = layout.isNarrow || isCrowded || !layout.nodes.has(to) ? 0.5 : 0;
  const styles: Readonly<Record<Wire['state'], readonly [StrokeStyle, number]>> = {
    idle: [{ stroke: colors.lineStrong, width: 1.75 - thin }, 0.7],
    acked: [{ stroke: colors.ackStroke, width: 3 - 2 * thin }, 1],
    broken: [{ stroke: colors.failStroke, width: 1.5, dash: DASH }, 0.6],
    read: [{ stroke: colors.pageStroke, width: 2 }, 1],
    'last read': [{ stroke: colors.pageStroke, width: 1.25, dash: DASH }, 0.5],
    shared: [{ stroke: colors.pageStroke, width: 1 }, 0.4],
    copy: [{ stroke: colors.gossipStroke, width: 2.5 }, 1],
  };
  const [style, opacity] = styles[state];
  pen.withOwner(`wire:${from}-${to}`, opacity * (isDim ? 0.4 : 1), () => {
    pen.poly('wire', 'edge', route.samples, style);
    const tip = route.pointAt(1);
    if (state === 'copy')
      drawArrowhead(pen, { x: tip.x + 8, y: tip.y }, tip, colors.gossipStroke, 2.5);
    else if (state === 'idle' && layout.instances.has(to) && hasSpaceForArrow(route))
      drawArrowhead(pen, route.pointAt(1 - 2 / route.length), tip, colors.lineStrong, 1.5);
  });
}
