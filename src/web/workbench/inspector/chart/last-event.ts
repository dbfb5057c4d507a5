import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { TakenTransition } from '../../../../graphics/scene/chart/tree.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import type { ChartView } from '../../../../sim/aurora/view/view-chart.ts';
import { flattenChartStates } from '../../../../sim/aurora/view/view-chart.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';

/** Events looked back at for the last one that came to an actor. */
const MAX_LOOKBACK_EVENTS = 600;

/** What came to an actor last, and the arrow it took in the chart; no arrow where it stayed. */
export interface LastActorEvent {
  readonly simEvent: AuroraEvent;
  readonly transition: TakenTransition | null;
}

/** The last event that an actor was sent and took, if that was not long ago. */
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

/** It moved if an arrow of its name leads to a state that the actor is in, from one that it is not in. */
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
