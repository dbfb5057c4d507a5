import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { groupEventStreaks, MIN_PILL_EVENTS } from './event-marks.ts';
import { type MessageLine, messageLineOf } from './message-lines.ts';
import { describeEventStreak, describeMessage, spacetimeActorName } from './message-text.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

type TargetEntity = HitTarget['entity'];

/**
 * Returns the entity that a message selects: its page, or else its last redo record, or else its
 * sender.
 */
export function entityOfMessage({ page, last, kind, from }: SentMessage): TargetEntity {
  if (page !== null) return { kind: 'page', id: String(page) };
  const refersToRecords = kind !== 'recovery' && kind !== 'gossip';
  return last !== null && refersToRecords
    ? { kind: 'record', id: String(last) }
    : entityOfActor(from);
}

export function entityOfEvent({ page, lsn, actor, action }: ActorLocalEvent): TargetEntity {
  if (page !== null) return { kind: 'page', id: String(page) };
  return lsn !== null && action !== 'gap'
    ? { kind: 'record', id: String(lsn) }
    : entityOfActor(actor);
}

function entityOfActor(actor: string): TargetEntity {
  if (actor.includes('/')) return { kind: 'segment', id: actor };
  if (/^[WR]\d*$/.test(actor)) return { kind: 'instance', id: actor };
  return /^[ABC]\d+$/.test(actor) ? { kind: 'node', id: actor } : null;
}

/** Returns a hit target for each lane name in the left margin. */
export const laneHitTargets = ({ lanes, view, leftPx }: SpacetimeLayout): readonly HitTarget[] =>
  lanes.all.map(({ id, nameSuffix, kind, y, entity }) => ({
    id: `lane ${id}`,
    name:
      kind === 'others'
        ? `Lane for ${id === 'replicas' ? 'the other replicas' : 'everything else'}${nameSuffix}`
        : `Lane for ${kind === 'member' ? spacetimeActorName(view, id) : id}${nameSuffix}`,
    entity,
    ...rect(0, y - lanes.stepPx / 2, leftPx, lanes.stepPx),
  }));

const HIT_RADIUS_PX = 6;

/**
 * Returns the hit target at a point: an event mark if there is one, otherwise the nearest message
 * line within the hit radius.
 */
export const hitTestDiagram = (
  layout: SpacetimeLayout,
  px: number,
  py: number,
): HitTarget | null =>
  px < layout.leftPx ? null : (hitTestEvents(layout, px, py) ?? hitTestMessages(layout, px, py));

function hitTestEvents(layout: SpacetimeLayout, px: number, py: number): HitTarget | null {
  const lane = layout.lanes.all.find(({ y }) => Math.abs(py - y) <= HIT_RADIUS_PX);
  if (lane === undefined) return null;
  const isNear = ({ atUs }: ActorLocalEvent): boolean => Math.abs(layout.xOf(atUs) - px) <= 4;
  const streak = groupEventStreaks(layout).findLast(
    (each) => each.lane === lane && each.events.some(isNear),
  );
  const event = streak?.events.findLast(isNear);
  if (!streak || !event) return null;
  return {
    id: `e${event.id}`,
    name: describeEventStreak(
      layout.view,
      streak.events.length >= MIN_PILL_EVENTS ? streak.events : [event],
    ),
    entity: entityOfEvent(event),
    ...rect(px, py, 1, 1),
  };
}

function hitTestMessages(layout: SpacetimeLayout, px: number, py: number): HitTarget | null {
  let nearest: SentMessage | null = null;
  let nearestPx = HIT_RADIUS_PX;
  for (const visible of layout.messages) {
    const distancePx = distanceToLinePx(messageLineOf(layout, visible), px, py);
    if (distancePx >= nearestPx) continue;
    nearestPx = distancePx;
    nearest = visible.message;
  }
  if (nearest === null) return null;
  const { view, options, history } = layout;
  const name = describeMessage(view, nearest, options.nowUs, history.isSlow(nearest));
  return { id: `m${nearest.order}`, name, entity: entityOfMessage(nearest), ...rect(px, py, 1, 1) };
}

/** Returns the distance from a point to a line segment. */
function distanceToLinePx({ x0, y0, x1, y1 }: MessageLine, px: number, py: number): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const along = ((px - x0) * dx + (py - y0) * dy) / Math.max(1, dx * dx + dy * dy);
  const fraction = clamp(along, 0, 1);
  return Math.hypot(px - (x0 + fraction * dx), py - (y0 + fraction * dy));
}
