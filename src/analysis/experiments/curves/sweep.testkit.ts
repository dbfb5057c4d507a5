import { readAsked } from '../asked.ts';
import type { CurvesReport } from './curves-report.ts';
import type { Sweep } from './sweep.ts';

/** The answer to settings as they stand in a link, without threads. */
export function swept(sweep: Sweep, settings: string): CurvesReport {
  const asked = sweep.read(readAsked(`?${settings}`).settings);
  const report = sweep.report(asked, sweep.carryOut(asked, 1, sweep.size(asked)));
  if (report === null) throw new Error('a point was not measured');
  return report;
}
