/** Draws the standing wires. Any other route appears only while a message is on it. */

import type {
  ClusterModel,
  InstanceModel,
  WireState,
} from '../../../analysis/cluster-model/model.ts';
import type { StrokeStyle } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { streamLanePx } from './layout/instances.ts';
import { routeBetween } from './layout/routes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { lastIconX } from './layout/zone-label.ts';
import { DASH, drawArrowhead, drawTag, fitText, font, TAG_HEIGHT_PX, tagWidth } from './marks.ts';

export interface Wire {
  readonly from: string;
  readonly to: string;
  readonly state: WireState | 'read' | 'last read' | 'copy';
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
      isDim,
      isLabeled,
    });
  return wires;
}

export function wiresOf({ zones, writerId, copies }: ClusterModel): readonly Wire[] {
  const from = writerId ?? '';
  const instances = zones.flatMap((zone) => zone.instances);
  // A lesson that hides the logs has not introduced redo yet.
  const hasLogs = zones.some(({ nodes }) => nodes.some(({ marks }) => marks));
  const activity = instances.find(({ id }) => id === from)?.memory?.activity;
  const readHost = activity && 'host' in activity && activity.host;
  const firstFed = hasLogs && instances.find(({ stream }) => stream === 'idle');
  return [
    ...zones.flatMap(({ nodes }) =>
      nodes.flatMap(({ id: to, wire, isDim }) =>
        wire
          ? {
              from,
              to,
              state: wire === 'idle' && to === readHost ? ('read' as const) : wire,
              isDim,
            }
          : [],
      ),
    ),
    ...instances.flatMap((instance) =>
      instanceWires(
        instance,
        from,
        instance === firstFed && instances.length <= MAX_LABELED_INSTANCES,
      ),
    ),
    ...copies.map((copy) => ({ ...copy, state: 'copy', isDim: false }) as const),
  ];
}

/** Labels a replica's wire beside the replica's card, if there is space. */
function drawWireLabel(pen: Pen, { from, to }: Wire, layout: ClusterLayout): void {
  const isStream = layout.instances.has(to);
  const card = layout.instances.get(isStream ? to : from)?.box;
  if (!card || layout.isNarrow || card.w < 240 || card.h < 48) return;
  const face = font(12, 600);
  if (isStream) {
    const laneX =
      Math.min(right(card), layout.instanceX + layout.instanceW - streamLanePx(layout)) + 20;
    const style = { face, fill: pen.colors.muted, align: 'right' } as const;
    // The label shares a line with the zone's name, so it is drawn only if that name is above the
    // card.
    const zone = layout.zones.find(
      ({ label }) => Math.abs(bottom(label) - card.y) < 3 && card.x <= label.x,
    );
    const freePx = zone ? laneX - 20 - lastIconX(zone) : 0;
    const label = fitText(pen, ['redo stream', 'stream'], face, freePx);
    if (label) pen.text('label', label, laneX - 10, card.y - 6, style);
  } else
    pen.text('label', 'page reads', right(card) + 6, bottom(card) + 8, {
      face,
      fill: pen.colors.pageText,
    });
}

/** Labels an arrow between nodes at the receiver's edge that faces the sender. */
export function drawCopyLabel(
  pen: Pen,
  { from, to, label }: ClusterModel['copies'][number],
  { nodes }: ClusterLayout,
): void {
  const [sender, box] = [nodes.get(from)?.box, nodes.get(to)?.box];
  // Beside a thin row, the label would cover the next one.
  if (!label || !sender || !box || box.h <= TAG_HEIGHT_PX + 6) return;
  const [w, y] = [tagWidth(pen, label), sender.y < box.y ? box.y - 14 : bottom(box) - 6];
  drawTag(pen, label, rect(right(box) - w + 2, y, w, TAG_HEIGHT_PX), 'gossip');
}

export function drawWire(pen: Pen, wire: Wire, layout: ClusterLayout): void {
  const { from, to, state, isDim, isLabeled } = wire;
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
    copy: [{ stroke: colors.gossipStroke, width: 2.5 }, 1],
  };
  const [style, opacity] = styles[state];
  // A read in progress labels its own messages.
  if (isLabeled && state !== 'read') drawWireLabel(pen, wire, layout);
  pen.withOwner(`wire:${from}-${to}`, opacity * (isDim ? 0.4 : 1), () => {
    pen.poly('wire', 'edge', route.samples, style);
    const tip = route.pointAt(1);
    if (state === 'copy')
      drawArrowhead(pen, { x: tip.x + 8, y: tip.y }, tip, colors.gossipStroke, 2.5);
    else if (state === 'idle' && layout.instances.has(to))
      drawArrowhead(pen, route.pointAt(1 - 2 / route.length), tip, colors.lineStrong, 1.5);
  });
}
