import { countWritable } from '../checks/counted-copies.ts';
import type { CrossCheck } from '../checks/cross-check.ts';
import type { Experiment } from '../experiment.ts';
import { hurriesRounds } from './failures.ts';
import { ruleFigures } from './figures.ts';
import { comparedRule, type RuleId } from './rule.ts';
import type { RulesResult } from './rules-experiment.ts';
import { conditionsOf, type RulesSetup } from './rules-settings.ts';

/** The count has fewer runs where each has more failures and things to look at. */
const MAX_MODEL_RUNS = 2_000;
const MIN_MODEL_RUNS = 100;
const MODEL_WORK_BUDGET = 800_000;

/** Of the time without writes: the count knows neither which node is chosen, nor that two places change at most. */
const ALLOWED_PART = 0.25;

function runsToCount(setup: RulesSetup): number {
  const { groups, hostsPerZone } = conditionsOf(setup).run.scenario.config;
  const { ms, node, zone } = setup.asked;
  const times = (everyMs: number): number => (everyMs === 0 ? 0 : ms / Math.max(500, everyMs));
  const failures = 1 + 3 * (hostsPerZone * times(node) + times(zone));
  return Math.min(
    MAX_MODEL_RUNS,
    Math.floor(MODEL_WORK_BUDGET / failures / (6 * groups + 3 * hostsPerZone)),
  );
}

function whyNotCounted(setup: RulesSetup): string | null {
  if (setup.asked.byHand)
    return 'The calculation covers only random failures, not the actions in this run.';
  const { detection, mutations, lossPpm, latencyPermille, copyMbps } = setup.run.scenario.config;
  const isUsual = detection.on && lossPpm === 0 && latencyPermille === 1_000 && copyMbps === 10_000;
  if (!isUsual || mutations.length > 0)
    return 'The calculation covers only the default network and repair settings, with no rule broken.';
  return runsToCount(setup) < MIN_MODEL_RUNS
    ? 'There are too many segments and failures for the calculation.'
    : null;
}

function countUnder(setup: RulesSetup, rule: RuleId) {
  const { groups, hostsPerZone, workload } = conditionsOf(setup).run.scenario.config;
  const { ms, node: nodeMs, zone: zoneMs, losesDisk, load } = setup.asked;
  const writesPerSecond = load * (1 - workload.readPermille / 1_000);
  const fleet = { rule, groups, hostsPerZone, ms, nodeMs, zoneMs, losesDisk, writesPerSecond };
  return { rule, ...countWritable(fleet, runsToCount(setup)) };
}

type Counted = readonly ReturnType<typeof countUnder>[];

/** What is to be expected under each rule; nothing where that cannot be counted. */
export const countRules = (setup: RulesSetup): Counted =>
  whyNotCounted(setup) === null ? setup.asked.rules.map((rule) => countUnder(setup, rule)) : [];

/** The same on a thread: it takes longer than a frame. */
export const COUNT_RULES: Experiment<RulesSetup, Counted, Counted> = {
  id: 'count-rules',
  size: () => 1,
  carryOut: countRules,
  begin: () => [],
  add: (_, counts) => counts,
};

const percent = (part: number): string => `${(100 * part).toFixed(1)}%`;

/** Holds what was simulated against what was counted. */
export function rulesCheck(setup: RulesSetup, result: RulesResult, counts: Counted): CrossCheck {
  const why = whyNotCounted(setup);
  if (why !== null) return { verdict: 'none', says: why };
  const { untilUs, run } = conditionsOf(setup);
  const older = hurriesRounds(run.scenario.config)
    ? ''
    : ' This run uses an older engine version, which starts repairs only every 200 ms.';
  const compared = counts.flatMap(({ rule, mean, deviation, runs }) => {
    const ruleResult = result[rule];
    const figures = ruleResult && ruleFigures(ruleResult, untilUs);
    if (!figures) return [];
    const found = figures.writable.value ?? 0;
    // Three standard errors, and one run that stands still: rare trouble is far from normally distributed.
    const samplingError = 3 * deviation * Math.sqrt(1 / figures.runs + 1 / runs) + 1 / figures.runs;
    const allowed = samplingError + ALLOWED_PART * Math.min(mean, 1 - mean);
    return {
      isNear: Math.abs(found - mean) <= allowed,
      text: `${comparedRule(rule)?.name}: calculated ${percent(mean)}, simulated ${percent(found)} (tolerance: ${(100 * allowed).toFixed(1)} points).`,
    };
  });
  if (compared.length === 0) return { verdict: 'none', says: 'There are too few runs to compare.' };
  return {
    verdict: compared.every(({ isNear }) => isNear) ? 'agrees' : 'differs',
    says: `The calculation estimates write availability by counting reachable segments, without running the protocol. ${compared.map(({ text }) => text).join(' ')}${older}`,
  };
}
