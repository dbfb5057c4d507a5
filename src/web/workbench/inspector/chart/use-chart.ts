import type { EntityRef } from '../../../../app/store/app-store.ts';
import { machineStateOf } from '../../../../sim/aurora/view/view-actors.ts';
import { type ChartView, chartView } from '../../../../sim/aurora/view/view-chart.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { findLastActorEvent, type LastActorEvent } from './last-event.ts';

interface ActorChartState {
  readonly chart: ChartView;
  readonly last: LastActorEvent | null;
}

/**
 * Returns the selected actor's statechart with its active states at the playhead, and its last
 * event.
 */
export function useActorChart({ id }: EntityRef): ActorChartState {
  const { player } = usePage();
  const chart = chartView(player.inspect((world) => machineStateOf(world, id)));
  return { chart, last: findLastActorEvent(player, id, chart) };
}
