import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { EngineVersion } from '../../../sim/aurora/settings/engine-version.ts';
import { parseExperimentQuery } from '../experiment-query.ts';
import { crossCheckAvailability, estimateAvailabilityByRule } from './rules-check.ts';
import { QUORUM_RULES_EXPERIMENT } from './rules-experiment.ts';
import { buildRulesReport } from './rules-report.ts';
import { parseRulesParams } from './rules-settings.ts';

function runAndCrossCheck(engine: EngineVersion, settings: string) {
  const { scenario } = DEFAULT_RUN;
  const run = { ...DEFAULT_RUN, scenario: { ...scenario, config: { ...scenario.config, engine } } };
  const setup = {
    run,
    asked: parseRulesParams(parseExperimentQuery(`rules?${settings}`).settings),
  };
  const result = QUORUM_RULES_EXPERIMENT.runBatch(setup, 1, 20);
  return {
    check: crossCheckAvailability(setup, result, estimateAvailabilityByRule(setup)),
    rules: buildRulesReport(setup, result),
  };
}

// Under 6 of 6, any delay in a repair shows up directly as time without writes.
const FREQUENT_FAILURES = 'of=6/6&node=3000&ms=1000';

it('write availability matches the calculation, because no timer delays repairs', () => {
  expect(runAndCrossCheck(5, FREQUENT_FAILURES).check).toMatchObject({ verdict: 'agrees' });
}, 60_000);

it('engine version 4 keeps its result, and the cross-check mentions its slow repair rounds', () => {
  const { check, rules } = runAndCrossCheck(4, FREQUENT_FAILURES);
  expect(rules[0]?.writable.value).toMatchInlineSnapshot(`0.25375105`);
  expect(check).toEqual({ verdict: 'differs', says: expect.stringContaining('every 200 ms') });
}, 60_000);

it('explains why no calculation applies', () => {
  const setup = { run: DEFAULT_RUN, asked: parseRulesParams(new Map([['fails', 'by-hand']])) };
  expect(crossCheckAvailability(setup, {}, estimateAvailabilityByRule(setup))).toEqual({
    verdict: 'none',
    says: expect.stringContaining('only random failures'),
  });
});
