import { stateLabel } from '../../../../graphics/scene/statechart/state-label.ts';
import { actorDisplayName } from '../../../../sim/aurora/narration/actor-name.ts';
import {
  type ChartState,
  type ChartView,
  flattenChartStates,
} from '../../../../sim/aurora/view/view-chart.ts';
import { formatCount } from '../../../../text/format.ts';
import { messageDisplayName } from '../../../../text/message-names.ts';
import { formatClockTime } from '../../../../text/time.ts';
import type { LastActorEvent } from './use-chart.ts';

const stateName = (path: string): string => stateLabel(path.slice(path.lastIndexOf('.') + 1));

export function describeAcceptedEvents({ chart, active }: ChartView): string {
  const names = flattenChartStates(chart)
    .filter(({ path }) => active.includes(path))
    .flatMap(({ transitions }) => transitions.map(({ event }) => messageDisplayName(event)));
  return [...new Set(names)].join(', ') || 'none';
}

/** Describes a state: its name, whether it is active, and its outgoing transitions. */
export function describeState({ chart, active }: ChartView, path: string, hiddenCount = 0): string {
  const state = flattenChartStates(chart).find((each) => each.path === path);
  if (!state) return '';
  const suffix = active.includes(path) ? ' (current state)' : '';
  const folded = hiddenCount > 0 ? `, ${hiddenCount} inside` : '';
  return `${stateLabel(state.name)}${folded}${suffix}: ${describeTransitions(state)}.`;
}

function describeTransitions({ transitions: moves, states }: ChartState): string {
  const transitions = moves.flatMap(({ event, to, guarded }) =>
    to === null
      ? []
      : [`${messageDisplayName(event)} ${guarded ? 'may lead' : 'leads'} to ${stateName(to)}`],
  );
  const internalCount = new Set(moves.filter(({ to }) => to === null).map(({ event }) => event))
    .size;
  return [
    ...transitions,
    ...(internalCount > 0
      ? [`${formatCount(internalCount, 'event')} handled without a state change`]
      : []),
    ...(states.length > 0 ? [formatCount(states.length, 'substate')] : []),
    ...(moves.length === 0 && states.length === 0 ? ['accepts no events'] : []),
  ].join('; ');
}

export function describeLastEvent(
  { simEvent, transition }: LastActorEvent,
  writer: string,
): string {
  const { envelope, timeUs } = simEvent;
  const sender =
    envelope.timer !== null || envelope.from === envelope.to
      ? ''
      : ` from ${envelope.from === 'outside' ? 'the user' : actorDisplayName(envelope.from, writer)}`;
  const change = transition
    ? `${stateName(transition.from)} → ${stateName(transition.to)}`
    : 'no state change';
  return `${messageDisplayName(envelope.type)}${sender} at ${formatClockTime(timeUs)}: ${change}`;
}
