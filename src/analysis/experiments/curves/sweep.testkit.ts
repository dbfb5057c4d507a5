import { parseExperimentQuery } from '../asked.ts';
import type { CurvesReport } from './curves-report.ts';
import type { Sweep } from './sweep.ts';

/** The answer to settings as they stand in a link, without threads. */
export function swept(sweep: Sweep, settings: string): CurvesReport {
  const params = sweep.read(parseExperimentQuery(`?${settings}`).settings);
  const report = sweep.report(params, sweep.carryOut(params, 1, sweep.size(params)));
  if (report === null) throw new Error('a point was not measured');
  return report;
}
