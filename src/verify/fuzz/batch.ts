import { ENGINE_VERSION, type EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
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

/** What to try. */
export interface FuzzTask {
  /** A profile's name, or `all`: then each seed plays one of them in turn. */
  readonly faults: string;
  readonly mutations: readonly MutationName[];
  /** Invariants that count; all without it. */
  readonly shows?: readonly string[];
  /** Whose rules are played by; today's without it. */
  readonly engine?: EngineVersion;
  /** Both ends included. */
  readonly from: number;
  readonly to: number;
}

/** A seed that failed, before anybody made it smaller. */
export interface FailedSeed {
  readonly seed: number;
  readonly profile: string;
  readonly violation: Violation;
}

/** What came of a stretch of seeds. Plain data: it travels between processes. */
export interface FuzzBatchResult {
  readonly runs: number;
  /** Runs with at least 20 commits and a fault that changed a message's fate or an actor's state. */
  readonly full: number;
  readonly events: readonly number[];
  readonly commits: readonly number[];
  readonly failed: readonly FailedSeed[];
  readonly counts: TransitionCounts;
}

/** A schedule counts when so much was committed and something went wrong. */
const MIN_COMMITS = 20;

/** The profile that a seed plays. */
function profileForSeed(faults: string, seed: number): FaultProfile {
  const profile =
    findFaultProfile(faults) ?? ROUND_ROBIN_PROFILES[seed % ROUND_ROBIN_PROFILES.length];
  return profile ?? (ROUND_ROBIN_PROFILES[0] as FaultProfile);
}

export function scheduleForSeed(
  { faults, mutations, shows, engine = ENGINE_VERSION }: Omit<FuzzTask, 'from' | 'to'>,
  seed: number,
): FuzzSchedule {
  const generated = generateSchedule(profileForSeed(faults, seed), seed, mutations);
  const schedule = { ...generated, config: { ...generated.config, engine } };
  return shows === undefined
    ? schedule
    : { ...schedule, ignoredInvariants: invariantIdsExcept(shows) };
}

/** Tries every seed of a task; with `stopAtFirst` only as far as the first that fails. */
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

/** A failed seed as the smallest schedule that fails alike. */
export const shrinkFailedSeed = (
  task: Omit<FuzzTask, 'from' | 'to'>,
  { seed, violation }: FailedSeed,
  maxRuns?: number,
): FuzzFailure => shrinkFailure({ schedule: scheduleForSeed(task, seed), violation }, maxRuns);
