import { useState } from 'react';
import type { ChartId, TimeRangeLength } from '../../../../../analysis/metrics/chart-options.ts';
import { useAppState, usePage } from '../../../../kit/hooks/page.ts';

export interface ChartChoice {
  /** The enlarged chart, or `all` for the grid. */
  readonly chart: ChartId | 'all';
  readonly span: TimeRangeLength;
  setChart(chart: ChartId | 'all'): void;
}

const FIRST_CHART = 'late-acks';

/** A lesson's text describes the first chart, so a lesson neither follows nor changes the workbench's choice. */
export function useChartChoice(): ChartChoice {
  const { store } = usePage();
  const isLesson = useAppState((state) => state.isSimpleView);
  const chart = useAppState((state) => state.metricsChart);
  const span = useAppState((state) => state.metricsRange);
  const [lessonChart, setLessonChart] = useState<ChartChoice['chart']>(FIRST_CHART);
  if (isLesson) return { chart: lessonChart, span: 'auto', setChart: setLessonChart };
  return {
    chart: chart === 'tracks' ? FIRST_CHART : chart,
    span,
    setChart: store.getState().setMetricsChart,
  };
}
