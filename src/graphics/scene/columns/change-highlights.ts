import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { insetRect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import { type ClusterLayout, findWriterLayout } from '../layout/layout-types.ts';
import { segmentWireRoute } from '../messages/routes.ts';

/**
 * Returns the opacity of the last event's highlight. It fades in simulated time, so it stays
 * visible while playback is paused.
 */
export const highlightOpacity = (view: ClusterView, shownUs: Micros, fadeUs: Micros): number =>
  Math.max(0, 1 - Math.max(0, shownUs - view.timeUs) / Math.max(1, fadeUs));

/** Highlights the wire on which a segment's ack has just arrived. */
function highlightAckWire(pen: Pen, view: ClusterView, layout: ClusterLayout, id: string): void {
  const writer = findWriterLayout(layout);
  const segment = view.groups.flatMap(({ segments }) => segments).find((s) => s.id === id);
  if (!writer || !segment || !layout.hosts.has(segment.host)) return;
  const { samples } = segmentWireRoute(layout, writer.id, segment.id, segment.host);
  const stroke = { stroke: pen.colors.ackStroke, width: 2 };
  pen.withOwner(id, 1, () => pen.poly('lit-wire', 'light', samples, stroke));
}

/**
 * Returns the outline and corner radius for a node or segment ID. A segment uses its node's outline
 * unless the node shows several segments.
 */
function nodeOutline({ hosts, segments }: ClusterLayout, id: string) {
  const segment = segments.get(id as never);
  const node =
    hosts.get(id) ??
    [...hosts.values()].find((each) => each.visibleSegments.includes(segment as never));
  if (!node) return null;
  const isShared = segment !== undefined && node.visibleSegments.length > 1;
  return isShared ? ([insetRect(segment.rect, 4, 1), 4] as const) : ([node.rect, 10] as const);
}

function highlightChange(pen: Pen, view: ClusterView, layout: ClusterLayout, id: string): void {
  const { colors } = pen;
  if (id === 'commits') {
    const { x, y, r } = layout.client;
    pen.circle('commits', 'light', x, y, r, { fill: colors.ack });
  } else if (id.startsWith('acked:'))
    highlightAckWire(pen, view, layout, id.slice('acked:'.length));
  else {
    const place = layout.instances.get(id);
    const outline = place ? ([place.rect, place.rect.h / 2] as const) : nodeOutline(layout, id);
    if (!outline) return;
    const stroke = { stroke: colors.text, width: 1.5 };
    pen.withOwner(id, 1, () => pen.rect('lit', 'light', ...outline, stroke));
  }
}

/** Briefly highlights the entities that the last event changed. */
export function drawChangeHighlights(
  pen: Pen,
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  const opacity = highlightOpacity(view, shownUs, options.highlightUs);
  if (opacity === 0) return;
  for (const id of options.changed)
    pen.withOwner(pen.owner, opacity * 0.7, () => highlightChange(pen, view, layout, id));
}
