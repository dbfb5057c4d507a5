import { parseExperimentQuery } from '../experiment-query.ts';
import type { CurvesReport } from './curves-report.ts';
import type { SweepExperiment } from './sweep.ts';

/** The answer to settings as they stand in a link, without threads. */
export function runSweep(sweep: SweepExperiment, settings: string): CurvesReport {
  const params = sweep.parseSettings(parseExperimentQuery(`?${settings}`).settings);
  const report = sweep.report(params, sweep.runBatch(params, 1, sweep.jobCount(params)));
  if (report === null) throw new Error('a point was not measured');
  return report;
}
