import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { SAMPLE_COUNT } from '../samples.ts';
import { judgeReplay } from './replay-verdict.ts';
import { computeRuleStatistics } from './rule-statistics.ts';
import { QUORUM_RULES_EXPERIMENT } from './rules-experiment.ts';
import { parseRulesParams, runConditionsFor } from './rules-settings.ts';

const kill = (...targets: string[]): Act[] => targets.map((target) => ({ op: 'crash', target }));
const isolate = (on: boolean, ...targets: string[]): Act[] =>
  targets.map((target) => ({ op: 'isolate', target, on }));

/** Applies one list of acts every 5 ms. */
function judge(of: string, ...moments: Act[][]) {
  const interventions = moments.flatMap((acts, k) =>
    acts.map((act) => ({ at: { timeUs: 5_000 * (k + 1), n: 0 }, act })),
  );
  const asked = parseRulesParams(new Map(Object.entries({ of, fails: 'by-hand', after: '10' })));
  const setup = { run: { ...DEFAULT_RUN, interventions }, asked };
  const results = QUORUM_RULES_EXPERIMENT.runBatch(setup, 1, SAMPLE_COUNT);
  return judgeReplay(
    Object.entries(results).map(([name, result]) => ({
      name,
      stats: computeRuleStatistics(result, runConditionsFor(setup).untilUs)!,
      outages: result.standstills,
    })),
  );
}

it('blames the writer only if storage keeps its quorum under every rule', () => {
  expect(judge('4/6,2/3', kill('W', 'A1'))).toEqual({
    text: 'No quorum rule can replace a missing writer. The outage outlasts the runs.',
    isTie: true,
  });
  expect(judge('4/6,6/6', kill('W', 'A1'))).toEqual({
    text: 'The outage outlasts the runs, so they cannot rank the rules.',
    isTie: true,
  });
});

it('names the rule that does better, although an outage outlasts the runs', () => {
  expect(judge('4/6,6/6', kill('A1'))).toEqual({
    text: 'With 6/6, the outage outlasts the runs; with 4/6, writes never stop.',
    isTie: false,
  });
  expect(judge('6/6,4/6', kill('A1'), kill('W'))?.text).toMatch('4/6 wrote for longer than 6/6');
});

it('leaves outages that end to the figures, unless they are equal', () => {
  const cut = (...nodes: string[]) =>
    judge('4/6,6/6', isolate(true, ...nodes), isolate(false, ...nodes));
  expect(cut('A1')).toBeNull();
  expect(cut('A1', 'B1', 'C1')?.text).toMatch('about as long under each rule');
  expect(judge('4/6,2/3', kill('R1'))).toBeNull();
});
