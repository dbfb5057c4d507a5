/** Runs a copy of the simulation ahead, to see what becomes of a request if the user does nothing. */
import { positionOf, type WithSteps } from '../../analysis/events/step.ts';
import { scaleToCluster } from '../../analysis/requests/slowdown.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { type Micros, millis, type Position, seconds } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { RunFork } from '../run/run-timeline.ts';
import type { RequestKind } from './request-kinds.ts';

/** A request is stuck after this long without progress. Restarts and all retries take less. */
const STUCK_AFTER_US = seconds(1.5);
/** At the default speed, a message and a disk access together take less than this. */
const MAX_HOP_US = millis(20);
/** Bounds the look-ahead in a busy cluster, because it runs while the screen is drawn. */
export const MAX_LOOKAHEAD_EVENTS = 20_000;

/** Returns the time without progress after which a request counts as stuck in this cluster. */
export const stuckAfterUs = (world: World): Micros =>
  STUCK_AFTER_US - MAX_HOP_US + scaleToCluster(world, MAX_HOP_US);

/** True if the control plane finds that it can neither promote nor create an instance. */
export const blocksFailover = ({ notes }: AuroraEvent): boolean =>
  notes.some((note) => note.type === 'failover' && note.step === 'blocked');

export const isRepairEvent = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'copied');

/** Finds the next milestone or, if there is none, the last progress before the request stalls. */
export function lookAhead<Request extends WithSteps>(
  player: RunPlayer,
  kind: RequestKind<Request>,
  start: Request,
  fork: RunFork = player.fork(null),
): { readonly at: Position | null; readonly isMilestone: boolean; readonly request: Request } {
  const silenceUs = player.inspect(stuckAfterUs);
  let request = start;
  let at: Position | null = null;
  let activeUs = fork.position.timeUs;
  for (let left = MAX_LOOKAHEAD_EVENTS; left > 0; left--) {
    const event = fork.step();
    if (!event || event.timeUs > activeUs + silenceUs) break;
    const next = kind.follow(request, event);
    if (next.steps !== start.steps)
      return { at: positionOf(event), isMilestone: true, request: next };
    if (next !== request) at = positionOf(event);
    if (next !== request || isRepairEvent(event)) activeUs = event.timeUs;
    request = next;
  }
  return { at, isMilestone: false, request };
}

/** Returns the time of the request's last step, or null if it will stall. */
export function findEndUs<Request extends WithSteps>(
  player: RunPlayer,
  kind: RequestKind<Request>,
  start: Request,
): Micros | null {
  const fork = player.fork(null);
  return findStall(player, kind, start, fork) ? null : fork.position.timeUs;
}

/** Returns the request as it will be when it stalls, or null if it will finish. */
export function findStall<Request extends WithSteps>(
  player: RunPlayer,
  kind: RequestKind<Request>,
  start: Request,
  fork: RunFork = player.fork(null),
): Request | null {
  if (kind.isFinished(start)) return null;
  const { request, isMilestone } = lookAhead(player, kind, start, fork);
  return isMilestone ? findStall(player, kind, request, fork) : request;
}
