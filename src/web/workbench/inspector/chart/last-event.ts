import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { TakenTransition } from '../../../../graphics/scene/chart/tree.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import type { ChartView } from '../../../../sim/aurora/view/view-chart.ts';
import { flattenChartStates } from '../../../../sim/aurora/view/view-chart.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';

/** How many recent events to search for the last one that an actor received. */
const MAX_LOOKBACK_EVENTS = 600;

/**
 * The last event that an actor received, and the transition it caused. `transition` is null if the
 * state did not change.
 */
export interface LastActorEvent {
  readonly simEvent: AuroraEvent;
  readonly transition: TakenTransition | null;
}

/**
 * Returns the last event that the actor accepted, or null if there is none among the recent events.
 */
export function findLastActorEvent(
  player: RunPlayer,
  actor: ActorId,
  view: ChartView,
): LastActorEvent | null {
  const count = player.count();
  const oldest = Math.max(player.cachedRange().from, count - MAX_LOOKBACK_EVENTS);
  for (let at = count; at >= oldest; at--) {
    const simEvent = player.eventAt(at);
    if (simEvent?.envelope.to === actor && simEvent.accepted)
      return inferTransition(simEvent, view);
  }
  return null;
}

/**
 * Infers which transition an event caused, by looking for a transition on that event type from an
 * inactive state to an active state.
 */
function inferTransition(simEvent: AuroraEvent, { chart, active }: ChartView): LastActorEvent {
  const { type } = simEvent.envelope;
  const isHandledInPlace = flattenChartStates(chart).some(
    ({ path, transitions }) =>
      active.includes(path) && transitions.some(({ event, to }) => event === type && to === null),
  );
  for (const { path, transitions } of isHandledInPlace ? [] : flattenChartStates(chart)) {
    const transition = transitions.find(
      ({ event, to }) => event === type && to !== null && active.includes(to),
    );
    if (transition?.to != null && !active.includes(path))
      return { simEvent, transition: { from: path, to: transition.to } };
  }
  return { simEvent, transition: null };
}
