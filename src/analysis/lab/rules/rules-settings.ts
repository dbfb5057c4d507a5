import { endComparison, type Run } from '../../../scenario/run.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { AFTER_RANGE_MS } from '../replay-settings.ts';
import { findQuorumRule, type QuorumRuleId } from './quorum-rule.ts';
import { type RandomFailureConfig, withFastRepair } from './random-failures.ts';

/** More rules than this are hard to distinguish in one chart. */
export const MAX_COMPARED_RULES = 4;

export const MAX_RUNS = 100_000;

/** The minimum, default and maximum of each numeric setting. */
export const NUMERIC_SETTING_RANGES = {
  runs: [20, 1_000, MAX_RUNS],
  /** The length of a run, in simulated milliseconds. */
  ms: [10, 2_000, 10_000],
  /** How long a replay of the user's own faults goes on after the last one, in milliseconds. */
  after: AFTER_RANGE_MS,
  /** Transactions per second. */
  load: [1, 40, 1_000],
  /**
   * `node` and `zone` are the mean time between failures of one node or zone, in milliseconds. Zero
   * disables those failures.
   */
  node: [0, 10_000, 1e9],
  zone: [0, 0, 1e9],
} as const satisfies Record<string, readonly [number, number, number]>;

type NumericSettingName = keyof typeof NUMERIC_SETTING_RANGES;

const MIN_HOSTS_PER_ZONE = 4;
/** How long a failed node or zone stays down. */
const DOWNTIME_US = millis(500);

/** The experiment's settings, as shown in the Lab and stored in links. */
export interface RulesExperimentParams extends Readonly<Record<NumericSettingName, number>> {
  readonly rules: readonly QuorumRuleId[];
  /** If true, a failed node loses its disk. */
  readonly losesDisk: boolean;
  /**
   * If true, the experiment uses the run's own interventions and workload instead of random
   * failures.
   */
  readonly byHand: boolean;
}

/**
 * Parses the settings of an experiment query. Invalid values fall back to their defaults, and
 * numbers are clamped to their ranges.
 */
export function parseRulesParams(settings: ReadonlyMap<string, string>): RulesExperimentParams {
  const number = (name: NumericSettingName): number => {
    const [min, defaultValue, max] = NUMERIC_SETTING_RANGES[name];
    const text = settings.get(name) ?? '';
    return /^\d+$/.test(text) ? Math.min(max, Math.max(min, Number(text))) : defaultValue;
  };
  const ruleIds = (settings.get('of') ?? '')
    .split(',')
    .flatMap((id) => findQuorumRule(id)?.id ?? []);
  return {
    rules: ruleIds.length > 0 ? [...new Set(ruleIds)].slice(0, MAX_COMPARED_RULES) : ['4/6', '2/3'],
    runs: number('runs'),
    ms: number('ms'),
    after: number('after'),
    load: number('load'),
    node: number('node'),
    zone: number('zone'),
    losesDisk: settings.get('disk') !== 'kept',
    byHand: settings.get('fails') === 'by-hand',
  };
}

export const isSameExceptRunCount = (a: RulesExperimentParams, b: RulesExperimentParams): boolean =>
  JSON.stringify({ ...a, runs: 0 }) === JSON.stringify({ ...b, runs: 0 });

/** The run that the experiment is based on, and the experiment's settings. */
export interface RulesExperimentSetup {
  readonly run: Run;
  /** The experiment's parameters. The CLI's JSON report uses the same key. */
  readonly asked: RulesExperimentParams;
}

/** The conditions shared by every run of the experiment. */
export interface RunConditions {
  readonly run: Run;
  /** Each run is measured from time 0 to this time. */
  readonly untilUs: Micros;
  /** The random failures to inject, or null to use only the run's own interventions. */
  readonly failures: RandomFailureConfig | null;
}

export function runConditionsFor({ run, asked: params }: RulesExperimentSetup): RunConditions {
  const { scenario, interventions } = run;
  if (params.byHand) {
    const lastUs = interventions.at(-1)?.at.timeUs ?? 0;
    return { run: endComparison(run), untilUs: lastUs + millis(params.after), failures: null };
  }
  const workload = { ...scenario.config.workload, on: true, perSecond: params.load };
  // Provide enough spare nodes for a lost segment to be replaced under every rule.
  const hostsPerZone = Math.max(MIN_HOSTS_PER_ZONE, scenario.config.hostsPerZone);
  const config = withFastRepair({ ...scenario.config, workload, hostsPerZone });
  const toMtbfUs = (ms: number): Micros | null => (ms === 0 ? null : millis(ms));
  return {
    run: { ...endComparison(run), scenario: { ...scenario, config }, interventions: [] },
    untilUs: millis(params.ms),
    failures: {
      nodeMtbfUs: toMtbfUs(params.node),
      zoneMtbfUs: toMtbfUs(params.zone),
      downtimeUs: DOWNTIME_US,
      losesDisk: params.losesDisk,
    },
  };
}
