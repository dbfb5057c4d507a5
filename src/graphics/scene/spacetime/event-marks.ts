import { bisectRight } from 'd3-array';
import type {
  ActorLocalEvent,
  LocalEventKind,
} from '../../../analysis/spacetime/messages/message.ts';
import type { Rect } from '../drawing/display-list.ts';
import { crossLines, diamondCorners, overlaps, rect, rectAround } from '../drawing/geometry.ts';
import { glyphColors } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { eventOpacity, isRoutineMark } from './emphasis.ts';
import { EVENT_STYLES, eventKindLabel } from './event-styles.ts';
import type { Lane } from './lanes.ts';
import type { SpacetimeLayout, VisibleEvent } from './spacetime-types.ts';

/** Consecutive local events of the same kind on one lane. */
export interface EventStreak {
  readonly kind: LocalEventKind;
  readonly lane: Lane;
  /** The events in order. Never empty. */
  readonly events: readonly ActorLocalEvent[];
}

/** A streak with at least this many events is drawn as a single pill-shaped label. */
export const MIN_PILL_EVENTS = 3;

/**
 * Groups each lane's events into streaks. A streak ends at an event of another kind, or when the
 * lane sends or receives a message.
 */
export function groupEventStreaks({
  events,
  messages,
}: Pick<SpacetimeLayout, 'events' | 'messages'>): readonly EventStreak[] {
  const ordinals = messageOrdinalsByLane(messages);
  const last = new Map<string, { kind: LocalEventKind; lane: Lane; events: ActorLocalEvent[] }>();
  const streaks: EventStreak[] = [];
  for (const { event, lane } of events) {
    const current = last.get(lane.id);
    const prior = current?.events.at(-1);
    const isInterrupted = prior
      ? hasMessageBetween(ordinals.get(lane.id) ?? [], prior.n, event.n)
      : true;
    if (current?.kind === event.action && !isInterrupted) current.events.push(event);
    else {
      const streak = { kind: event.action, lane, events: [event] };
      last.set(lane.id, streak);
      streaks.push(streak);
    }
  }
  return streaks;
}

/**
 * True if the lane sent or received a message in the event range (`after`, `upTo`]. `ordinals`
 * holds the sorted numbers of the events in which it did so.
 */
const hasMessageBetween = (ordinals: readonly number[], after: number, upTo: number): boolean =>
  (ordinals[bisectRight(ordinals, after)] ?? Number.POSITIVE_INFINITY) <= upTo;

/**
 * Returns, for each lane, the sorted numbers of the simulation events in which the lane sent or
 * received a message.
 */
function messageOrdinalsByLane(
  messages: SpacetimeLayout['messages'],
): ReadonlyMap<string, readonly number[]> {
  const ordinals = new Map<string, number[]>();
  const add = (lane: Lane, n: number | null): void => {
    if (n === null) return;
    const existing = ordinals.get(lane.id);
    if (existing) existing.push(n);
    else ordinals.set(lane.id, [n]);
  };
  for (const { message, from, to } of messages) {
    add(from, message.sentN);
    add(to, message.arrivedN);
  }
  for (const each of ordinals.values()) each.sort((a, b) => a - b);
  return ordinals;
}

const eventColor = (colors: SceneColors, kind: LocalEventKind): string =>
  glyphColors(colors, EVENT_STYLES[kind].color ?? 'plain').stroke;

export interface StreakPill {
  readonly streak: EventStreak;
  readonly box: Rect;
}

/**
 * Draws all visible local events and returns the streaks that were drawn as pills. Routine events
 * are drawn as small notches on their lanes.
 */
