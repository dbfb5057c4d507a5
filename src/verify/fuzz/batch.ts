import {
  ENGINE_VERSION,
  type EngineVersion,
  FIRST_ENGINE_WITH_DEPLOYMENTS,
} from '../../sim/aurora/settings/engine-version.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import type { Violation } from '../invariants/invariant.ts';
import { ChartCoverage, type TransitionCounts } from './chart-coverage.ts';
import { generateSchedule } from './generate-schedule.ts';
import { invariantIdsExcept } from './mutation-targets.ts';
import type { FaultProfile } from './profiles/profile.ts';
import { findFaultProfile, ROUND_ROBIN_PROFILES } from './profiles/profiles.ts';
import { runSchedule } from './run-schedule.ts';
import type { FuzzSchedule } from './schedule.ts';
import { type FuzzFailure, shrinkFailure } from './shrink.ts';

/** A range of seeds to fuzz, and the options to run them with. */
export interface FuzzTask {
  /** The ID of a fault profile, or `all` to assign the profiles to seeds round-robin. */
  readonly faults: string;
  readonly mutations: readonly MutationName[];
  /** The IDs of the invariants whose violation counts as a failure. Defaults to all invariants. */
  readonly shows?: readonly string[];
  /** The engine version to simulate. Defaults to the current version. */
  readonly engine?: EngineVersion;
  /** The first seed. The range from `from` to `to` is inclusive. */
  readonly from: number;
  readonly to: number;
}

/** A seed whose schedule failed, before shrinking. */
export interface FailedSeed {
  readonly seed: number;
  readonly profile: string;
  readonly violation: Violation;
}

/**
 * The results for a range of seeds. It must be serializable, because it is sent between processes.
 */
export interface FuzzBatchResult {
  readonly runs: number;
  /**
   * The number of runs with at least 20 commits and a fault that affected a message's delivery or
   * an actor's state.
   */
  readonly full: number;
  readonly events: readonly number[];
  readonly commits: readonly number[];
  readonly failed: readonly FailedSeed[];
  readonly counts: TransitionCounts;
}

/** The minimum number of commits for a run to be counted in `FuzzBatchResult.full`. */
const MIN_COMMITS = 20;

function profileForSeed(faults: string, seed: number): FaultProfile {
  const profile =
    findFaultProfile(faults) ?? ROUND_ROBIN_PROFILES[seed % ROUND_ROBIN_PROFILES.length];
  return profile ?? (ROUND_ROBIN_PROFILES[0] as FaultProfile);
}

export function scheduleForSeed(
  { faults, mutations, shows, engine = ENGINE_VERSION }: Omit<FuzzTask, 'from' | 'to'>,
  seed: number,
): FuzzSchedule {
  const generated = generateSchedule(profileForSeed(faults, seed), seed, mutations, engine);
  const schedule =
    generated.config.deployment && engine < FIRST_ENGINE_WITH_DEPLOYMENTS
      ? { ...generated, config: { ...generated.config, engine: ENGINE_VERSION } }
      : generated;
  return shows === undefined
    ? schedule
    : { ...schedule, ignoredInvariants: invariantIdsExcept(shows) };
}

/**
 * Runs the schedule of every seed in the task. With `stopAtFirst`, stops after the first failure.
 */
export function runFuzzBatch(task: FuzzTask, stopAtFirst = false): FuzzBatchResult {
  const coverage = new ChartCoverage();
  const events: number[] = [];
  const commits: number[] = [];
  const failed: FailedSeed[] = [];
  let full = 0;
  for (let seed = task.from; seed <= task.to; seed++) {
    const schedule = scheduleForSeed(task, seed);
    const outcome = runSchedule(schedule, coverage);
    events.push(outcome.events);
    commits.push(outcome.commits);
    if (outcome.commits >= MIN_COMMITS && outcome.faults > 0) full++;
    const [violation] = outcome.violations;
    if (violation === undefined) continue;
    failed.push({ seed, profile: schedule.profile, violation });
    if (stopAtFirst) break;
  }
  return { runs: events.length, full, events, commits, failed, counts: coverage.counts };
}

export const shrinkFailedSeed = (
  task: Omit<FuzzTask, 'from' | 'to'>,
  { seed, violation }: FailedSeed,
): FuzzFailure => shrinkFailure({ schedule: scheduleForSeed(task, seed), violation });
