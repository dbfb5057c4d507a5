import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { TakenTransition } from '../../../../graphics/scene/statechart/tree.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import {
  type ChartView,
  chartView,
  flattenChartStates,
  machineStateOf,
} from '../../../../sim/aurora/view/view-chart.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { recentEvents } from '../recent-events.ts';

/**
 * The last event that an actor received, and the transition it caused. `transition` is null if the
 * state did not change.
 */
export interface LastActorEvent {
  readonly simEvent: AuroraEvent;
  readonly transition: TakenTransition | null;
}

/**
 * Returns the selected actor's statechart with its active states at the playhead. `last` is the last
 * event that the actor accepted, or null if there is none among the recent events.
 */
export function useActorChart({ id }: EntityRef) {
  const { player } = usePage();
  const chart = chartView(player.inspect((world) => machineStateOf(world, id)));
  for (const event of recentEvents(player))
    if (event.envelope.to === id && event.accepted)
      return { chart, last: inferTransition(event, chart) };
  return { chart, last: null };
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
