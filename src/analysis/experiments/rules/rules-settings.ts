import type { Run } from '../../../scenario/run.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { findQuorumRule, type QuorumRuleId } from './quorum-rule.ts';
import { type RandomFailureConfig, withFastRepair } from './random-failures.ts';

/** More than these are not told apart at a glance. */
export const MAX_COMPARED_RULES = 4;

export const MAX_RUNS = 100_000;

/** The least, the usual and the most of each setting. */
export const NUMERIC_SETTING_RANGES = {
  runs: [20, 1_000, MAX_RUNS],
  /** Length of a run, in simulated milliseconds. */
  ms: [10, 2_000, 10_000],
  /** Transactions a second. */
  load: [1, 40, 1_000],
  /** One node fails once in so many milliseconds; 0 for never. A zone likewise. */
  node: [0, 10_000, 1e9],
  zone: [0, 0, 1e9],
} as const satisfies Record<string, readonly [number, number, number]>;

type NumericSettingName = keyof typeof NUMERIC_SETTING_RANGES;

/** Storage nodes in each zone. */
const MIN_HOSTS_PER_ZONE = 4;
/** What failed comes back after so long. */
const DOWNTIME_US = millis(500);
/** After what was done last, a run is looked at for so much longer. */
const SETTLE_TIME_US = millis(200);

/** What is asked, as the page shows it and links carry it. */
export interface RulesExperimentParams {
  readonly rules: readonly QuorumRuleId[];
  readonly runs: number;
  readonly ms: number;
  readonly load: number;
  readonly node: number;
  readonly zone: number;
  /** A node that fails loses its disk. */
  readonly losesDisk: boolean;
  /** Only what was done in the run fails, and its load stays as it is. */
  readonly byHand: boolean;
}

/** Settings as they stand in a link. What makes no sense is as usual. */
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
    load: number('load'),
    node: number('node'),
    zone: number('zone'),
    losesDisk: settings.get('disk') !== 'kept',
    byHand: settings.get('fails') === 'by-hand',
  };
}

/** Whether two ask the same, but for how often it is tried. */
export const isSameExceptRunCount = (a: RulesExperimentParams, b: RulesExperimentParams): boolean =>
  JSON.stringify({ ...a, runs: 0 }) === JSON.stringify({ ...b, runs: 0 });

/** A run, and what is asked about it. */
export interface RulesExperimentSetup {
  readonly run: Run;
  readonly asked: RulesExperimentParams;
}

/** How every run of the experiment is played. */
export interface RunConditions {
  readonly run: Run;
  /** So much of each is looked at. */
  readonly untilUs: Micros;
  /** What fails by itself; null where only that fails which the run says. */
  readonly failures: RandomFailureConfig | null;
}

export function runConditionsFor({ run, asked: params }: RulesExperimentSetup): RunConditions {
  const { scenario, interventions } = run;
  if (params.byHand) {
    const lastUs = interventions.at(-1)?.at.timeUs ?? 0;
    return { run, untilUs: lastUs + SETTLE_TIME_US, failures: null };
  }
  const workload = { ...scenario.config.workload, on: true, perSecond: params.load };
  // Under every rule a lost copy has nodes to go to.
  const hostsPerZone = Math.max(MIN_HOSTS_PER_ZONE, scenario.config.hostsPerZone);
  const config = withFastRepair({ ...scenario.config, workload, hostsPerZone });
  const toMtbfUs = (ms: number): Micros | null => (ms === 0 ? null : millis(ms));
  return {
    run: { ...run, scenario: { ...scenario, config }, interventions: [] },
    untilUs: millis(params.ms),
    failures: {
      nodeMtbfUs: toMtbfUs(params.node),
      zoneMtbfUs: toMtbfUs(params.zone),
      downtimeUs: DOWNTIME_US,
      losesDisk: params.losesDisk,
    },
  };
}
