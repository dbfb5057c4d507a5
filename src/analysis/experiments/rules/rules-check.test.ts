import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { EngineVersion } from '../../../sim/aurora/settings/engine-version.ts';
import { parseExperimentQuery } from '../asked.ts';
import { countRules, rulesCheck } from './rules-check.ts';
import { RULES_EXPERIMENT } from './rules-experiment.ts';
import { rulesReport } from './rules-report.ts';
import { readRules } from './rules-settings.ts';

function answered(engine: EngineVersion, settings: string) {
  const { scenario } = DEFAULT_RUN;
  const run = { ...DEFAULT_RUN, scenario: { ...scenario, config: { ...scenario.config, engine } } };
  const setup = { run, asked: readRules(parseExperimentQuery(`rules?${settings}`).settings) };
  const result = RULES_EXPERIMENT.carryOut(setup, 1, 20);
  return { check: rulesCheck(setup, result, countRules(setup)), rules: rulesReport(setup, result) };
}

// Under 6 of 6 every moment that a repair waits is one without writes.
const OFTEN = 'of=6/6&node=3000&ms=1000';

it('no timer keeps writes from being possible as long as counting copies says', () => {
  expect(answered(5, OFTEN).check).toMatchObject({ verdict: 'agrees' });
}, 60_000);

it('engine 4 keeps its answer, and is told to wait for rounds', () => {
  const { check, rules } = answered(4, OFTEN);
  expect(rules[0]?.writable.value).toMatchInlineSnapshot(`0.25375105`);
  expect(check).toEqual({ verdict: 'differs', says: expect.stringContaining('every 200 ms') });
}, 60_000);

it('says where there is no calculation', () => {
  const setup = { run: DEFAULT_RUN, asked: readRules(new Map([['fails', 'by-hand']])) };
  expect(rulesCheck(setup, {}, countRules(setup))).toEqual({
    verdict: 'none',
    says: expect.stringContaining('only random failures'),
  });
});
