import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findInstanceView, isNodeReachable } from '../../../status/components/nodes.ts';
import { bottom } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import {
  type ClusterLayout,
  findWriterLayout,
  type InstanceLayout,
} from '../layout/layout-types.ts';

/**
 * True if a client is waiting and the writer is unreachable, is stalled or lacks a write quorum.
 */
function areClientsBlocked(view: ClusterView, writer: InstanceLayout | undefined): boolean {
  if (view.clients.every(({ waitingSinceUs }) => waitingSinceUs === null)) return false;
  const instance = findInstanceView(view, writer?.id ?? null);
  if (!instance || !isNodeReachable(instance) || instance.stalled !== null) return true;
  return view.groups.some(({ writesOk }) => !writesOk);
}

/**
 * Draws the client above the writer, as an open ring while it is blocked. Also draws the lines from
 * the client to the writer and from the writer to the protection group's hexagon.
 */
export function drawClient(pen: Pen, view: ClusterView, layout: ClusterLayout): void {
  const { colors } = pen;
  const { client, hexagon } = layout;
  const { x, y, r } = client;
  const writer = findWriterLayout(layout);
  const isWaiting = areClientsBlocked(view, writer) || Boolean(view.application?.problem);
  const usesWriter =
    view.clients.length > 0 ||
    (view.application?.connections.some(({ instance }) => instance === writer?.id) ?? true);
  const style = isWaiting
    ? { fill: colors.surface, stroke: colors.redoStroke, width: 2.5 }
    : { fill: colors.lineStrong };
  pen.withOwner('clients', 1, () => {
    if (writer && usesWriter)
      pen.lines('way', 'edge', [x, y + r, x, writer.rect.y], {
        stroke: colors.lineStrong,
        width: 1.25,
      });
    pen.circle('client', 'port', x, y, r, style);
  });
  if (!writer) return;
  const stem = [hexagon.x, bottom(writer.rect), hexagon.x, hexagon.y - hexagon.r - 1];
  pen.withOwner(writer.id, 1, () =>
    pen.lines('stem', 'edge', stem, { stroke: colors.text, width: 2 }),
  );
}
