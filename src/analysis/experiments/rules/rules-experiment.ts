import { runWithStallLink } from '../../../scenario/links/stall-link.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  addToHistogram,
  bucketIndex,
  type Histogram,
  mergeHistogram,
} from '../../history/metrics/histogram.ts';
import type { Experiment } from '../experiment.ts';
import { SAMPLE_COUNT } from '../samples.ts';
import { measureAuroraOutcome } from './aurora-outcome.ts';
import { measureMysqlOutcome } from './mysql-outcome.ts';
import type { RunOutcome } from './outcome.ts';
import type { QuorumRuleId } from './quorum-rule.ts';
import { generateRandomFailures } from './random-failures.ts';
import {
  isSameExceptRunCount,
  type RulesExperimentSetup,
  type RunConditions,
  runConditionsFor,
} from './rules-settings.ts';

/** A commit of some run, to be looked at. */
export interface SampledCommit {
  readonly seed: number;
  readonly queuedUs: Micros;
  /** Null when it was never answered. */
  readonly waitedUs: Micros | null;
}

/** A run that was without writes for some time, or lost some. */
export interface WriteOutage {
  readonly seed: number;
  /** When writes first stopped; the end of the run where they never did. */
  readonly fromUs: Micros;
  /** All of its time without writes. */
  readonly lengthUs: Micros;
  readonly lost: number;
}

/** What some runs did, so that it can be said how sure figures are. */
export interface RuleSample {
  readonly runs: number;
  readonly waits: Histogram;
  readonly unanswered: number;
  readonly writableUs: Micros;
  readonly readableUs: Micros;
  readonly lost: number;
  /** Runs in which an answered commit was lost. */
  readonly lossy: number;
}

/** What all runs did under one rule. */
export interface QuorumRuleResult {
  /** Seed by seed in turn: each is a small experiment of its own. */
  readonly samples: readonly RuleSample[];
  /** The first commit of each length; those never answered under −1. */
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

/** The run that a rule is judged by on a seed: opened on the page, it does the same. */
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

/** Two nodes in a zone stand for its volume and the mirror of that: others would make them fail too often. */
const targetsMysqlVolume = ({ act }: Intervention): boolean =>
  'target' in act && Number(act.target?.slice(1)) <= 2;

function measureOutcome(conditions: RunConditions, rule: QuorumRuleId, seed: number): RunOutcome {
  const run = createRunForRule(conditions, rule, seed);
  const measure = rule === 'mysql' ? measureMysqlOutcome : measureAuroraOutcome;
  return runWithStallLink(run, () => measure(run, conditions.untilUs));
}

const slowerCommit = (a: SampledCommit | null, b: SampledCommit | null): SampledCommit | null => {
  if (a === null || b === null) return a ?? b;
  const [latencyA, latencyB] = [a, b].map(({ waitedUs }) => waitedUs ?? Number.POSITIVE_INFINITY);
  return (latencyB ?? 0) > (latencyA ?? 0) ? b : a;
};

/** Whoever came first stays the example. */
function addOutcome(
  result: QuorumRuleResult,
  outcome: RunOutcome,
  seed: number,
  untilUs: Micros,
): QuorumRuleResult {
  const { commits, firstOutageUs, writableUs, readableUs, lost } = outcome;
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
  const sample: RuleSample = {
    runs: 1,
    waits,
    unanswered,
    writableUs,
    readableUs,
    lost,
    lossy: lost > 0 ? 1 : 0,
  };
  const index = seed % SAMPLE_COUNT;
  const samples = result.samples.map((each, i) =>
    i === index ? mergeSamples(each, sample) : each,
  );
  const outage = { seed, fromUs: firstOutageUs ?? untilUs, lengthUs: untilUs - writableUs, lost };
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

/** What clients would have had of the same load under other rules. */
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
          result = addOutcome(
            result,
            measureOutcome(conditions, rule, seed),
            seed,
            conditions.untilUs,
          );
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
