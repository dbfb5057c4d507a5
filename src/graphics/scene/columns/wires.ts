import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  findHostView,
  findInstanceView,
  isDownOrDestroyed,
  isUp,
} from '../../../status/components/nodes.ts';
import { focusedGroup } from '../cluster-parts/quorum-sets.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import type { Pen } from '../drawing/pen.ts';
import { type ClusterLayout, findWriterLayout } from '../layout/layout-types.ts';
import { messageRoute, segmentWireRoute } from '../messages/routes.ts';

/** Returns the segments that have responded to the instance's recovery requests. */
const recoveryResponders = ({ recovery }: InstanceView): ReadonlySet<string> =>
  new Set(recovery?.groups.flatMap(({ answered }) => answered));

/**
 * Draws a wire from the focused protection group to each of its segments. A wire is green if the
 * segment has responded during recovery, and dotted if its node is down.
 */
function drawSegmentWires(
  pen: Pen,
  view: ClusterView,
  writer: InstanceView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  const { colors } = pen;
  const responders = recoveryResponders(writer);
  for (const { id, host } of focusedGroup(view, options.focusGroup)?.segments ?? []) {
    if (!layout.hosts.has(host)) continue;
    const { samples } = segmentWireRoute(layout, writer.id, id, host);
    const node = findHostView(view, host);
    const stroke =
      !node || isDownOrDestroyed(node)
        ? { stroke: colors.lineStrong, width: 1.25, dash: [2, 6] }
        : responders.has(id)
          ? { stroke: colors.ackStroke, width: 2 }
          : { stroke: colors.lineStrong, width: 1.25 };
    pen.withOwner(`wire:${id}`, 0.85, () => pen.poly('wire', 'edge', samples, stroke));
  }
}

/**
 * Draws the routes that redo records take: from the focused protection group to its segments, and
 * from the writer to the replicas.
 */
export function drawWires(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  const writerLayout = findWriterLayout(layout);
  const writer = findInstanceView(view, writerLayout?.id ?? null);
  if (!writer) return;
  drawSegmentWires(pen, view, writer, layout, options);
  if (!isUp(writer)) return;
  for (const replica of view.instances) {
    const { id, role } = replica;
    if (id === writer.id || role !== 'replica' || isDownOrDestroyed(replica)) continue;
    if (!layout.instances.has(id)) continue;
    const { samples } = messageRoute(layout, {
      from: writer.id,
      to: id,
      fromHost: writer.id,
      toHost: id,
    });
    const stroke = { stroke: pen.colors.lineStrong, width: 1.25 };
    pen.withOwner(`wire:${id}`, 0.85, () => pen.poly('wire', 'edge', samples, stroke));
  }
}
