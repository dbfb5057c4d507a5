/**
 * Compares quorum rules (4 of 6, 2 of 3, mirrored MySQL and others; see SIGMOD'17 §2.1) by
 * simulating the same workload and failures under each rule, on many seeds. `random-failures.ts`
 * generates a seed's failures, and `aurora-outcome.ts` and `mysql-outcome.ts` measure one run. This
 * file aggregates those outcomes into samples, from which `rule-statistics.ts` derives latency and
 * availability with confidence intervals. `rules-check.ts` compares the availability with an
 * independent model.
 */

import { runWithStallLink } from '../../../scenario/links/stall-link.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Experiment } from '../experiment.ts';
import { SAMPLE_COUNT } from '../samples.ts';
import { measureAuroraOutcome } from './aurora-outcome.ts';
import { addToHistogram, bucketIndex, type Histogram, mergeHistogram } from './histogram.ts';
import { measureMysqlOutcome } from './mysql-outcome.ts';
import type { CommitLatency, RunOutcome } from './outcome.ts';
import type { QuorumRuleId } from './quorum-rule.ts';
import { generateRandomFailures } from './random-failures.ts';
import {
  isSameExceptRunCount,
  type RulesExperimentSetup,
  type RunConditions,
  runConditionsFor,
} from './rules-settings.ts';

/** An example commit, identified by its seed and queue time so that the user can open its run. */
export interface SampledCommit extends CommitLatency {
  readonly seed: number;
}

/**
 * A run in which writes were unavailable for some time, or in which commits were lost. Only a replay of
 * the user's actions has the optional fields: random failures spare the writer, and end by themselves.
 */
export interface WriteOutage extends Partial<Pick<RunOutcome, 'endsInOutage' | 'lacksOnlyWriter'>> {
  readonly seed: number;
  /** The time at which writes first stopped, or the end of the run if they never did. */
  readonly fromUs: Micros;
  /** The run's total time without writes. */
  readonly lengthUs: Micros;
  readonly lost: number;
}

/**
 * Totals over a subset of the runs. The variance between samples gives the confidence intervals.
 */
export interface RuleSample extends Pick<RunOutcome, 'writableUs' | 'readableUs' | 'lost'> {
  readonly runs: number;
  readonly waits: Histogram;
  readonly unanswered: number;
  /** The number of runs that lost an acknowledged commit. */
  readonly lossy: number;
}

/** The aggregated results of all runs under one rule. */
export interface QuorumRuleResult {
  /** The runs are divided among these samples by seed, so that each gives an independent estimate. */
  readonly samples: readonly RuleSample[];
  /**
   * The first commit seen in each latency bucket. Unacknowledged commits use
   * `UNACKED_COMMIT_BUCKET`.
   */
  readonly examples: ReadonlyMap<number, SampledCommit>;
  readonly worst: SampledCommit | null;
  readonly standstills: readonly WriteOutage[];
}

export type ResultsByRule = Readonly<Partial<Record<QuorumRuleId, QuorumRuleResult>>>;

export const UNACKED_COMMIT_BUCKET = -1;

const EMPTY_SAMPLE: RuleSample = {
  runs: 0,
  waits: new Map(),
  unanswered: 0,
  writableUs: 0,
  readableUs: 0,
  lost: 0,
  lossy: 0,
};

const emptyResult = (): QuorumRuleResult => ({
  samples: Array.from({ length: SAMPLE_COUNT }, () => ({ ...EMPTY_SAMPLE, waits: new Map() })),
  examples: new Map(),
  worst: null,
  standstills: [],
});

/**
 * Returns the run that is simulated for a rule and seed. Opening it in the app reproduces the same
 * events.
 */
export function createRunForRule(
  { run, untilUs, failures }: RunConditions,
  rule: QuorumRuleId,
  seed: number,
): Run {
  const { config } = run.scenario;
  const quorumModel = rule === 'mysql' ? config.quorumModel : rule;
  const randomFailures =
    failures && generateRandomFailures(failures, config.hostsPerZone, seed, untilUs);
  const applicable = rule === 'mysql' ? randomFailures?.filter(targetsMysqlVolume) : randomFailures;
  return {
    scenario: { ...run.scenario, config: { ...config, quorumModel } },
    seed,
    interventions: applicable ?? run.interventions,
  };
}

/**
 * True if the act targets one of the first two nodes of a zone, which represent MySQL's volume and
 * its mirror. Including the other nodes would make the volumes fail too often.
 */
const targetsMysqlVolume = ({ act }: Intervention): boolean =>
  'target' in act && Number(act.target?.slice(1)) <= 2;

