import { expect, it } from 'vitest';
import { crossCheckLossRates } from './quorum-check.ts';
import { QUORUM_EXPERIMENT } from './quorum-experiment.ts';
import { buildQuorumReport } from './quorum-report.ts';
import { failureTimesFromParams, parseQuorumParams } from './quorum-settings.ts';

it('agrees with a simulation of the same failure rates, and differs from one of other rates', () => {
  const defaults = failureTimesFromParams(parseQuorumParams(new Map()));
  const { initialResult, merge, runBatch } = QUORUM_EXPERIMENT;
  const samples = merge(initialResult(defaults), runBatch(defaults, 1, 40));
  const slower = { ...defaults, repairUs: 2 * defaults.repairUs };
  expect(crossCheckLossRates(buildQuorumReport(defaults, 6_400, samples)).verdict).toBe('agrees');
  expect(crossCheckLossRates(buildQuorumReport(slower, 6_400, samples)).verdict).toBe('differs');
  expect(crossCheckLossRates(buildQuorumReport(defaults, 6_400, [])).verdict).toBe('none');
});
