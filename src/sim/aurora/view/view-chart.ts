import { activeStatePaths, type Chart, chartOf } from '../../engine/charts/chart.ts';
import type { MachineState } from './view-actors.ts';

export type { ChartState, ChartTransition } from '../../engine/charts/chart.ts';
export { flattenChartStates } from '../../engine/charts/chart.ts';

/** An actor's state chart and its active states. */
export interface ChartView {
  readonly chart: Chart;
  /** The paths of the active states, outermost first. */
  readonly active: readonly string[];
}

export const chartView = ({ machine, value }: MachineState): ChartView => ({
  chart: chartOf(machine),
  active: activeStatePaths(value),
});