function measureOutcome(conditions: RunConditions, rule: QuorumRuleId, seed: number): RunOutcome {
  const run = createRunForRule(conditions, rule, seed);
  const measure = rule === 'mysql' ? measureMysqlOutcome : measureAuroraOutcome;
  return runWithStallLink(run, () => measure(run, conditions.untilUs));
}

const slowerCommit = (a: SampledCommit | null, b: SampledCommit | null): SampledCommit | null => {
  if (a === null || b === null) return a ?? b;
  return (b.waitedUs ?? Infinity) > (a.waitedUs ?? Infinity) ? b : a;
};

function outageOf(
  outcome: RunOutcome,
  seed: number,
  { untilUs, failures }: RunConditions,
): WriteOutage {
  const { firstOutageUs, writableUs, lost, endsInOutage, lacksOnlyWriter } = outcome;
  const outage = { seed, fromUs: firstOutageUs ?? untilUs, lengthUs: untilUs - writableUs, lost };
  return failures ? outage : { ...outage, endsInOutage, lacksOnlyWriter };
}

/**
 * Adds one run's outcome to a rule's result. A latency bucket keeps the first example commit that
 * it received.
 */
function addOutcome(
  result: QuorumRuleResult,
  outcome: RunOutcome,
  seed: number,
  conditions: RunConditions,
): QuorumRuleResult {
  const { commits, writableUs, readableUs, lost } = outcome;
  const examples = new Map(result.examples);
  const waits: Histogram = new Map();
  let { worst } = result;
  let unanswered = 0;
  for (const { queuedUs, waitedUs } of commits) {
    const example = { seed, queuedUs, waitedUs };
    const bucket = waitedUs === null ? UNACKED_COMMIT_BUCKET : bucketIndex(waitedUs);
    if (!examples.has(bucket)) examples.set(bucket, example);
    worst = slowerCommit(worst, example);
    if (waitedUs === null) unanswered++;
    else addToHistogram(waits, waitedUs);
  }
  const lossy = Number(lost > 0);
  const sample: RuleSample = { runs: 1, waits, unanswered, writableUs, readableUs, lost, lossy };
  const index = seed % SAMPLE_COUNT;
  const samples = result.samples.map((each, i) =>
    i === index ? mergeSamples(each, sample) : each,
  );
  const outage = outageOf(outcome, seed, conditions);
  const standstills = result.standstills.concat(outage.lengthUs > 0 || lost > 0 ? outage : []);
  return { samples, examples, worst, standstills };
}

export function mergeSamples(a: RuleSample, b: RuleSample): RuleSample {
  const waits: Histogram = new Map(a.waits);
  mergeHistogram(waits, b.waits);
  return {
    runs: a.runs + b.runs,
    waits,
    unanswered: a.unanswered + b.unanswered,
    writableUs: a.writableUs + b.writableUs,
    readableUs: a.readableUs + b.readableUs,
    lost: a.lost + b.lost,
    lossy: a.lossy + b.lossy,
  };
}

const mergeResults = (a: QuorumRuleResult, b: QuorumRuleResult): QuorumRuleResult => ({
  samples: a.samples.map((sample, i) => mergeSamples(sample, b.samples[i] ?? EMPTY_SAMPLE)),
  examples: new Map([...b.examples, ...a.examples]),
  worst: slowerCommit(a.worst, b.worst),
  standstills: [...a.standstills, ...b.standstills],
});

/**
 * Measures commit latency, availability and data loss for the same workload under each selected
 * rule. Each job is one seed.
 */
export const QUORUM_RULES_EXPERIMENT: Experiment<
  RulesExperimentSetup,
  ResultsByRule,
  ResultsByRule
> = {
  id: 'rules',
  jobCount: ({ asked: params }) => params.runs,
  runBatch: (setup, from, to) => {
    const conditions = runConditionsFor(setup);
    return Object.fromEntries(
      setup.asked.rules.map((rule) => {
        let result = emptyResult();
        for (let seed = from; seed <= to; seed++)
          result = addOutcome(result, measureOutcome(conditions, rule, seed), seed, conditions);
        return [rule, result];
      }),
    );
  },
  canResume: (previous, setup) =>
    previous.run === setup.run && isSameExceptRunCount(previous.asked, setup.asked),
  initialResult: ({ asked: params }) =>
    Object.fromEntries(params.rules.map((rule) => [rule, emptyResult()])),
  merge: (accumulated, batch) =>
    Object.fromEntries(
      Object.entries(batch).map(([rule, result]) => [
        rule,
        mergeResults(accumulated[rule as QuorumRuleId] ?? emptyResult(), result),
      ]),
    ),
};
