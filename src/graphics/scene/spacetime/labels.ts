import type {
  ActorLocalEvent,
  LocalEventKind,
} from '../../../analysis/history/messages/message.ts';
import type { Rect } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { type LabelRequest, placeLabels } from '../drawing/labels.ts';
import type { Pen } from '../drawing/pen.ts';
import { formatShortDuration } from '../drawing/quantity-text.ts';
import { eventOpacity, messageOpacity } from './emphasis.ts';
import { eventKindLabel } from './event-labels.ts';
import { messageLineOf } from './message-lines.ts';
import type { SpacetimeLayout, VisibleMessage } from './spacetime-types.ts';

const MAX_LABELS = 8;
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
  const requests = [
    ...eventLabelRequests(pen, layout),
    ...messageLabelRequests(pen, layout),
  ].filter(
    ({ anchors: [anchor] }) => anchor !== undefined && anchor.x > leftPx && anchor.x < widthPx,
  );
  if (requests.length === 0) return;
  const obstacles = [...occupied, ...messageHeadRects(layout)];
  const minPriority = layout.options.labels === 'few' ? IMPORTANT_PRIORITY : 0;
  const rules = { maxLabels: MAX_LABELS, minPriority, allowRepeats: true };
  const placed = placeLabels(requests, area, obstacles, pen.measure, rules);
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

/** The label priority of each kind of event. Kinds that are not listed get no label. */
const LABEL_PRIORITIES: Partial<Readonly<Record<LocalEventKind, number>>> = {
  down: 10,
  open: 10,
  fenced: 10,
  failover: 9,
  stall: 9,
  'bad block': 8,
  'read held': 8,
  truncate: 6,
  recover: 6,
  gap: 6,
  fill: 5,
  up: 5,
  member: 4,
  'page in': 3,
};

function* eventLabelRequests({ colors }: Pen, layout: SpacetimeLayout): Generator<LabelRequest> {
  for (const { event, lane } of layout.events) {
    const priority = LABEL_PRIORITIES[event.action];
    if (priority === undefined) continue;
    const anchors = [{ x: layout.xOf(event.atUs), y: lane.y }];
    const text = shortEventText(event);
    const fill = eventOpacity(layout, event) < 1 ? colors.faint : colors.text;
    const request = { id: `e${event.id}`, text, fill, anchors, clearance: 15, priority };
    yield isHighlighted(layout, eventOpacity(layout, event))
      ? withBoostedPriority(request)
      : request;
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

function* messageLabelRequests(pen: Pen, layout: SpacetimeLayout): Generator<LabelRequest> {
  for (const visible of layout.messages) {
    const request = lostOrSlowLabelRequest(pen, layout, visible);
    if (!request) continue;
    const opacity = messageOpacity(layout, visible);
    // A dimmed message keeps its label, but the label is dimmed too.
    if (opacity < 1) yield { ...request, fill: pen.colors.faint };
    else yield isHighlighted(layout, opacity) ? withBoostedPriority(request) : request;
  }
}

/**
 * True if a causal cone is shown and the mark is inside it. The opacity identifies such marks,
 * because all marks outside the cone are dimmed.
 */
const isHighlighted = ({ cone }: SpacetimeLayout, opacity: number): boolean =>
  opacity === 1 && cone !== null;

const withBoostedPriority = (request: LabelRequest): LabelRequest => ({
  ...request,
  priority: request.priority + SELECTED_PRIORITY_BOOST,
});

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
    const anchors = [{ x: x1, y: y1 }];
    return { id, text: lost, fill: colors.failText, anchors, clearance: 9, priority: 12 };
  }
  if (state !== 'arrived') return null;
  const text = `slow, ${formatShortDuration(dueUs - sentUs)}`;
  const anchors = [{ x: (x0 + x1) / 2, y: (y0 + y1) / 2 }];
  return { id, text, fill: colors.warnText, anchors, clearance: 4, priority: 8 };
}
