import { runWithStallLink } from '../../../scenario/links/stall-link.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { addCounts, bucketOf, type Counts, countValue } from '../../history/metrics/histogram.ts';
import type { Experiment } from '../experiment.ts';
import { SAMPLES } from '../samples.ts';
import { auroraOutcome } from './aurora-outcome.ts';
import { failuresOf } from './failures.ts';
import { mysqlOutcome } from './mysql-outcome.ts';
import type { RuleOutcome } from './outcome.ts';
import type { RuleId } from './rule.ts';
import {
  type Conditions,
  conditionsOf,
  isSameQuestion,
  type RulesSetup,
} from './rules-settings.ts';

/** A commit of some run, to be looked at. */
export interface Example {
  readonly seed: number;
  readonly queuedUs: Micros;
  /** Null when it was never answered. */
  readonly waitedUs: Micros | null;
}

/** A run that was without writes for some time, or lost some. */
export interface Standstill {
  readonly seed: number;
  /** When writes first stopped; the end of the run where they never did. */
  readonly fromUs: Micros;
  /** All of its time without writes. */
  readonly lengthUs: Micros;
  readonly lost: number;
}

/** What some runs did, so that it can be said how sure figures are. */
export interface Sample {
  readonly runs: number;
  readonly waits: Counts;
  readonly unanswered: number;
  readonly writableUs: Micros;
  readonly readableUs: Micros;
  readonly lost: number;
  /** Runs in which an answered commit was lost. */
  readonly lossy: number;
}

/** What all runs did under one rule. */
export interface RuleResult {
  /** Seed by seed in turn: each is a small experiment of its own. */
  readonly samples: readonly Sample[];
  /** The first commit of each length; those never answered under −1. */
  readonly examples: ReadonlyMap<number, Example>;
  readonly worst: Example | null;
  readonly standstills: readonly Standstill[];
}

export type RulesResult = Readonly<Partial<Record<RuleId, RuleResult>>>;

export const UNANSWERED = -1;

const NO_SAMPLE: Sample = {
  runs: 0,
  waits: new Map(),
  unanswered: 0,
  writableUs: 0,
  readableUs: 0,
  lost: 0,
  lossy: 0,
};

const nothing = (): RuleResult => ({
  samples: Array.from({ length: SAMPLES }, () => ({ ...NO_SAMPLE, waits: new Map() })),
  examples: new Map(),
  worst: null,
  standstills: [],
});

/** The run that a rule is judged by on a seed: opened on the page, it does the same. */
export function runUnder({ run, untilUs, failures }: Conditions, rule: RuleId, seed: number): Run {
  const { config } = run.scenario;
  const quorumModel = rule === 'mysql' ? config.quorumModel : rule;
  const drawn = failures && failuresOf(failures, config.hostsPerZone, seed, untilUs);
  const felt = rule === 'mysql' ? drawn?.filter(hasVolume) : drawn;
  return {
    scenario: { ...run.scenario, config: { ...config, quorumModel } },
    seed,
    interventions: felt ?? run.interventions,
  };
}

/** Two nodes in a zone stand for its volume and the mirror of that: others would make them fail too often. */
const hasVolume = ({ act }: Intervention): boolean =>
  'target' in act && Number(act.target?.slice(1)) <= 2;

function outcomeOf(conditions: Conditions, rule: RuleId, seed: number): RuleOutcome {
  const run = runUnder(conditions, rule, seed);
  const play = rule === 'mysql' ? mysqlOutcome : auroraOutcome;
  return runWithStallLink(run, () => play(run, conditions.untilUs));
}

const longer = (a: Example | null, b: Example | null): Example | null => {
  if (a === null || b === null) return a ?? b;
  const [forA, forB] = [a, b].map(({ waitedUs }) => waitedUs ?? Number.POSITIVE_INFINITY);
  return (forB ?? 0) > (forA ?? 0) ? b : a;
};

/** Whoever came first stays the example. */
function withOutcome(
  result: RuleResult,
  outcome: RuleOutcome,
  seed: number,
  untilUs: Micros,
): RuleResult {
  const { commits, stoppedUs, writableUs, readableUs, lost } = outcome;
  const examples = new Map(result.examples);
  const waits: Counts = new Map();
  let { worst } = result;
  let unanswered = 0;
  for (const { queuedUs, waitedUs } of commits) {
    const example = { seed, queuedUs, waitedUs };
    const bucket = waitedUs === null ? UNANSWERED : bucketOf(waitedUs);
    if (!examples.has(bucket)) examples.set(bucket, example);
    worst = longer(worst, example);
    if (waitedUs === null) unanswered++;
    else countValue(waits, waitedUs);
  }
  const sample: Sample = {
    runs: 1,
    waits,
    unanswered,
    writableUs,
    readableUs,
    lost,
    lossy: lost > 0 ? 1 : 0,
  };
  const index = seed % SAMPLES;
  const samples = result.samples.map((each, i) =>
    i === index ? sumOfSamples(each, sample) : each,
  );
  const run = { seed, fromUs: stoppedUs ?? untilUs, lengthUs: untilUs - writableUs, lost };
  const standstills = result.standstills.concat(run.lengthUs > 0 || lost > 0 ? run : []);
  return { samples, examples, worst, standstills };
}

export function sumOfSamples(a: Sample, b: Sample): Sample {
  const waits: Counts = new Map(a.waits);
  addCounts(waits, b.waits);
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

const joined = (a: RuleResult, b: RuleResult): RuleResult => ({
  samples: a.samples.map((sample, i) => sumOfSamples(sample, b.samples[i] ?? NO_SAMPLE)),
  examples: new Map([...b.examples, ...a.examples]),
  worst: longer(a.worst, b.worst),
  standstills: [...a.standstills, ...b.standstills],
});

/** What clients would have had of the same load under other rules. */
export const RULES_EXPERIMENT: Experiment<RulesSetup, RulesResult, RulesResult> = {
  id: 'rules',
  size: ({ asked: params }) => params.runs,
  carryOut: (setup, from, to) => {
    const conditions = conditionsOf(setup);
    return Object.fromEntries(
      setup.asked.rules.map((rule) => {
        let result = nothing();
        for (let seed = from; seed <= to; seed++)
          result = withOutcome(result, outcomeOf(conditions, rule, seed), seed, conditions.untilUs);
        return [rule, result];
      }),
    );
  },
  continues: (before, setup) =>
    before.run === setup.run && isSameQuestion(before.asked, setup.asked),
  begin: ({ asked: params }) => Object.fromEntries(params.rules.map((rule) => [rule, nothing()])),
  add: (accumulated, batch) =>
    Object.fromEntries(
      Object.entries(batch).map(([rule, result]) => [
        rule,
        joined(accumulated[rule as RuleId] ?? nothing(), result),
      ]),
    ),
};
