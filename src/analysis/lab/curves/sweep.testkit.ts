import { parseExperimentQuery } from '../experiment-query.ts';
import type { CurvesReport } from './curves-report.ts';
import type { SweepExperiment } from './sweep.ts';

/**
 * Runs a sweep on the current thread and returns its report. `settings` uses the query syntax of
 * links, such as `seeds=1`.
 */
export function runSweep(sweep: SweepExperiment, settings: string): CurvesReport {
  const params = sweep.parseSettings(parseExperimentQuery(`?${settings}`).settings);
  const report = sweep.report(params, sweep.runBatch(params, 1, sweep.jobCount(params)));
  if (report === null) throw new Error('a point was not measured');
  return report;
}
