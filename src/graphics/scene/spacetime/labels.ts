import type { ActorLocalEvent } from '../../../analysis/messages/message.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { type LabelRequest, placeLabels } from '../drawing/labels.ts';
import type { Pen } from '../drawing/pen.ts';
import { formatShortDuration } from '../drawing/quantity-text.ts';
import { eventOpacity, messageOpacity } from './emphasis.ts';
import { EVENT_STYLES, eventKindLabel } from './event-styles.ts';
import { messageLineOf } from './message-lines.ts';
import type { SpacetimeLayout, VisibleMessage } from './spacetime-types.ts';

/**
 * Labels at or above this priority are shown even in `few` mode. They include lost and slow
 * messages, outages and failovers.
 */
const IMPORTANT_PRIORITY = 7;
/** Added to the priority of highlighted marks so that their labels are placed first. */
const SELECTED_PRIORITY_BOOST = 20;

/**
 * Labels the highest-priority marks, placing each label where it covers no other label, pill or
 * message glyph.
 */
export function drawMarkLabels(pen: Pen, layout: SpacetimeLayout, occupied: readonly Rect[]): void {
  const { bottomPx, widthPx, leftPx } = layout;
  const area = rect(leftPx, 0, widthPx - leftPx, bottomPx);
  const minPriority = layout.options.labels === 'few' ? IMPORTANT_PRIORITY : 0;
  const requests = [...labelRequests(pen, layout)].filter(
    ({ anchor, priority }) => priority >= minPriority && anchor.x > leftPx && anchor.x < widthPx,
  );
  if (requests.length === 0) return;
  const obstacles = [...occupied, ...messageHeadRects(layout)];
  const placed = placeLabels(requests, area, obstacles, pen.measure);
  for (const { request, x, y, box } of placed) {
    pen.rect(`paper ${request.id}`, 'label', box, 2, { fill: pen.colors.band }, 0.85);
    pen.text(`label ${request.id}`, request.text, x, y, { face: 'figure', fill: request.fill });
  }
}

const HEAD_HALF_PX = 5;

/** Returns the bounds of the glyphs at the heads of messages, which labels must not cover. */
const messageHeadRects = (layout: SpacetimeLayout): readonly Rect[] =>
  layout.messages.map((visible) => {
    const { x1, y1 } = messageLineOf(layout, visible);
    return rect(x1 - HEAD_HALF_PX, y1 - HEAD_HALF_PX, 2 * HEAD_HALF_PX, 2 * HEAD_HALF_PX);
  });

function* labelRequests(pen: Pen, layout: SpacetimeLayout): Generator<LabelRequest> {
  // Marks outside the causal cone are dimmed, and so are their labels.
  const emphasize = (request: LabelRequest, opacity: number): LabelRequest =>
    opacity < 1
      ? { ...request, fill: pen.colors.faint }
      : { ...request, priority: request.priority + (layout.cone ? SELECTED_PRIORITY_BOOST : 0) };
  for (const { event, lane } of layout.events) {
    const { priority } = EVENT_STYLES[event.action];
    if (priority === undefined) continue;
    const anchor = { x: layout.xOf(event.atUs), y: lane.y };
    const label = { id: `e${event.id}`, text: shortEventText(event), fill: pen.colors.text };
    yield emphasize({ ...label, anchor, clearance: 15, priority }, eventOpacity(layout, event));
  }
  for (const visible of layout.messages) {
    const request = lostOrSlowLabelRequest(pen, layout, visible);
    if (request) yield emphasize(request, messageOpacity(layout, visible));
  }
}

/**
 * Returns a short label for an event. For a recovery or a failover, the label names the current
 * step.
 */
function shortEventText({ action, step, page, text }: ActorLocalEvent): string {
  switch (action) {
    case 'read held':
      return text;
    case 'page in':
      return `page ${page}`;
    case 'recover':
    case 'failover':
      return step ?? text;
    default:
      return eventKindLabel(action);
  }
}

/** Returns a label request for a lost or slow message, or null for any other message. */
function lostOrSlowLabelRequest(
  { colors }: Pen,
  layout: SpacetimeLayout,
  visible: VisibleMessage,
): LabelRequest | null {
  const { order, lost, sentUs, dueUs } = visible.message;
  if (lost === null && !layout.history.isSlow(visible.message)) return null;
  const { x0, y0, x1, y1, state } = messageLineOf(layout, visible);
  const id = `m${order}`;
  if (state === 'lost' && lost !== null) {
    const anchor = { x: x1, y: y1 };
    return { id, text: lost, fill: colors.failText, anchor, clearance: 9, priority: 12 };
  }
  if (state !== 'arrived') return null;
  const text = `slow, ${formatShortDuration(dueUs - sentUs)}`;
  const anchor = { x: (x0 + x1) / 2, y: (y0 + y1) / 2 };
  return { id, text, fill: colors.warnText, anchor, clearance: 4, priority: 8 };
}
