import {
  calibrationCaveats,
  failoverTimesCaveat,
  ioComparisonCaveats,
  KEY_DIFFERENCE_TEXT,
  unfairMatchRemark,
} from '../../scenario/compare/caveats.ts';
import { compareWithMysql, PUBLISHED_IO_RESULTS } from '../../scenario/compare/compare.ts';
import { findUnfairMatch } from '../../scenario/compare/fair-faults.ts';
import { runWithStallLink } from '../../scenario/links/stall-link.ts';
import { ok } from '../../sim/engine/result.ts';
import { defaultEndUs, loadScenarioInput } from './input.ts';
import { createProgressReporter } from './long-running/progress.ts';
import type { CommandNamed } from './program.ts';

const UNSCALED_RECOVERY =
  'Only MySQL’s recovery is scaled up to a real database’s, so the two times do not compare. Aurora has nothing to replay, and its paper reports generally under 10 s.';
const APPLICATION_WARNING =
  'The application sends requests only to Aurora, so the two systems have different loads.';

/**
 * Runs a scenario on both Aurora and mirrored MySQL. Returns their results with the published
 * measurements of the real systems, and any warnings to print. The report's keys are public.
 */
export function executeCompareCommand(command: CommandNamed<'compare'>) {
  const input = loadScenarioInput(command);
  if (!input.ok) return input;
  const { run, remarks } = input.value;
  const { id: scenario, config } = run.scenario;
  const untilUs = command.until ?? defaultEndUs(input.value);
  const reportProgress = createProgressReporter(() => untilUs);
  const report = {
    decides: KEY_DIFFERENCE_TEXT,
    scenario,
    seed: run.seed,
    untilUs,
    ...runWithStallLink(run, () => compareWithMysql(run, untilUs, reportProgress)),
    published: PUBLISHED_IO_RESULTS,
    aboutIos: ioComparisonCaveats(config.engine),
    calibration: calibrationCaveats(config.engine),
  };
  const warnings = config.application ? [APPLICATION_WARNING] : [];
  const unfair = findUnfairMatch(run, untilUs);
  if (unfair) warnings.push(unfairMatchRemark(unfair));
  if (report.aurora.recoveryUs.length + report.mysql.recoveryUs.length > 0)
    warnings.push(failoverTimesCaveat(config.engine), UNSCALED_RECOVERY);
  return ok({ report, remarks: [...remarks, ...warnings] });
}
