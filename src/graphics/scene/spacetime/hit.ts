import type { ActorLocalEvent, SentMessage } from '../../../analysis/history/messages/message.ts';
import { rect } from '../drawing/geometry.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { lineOf, type MessageLine } from './lines.ts';
import { MIN_PILL_EVENTS, runsOf } from './marks.ts';
import { actorDisplayName, describeEventStreak, describeMessage } from './message-words.ts';
import type { SpacetimePlan } from './seen.ts';

type TargetEntity = HitTarget['entity'];

/** What a message is about: the page it is after, its newest record, or whom it comes from. */
export function messageSubject({ page, last, kind, from }: SentMessage): TargetEntity {
  if (page !== null) return { kind: 'page', id: String(page) };
  const refersToRecords = kind !== 'recovery' && kind !== 'gossip';
  return last !== null && refersToRecords
    ? { kind: 'record', id: String(last) }
    : entityOfActor(from);
}

export function eventSubject({ page, lsn, actor, action }: ActorLocalEvent): TargetEntity {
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

/** The names of the lanes. */
export const laneHitTargets = ({ lanes, view, leftPx }: SpacetimePlan): readonly HitTarget[] =>
  lanes.all
    .filter(({ kind }) => kind !== 'clients')
    .map(({ id, more, kind, y, entity }) => ({
      id: `lane ${id}`,
      name:
        kind === 'others'
          ? `Lane for everything else${more}`
          : `Lane for ${kind === 'instance' ? id : actorDisplayName(view, id)}${more}`,
      entity,
      ...rect(0, y - lanes.stepPx / 2, leftPx, lanes.stepPx),
    }));

const NEAR_PX = 6;

/** What lies at a place: a mark on a lane, else the nearest line. */
export const hitTestDiagram = (plan: SpacetimePlan, px: number, py: number): HitTarget | null =>
  px < plan.leftPx ? null : (markAt(plan, px, py) ?? lineAt(plan, px, py));

function markAt(plan: SpacetimePlan, px: number, py: number): HitTarget | null {
  const lane = plan.lanes.all.find(({ y }) => Math.abs(py - y) <= NEAR_PX);
  if (lane === undefined) return null;
  const isNear = ({ atUs }: ActorLocalEvent): boolean => Math.abs(plan.xOf(atUs) - px) <= 4;
  const run = runsOf(plan).findLast((each) => each.lane === lane && each.events.some(isNear));
  const event = run?.events.findLast(isNear);
  if (!run || !event) return null;
  return {
    id: `e${event.id}`,
    name: describeEventStreak(
      plan.view,
      run.events.length >= MIN_PILL_EVENTS ? run.events : [event],
    ),
    entity: eventSubject(event),
    ...rect(px, py, 1, 1),
  };
}

function lineAt(plan: SpacetimePlan, px: number, py: number): HitTarget | null {
  let nearest: SentMessage | null = null;
  let nearestPx = NEAR_PX;
  for (const seen of plan.messages) {
    const awayPx = distancePx(lineOf(plan, seen), px, py);
    if (awayPx >= nearestPx) continue;
    nearestPx = awayPx;
    nearest = seen.message;
  }
  return nearest === null ? null : messageHitTarget(plan, nearest, px, py);
}

function messageHitTarget(
  { view, options, history }: SpacetimePlan,
  message: SentMessage,
  px: number,
  py: number,
): HitTarget {
  return {
    id: `m${message.order}`,
    name: describeMessage(view, message, options.nowUs, history.isSlow(message)),
    entity: messageSubject(message),
    ...rect(px, py, 1, 1),
  };
}

/** How far a point is from a line between two others. */
function distancePx({ x0, y0, x1, y1 }: MessageLine, px: number, py: number): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const along = ((px - x0) * dx + (py - y0) * dy) / Math.max(1, dx * dx + dy * dy);
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(px - (x0 + share * dx), py - (y0 + share * dy));
}
