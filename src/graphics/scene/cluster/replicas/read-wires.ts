/** Draws the client's wires to the instances that get the workload's reads. */
import type { ClusterModel, ReadLoad } from '../../../../analysis/cluster/model.ts';
import { drawLostMessageMark } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import { CLIENT, routeBetween } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { DASH } from '../marks.ts';

export interface ReadWire {
  readonly to: string;
  /** The wire to a writer that gets no reads is `idle`. */
  readonly state: NonNullable<ReadLoad['wire']> | 'idle';
}

/** The wires share a trunk, so those that carry reads come last and are drawn on top. */
export function readWiresOf({ zones, client }: ClusterModel): readonly ReadWire[] {
  if (!client) return [];
  return zones
    .flatMap(({ instances }) => instances)
    .flatMap(({ id: to, load, health }): ReadWire | [] => {
      const isHome = load && to === client.instanceId && health === 'up';
      const state = load?.wire ?? (isHome ? 'idle' : null);
      return state ? { to, state } : [];
    })
    .sort((a, b) => Number(a.state === 'open') - Number(b.state === 'open'));
}

export function drawReadWires(
  pen: Pen,
  wires: readonly ReadWire[],
  layout: ClusterLayout,
  clientOf: string,
): void {
  const { pageStroke, failStroke, lineStrong } = pen.colors;
  for (const { to, state } of wires) {
    const route = routeBetween(layout, CLIENT, to, clientOf);
    if (!route) continue;
    const stroke = state === 'open' ? pageStroke : state === 'idle' ? lineStrong : failStroke;
    const { x, y } = route.pointAt(1);
    pen.withOwner(`wire:${CLIENT}-${to}`, 1, () => {
      const dash = stroke === failStroke && { dash: DASH };
      pen.poly('wire', 'edge', route.samples, { stroke, width: 1.25, ...dash });
      if (state === 'open' && x === layout.instanceX)
        pen.polygon('arrow', 'mark', [x - 6, y - 4, x, y, x - 6, y + 4], { fill: stroke });
      if (state === 'failed') drawLostMessageMark(pen, x - 7, y);
    });
  }
}
