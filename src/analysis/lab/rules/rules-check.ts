import { initialHostIndex } from '../../../sim/aurora/volume/placement.ts';
import { estimateWriteAvailability } from '../checks/availability-model.ts';
import type { CrossCheck } from '../checks/cross-check.ts';
import type { Experiment } from '../experiment.ts';
import { findQuorumRule, type QuorumRuleId } from './quorum-rule.ts';
import { supportsFastRepairRounds } from './random-failures.ts';
import { computeRuleStatistics } from './rule-statistics.ts';
import type { ResultsByRule } from './rules-experiment.ts';
import { type RulesExperimentSetup, runConditionsFor } from './rules-settings.ts';

/**
 * The bounds on the number of runs of the availability model. To stay within `MODEL_WORK_BUDGET`,
 * the model does fewer runs when each run has more failures, segments and nodes.
 */
const MAX_MODEL_RUNS = 2_000;
const MIN_MODEL_RUNS = 100;
const MODEL_WORK_BUDGET = 800_000;

/**
 * The allowed error, relative to the time without writes. It covers two details that the model
 * ignores: how a replacement node is chosen, and the limit of two concurrent slot changes per
 * group.
 */
const RELATIVE_TOLERANCE = 0.25;

function modelRunCount(setup: RulesExperimentSetup): number {
  const { groups, hostsPerZone } = runConditionsFor(setup).run.scenario.config;
  const { ms, node, zone } = setup.asked;
  const expectedFailures = (mtbfMs: number): number =>
    mtbfMs === 0 ? 0 : ms / Math.max(500, mtbfMs);
  const failures = 1 + 3 * (hostsPerZone * expectedFailures(node) + expectedFailures(zone));
  return Math.min(
    MAX_MODEL_RUNS,
    Math.floor(MODEL_WORK_BUDGET / failures / (6 * groups + 3 * hostsPerZone)),
  );
}

function unsupportedReason(setup: RulesExperimentSetup): string | null {
  if (setup.asked.byHand)
    return 'The calculation covers only random failures, not the actions in this run.';
  const { detection, mutations, lossPpm, latencyPermille, copyMbps } = setup.run.scenario.config;
  const isDefaultConfig =
    detection.on && lossPpm === 0 && latencyPermille === 1_000 && copyMbps === 10_000;
  if (!isDefaultConfig || mutations.length > 0)
    return 'The calculation covers only the default network and repair settings, with no rule broken.';
  return modelRunCount(setup) < MIN_MODEL_RUNS
    ? 'There are too many segments and failures for the calculation.'
    : null;
}

function estimateForRule(setup: RulesExperimentSetup, rule: QuorumRuleId) {
  const { config } = runConditionsFor(setup).run.scenario;
  const { groups, hostsPerZone, detection, workload } = config;
  const { ms: durationMs, node: nodeMtbfMs, zone: zoneMtbfMs, losesDisk, load } = setup.asked;
  const writesPerSecond = load * (1 - workload.readPermille / 1_000);
  const params = {
    rule,
    groups,
    hostsPerZone,
    hostIndexOf: (group: number, slot: number) => initialHostIndex(config, group, slot),
    checksNodes: detection.checksNodes ?? false,
    durationMs,
    nodeMtbfMs,
    zoneMtbfMs,
    losesDisk,
    writesPerSecond,
  };
  return { rule, ...estimateWriteAvailability(params, modelRunCount(setup)) };
}

type AvailabilityEstimates = readonly ReturnType<typeof estimateForRule>[];

/**
 * Returns the availability model's estimate for each rule, or an empty list if the model does not
 * cover the setup.
 */
export const estimateAvailabilityByRule = (setup: RulesExperimentSetup): AvailabilityEstimates =>
  unsupportedReason(setup) === null
    ? setup.asked.rules.map((rule) => estimateForRule(setup, rule))
    : [];

/**
 * Runs `estimateAvailabilityByRule` on a worker thread, because it takes longer than an animation
 * frame.
 */
export const AVAILABILITY_ESTIMATE_EXPERIMENT: Experiment<
  RulesExperimentSetup,
  AvailabilityEstimates,
  AvailabilityEstimates
> = {
  id: 'count-rules',
  jobCount: () => 1,
  runBatch: estimateAvailabilityByRule,
  initialResult: () => [],
  merge: (_, estimates) => estimates,
};

const formatPercent = (fraction: number): string => `${(100 * fraction).toFixed(1)}%`;

/** Compares the simulated write availability with the availability model's estimates. */
export function crossCheckAvailability(
  setup: RulesExperimentSetup,
  result: ResultsByRule,
  estimates: AvailabilityEstimates,
): CrossCheck {
  const reason = unsupportedReason(setup);
  if (reason !== null) return { verdict: 'none', says: reason };
  const { untilUs, run } = runConditionsFor(setup);
  const oldEngineRemark = supportsFastRepairRounds(run.scenario.config)
    ? ''
    : ' This run uses an older engine version, which starts repairs only every 200 ms.';
  const compared = estimates.flatMap(({ rule, mean, deviation, runs }) => {
    const ruleResult = result[rule];
    const statistics = ruleResult && computeRuleStatistics(ruleResult, untilUs);
    if (!statistics) return [];
    const simulated = statistics.writable.value ?? 0;
    // Allow three standard errors, plus the effect of one run with no write availability at all,
    // because rare outages are far from normally distributed.
    const samplingError =
      3 * deviation * Math.sqrt(1 / statistics.runs + 1 / runs) + 1 / statistics.runs;
    const tolerance = samplingError + RELATIVE_TOLERANCE * Math.min(mean, 1 - mean);
    return {
      isWithinTolerance: Math.abs(simulated - mean) <= tolerance,
      text: `${findQuorumRule(rule)?.name}: calculated ${formatPercent(mean)}, simulated ${formatPercent(simulated)} (tolerance: ${(100 * tolerance).toFixed(1)} points).`,
    };
  });
  if (compared.length === 0) return { verdict: 'none', says: 'There are too few runs to compare.' };
  return {
    verdict: compared.every(({ isWithinTolerance }) => isWithinTolerance) ? 'agrees' : 'differs',
    says: `The calculation estimates write availability by counting reachable segments, without running the protocol. ${compared.map(({ text }) => text).join(' ')}${oldEngineRemark}`,
  };
}