export function drawEventMarks(pen: Pen, layout: SpacetimeLayout): readonly StreakPill[] {
  const pills: StreakPill[] = [];
  const notches = layout.events.flatMap(({ event, lane: { y } }) => {
    const x = layout.xOf(event.atUs);
    return isRoutineMark(event) ? [x, y - 2.5, x, y + 2.5] : [];
  });
  pen.lines('routine', 'mark', notches, { stroke: pen.colors.ghost, width: 1 });
  if (notches.length === 4 * layout.events.length) return pills;
  for (const streak of groupEventStreaks(layout)) {
    const [first] = streak.events;
    if (first === undefined || isRoutineMark(first)) continue;
    const opacity = Math.max(...streak.events.map((event) => eventOpacity(layout, event)));
    pen.withOwner(`e${first.id}`, opacity, () => {
      const box =
        streak.events.length >= MIN_PILL_EVENTS && !layout.options.excerpt
          ? drawPill(pen, layout, streak, pills)
          : null;
      if (box) pills.push({ streak, box });
      else
        for (const event of streak.events) drawEventMark(pen, layout, { event, lane: streak.lane });
    });
  }
  return pills;
}

const PILL_HEIGHT_PX = 20;

/**
 * Draws a bar over the streak's duration and a pill above it, and returns the pill's bounds. If the
 * pill would overlap another, draws nothing and returns null.
 */
function drawPill(
  pen: Pen,
  { xOf, leftPx, widthPx }: SpacetimeLayout,
  { kind, lane: { y }, events }: EventStreak,
  others: readonly StreakPill[],
): Rect | null {
  const { colors } = pen;
  const [x0, x1] = [xOf(events[0]?.atUs ?? 0), xOf(events.at(-1)?.atUs ?? 0)];
  const text = `${eventKindLabel(kind)} ×${events.length}`;
  const w = pen.widthOf(text, 'dense') + 14;
  const x = Math.max(leftPx, Math.min((x0 + x1 - w) / 2, widthPx - w));
  const box = rect(x, y - 7 - PILL_HEIGHT_PX, w, PILL_HEIGHT_PX);
  if (others.some((other) => overlaps(other.box, box))) return null;
  const stroke = eventColor(colors, kind);
  pen.lines('run', 'mark', [x0, y, Math.max(x1, x0 + 2), y], { stroke, width: 4 });
  pen.rect('pill', 'chip', box, PILL_HEIGHT_PX / 2, { fill: colors.surface, stroke, width: 1 });
  const textStyle = { face: 'dense', fill: colors.text, align: 'center' } as const;
  pen.text('pill text', text, box.x + w / 2, box.y + 14.5, textStyle);
  return box;
}

const drawEventMark = (pen: Pen, { xOf }: SpacetimeLayout, { event, lane }: VisibleEvent): void =>
  drawEventShape(pen, `mark ${event.id}`, event.action, xOf(event.atUs), lane.y);

function drawEventShape(pen: Pen, name: string, kind: LocalEventKind, x: number, y: number) {
  const stroke = eventColor(pen.colors, kind);
  const line = { stroke, width: 1.5 };
  switch (EVENT_STYLES[kind].shape) {
    case 'dot':
      return pen.circle(name, 'mark', x, y, 2.25, { fill: stroke });
    case 'ring':
      return pen.circle(name, 'mark', x, y, 4, { fill: pen.colors.stage, ...line });
    case 'tick':
      return pen.lines(name, 'mark', [x, y - 4, x, y + 4], line);
    case 'bar':
      return pen.lines(name, 'mark', [x, y - 12, x, y + 12], { stroke, width: 3 });
    case 'cross':
      return pen.lines(name, 'mark', crossLines(x, y, 4), { stroke, width: 2.25 });
    case 'notch':
      return pen.polygon(name, 'mark', [x - 5, y - 5, x + 5, y - 5, x, y + 3], { fill: stroke });
    case 'diamond':
      return pen.polygon(name, 'mark', diamondCorners(x, y, 5), { fill: stroke });
    case 'square':
      return pen.rect(name, 'mark', rectAround({ x, y }, 5), 1, { fill: stroke });
    case undefined:
      return;
  }
}
