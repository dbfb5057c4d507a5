/** Draws the standing wires. Any other route appears only while a message is on it. */
import type { ClusterModel, WireState } from '../../../analysis/cluster-model/model.ts';
import type { StrokeStyle } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import { pointOnRoute } from '../drawing/route.ts';
import { routeBetween } from './layout/routes.ts';
import type { ClusterLayout } from './layout/types.ts';
import { DASH, drawArrowhead } from './marks.ts';

export interface Wire {
  readonly from: string;
  readonly to: string;
  readonly state: WireState | 'read' | 'last read' | 'copy';
  readonly isDim: boolean;
}

export function wiresOf({ zones, writerId, copies }: ClusterModel): readonly Wire[] {
  const from = writerId ?? '';
  return [
    ...zones.flatMap(({ nodes, instances }) => [
      ...nodes.flatMap(({ id: to, wire, isDim }) => (wire ? { from, to, state: wire, isDim } : [])),
      ...instances.flatMap(({ id, stream, reads, isDim }): Wire[] => [
        ...(stream ? [{ from, to: id, state: stream, isDim }] : []),
        ...(reads && id !== from
          ? [
              {
                from: id,
                to: reads.from,
                state: reads.isActive ? 'read' : 'last read',
                isDim,
              } as const,
            ]
          : []),
      ]),
    ]),
    ...copies.map((copy) => ({ ...copy, state: 'copy', isDim: false }) as const),
  ];
}

export function drawWire(pen: Pen, { from, to, state, isDim }: Wire, layout: ClusterLayout): void {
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
  pen.withOwner(`wire:${from}-${to}`, opacity * (isDim ? 0.4 : 1), () => {
    pen.poly('wire', 'edge', route.samples, style);
    const tip = pointOnRoute(route, 1);
    if (state === 'copy')
      drawArrowhead(pen, { x: tip.x + 8, y: tip.y }, tip, colors.gossipStroke, 2.5);
  });
}
