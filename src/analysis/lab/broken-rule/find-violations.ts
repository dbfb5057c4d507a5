/**
 * The broken-rule experiment shows why a protocol rule is needed by disabling it (a mutation) and
 * finding a run that then violates an invariant. This file is the first phase, which fuzzes seeds
 * until a few of them fail. `shrink-failures.ts` minimizes those failures and picks the shortest.
 * `counterexample.ts` narrates it beside a control run with the rule in place, and `impact.ts`
 * describes the consequence for clients.
 */
import type { StallReport } from '../../../scenario/links/stall-link.ts';
import {
  ENGINE_VERSION,
  type EngineVersion,
  supportedEngineVersion,
} from '../../../sim/aurora/settings/engine-version.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutations.ts';
import { scheduleForSeed } from '../../../verify/fuzz/batch.ts';
import { fuzzTargetForMutation } from '../../../verify/fuzz/mutation-targets.ts';
import { USER_SESSION_PROFILES } from '../../../verify/fuzz/profiles/users/user-profiles.ts';
import { runSchedule } from '../../../verify/fuzz/run-schedule.ts';
import type { FuzzSchedule } from '../../../verify/fuzz/schedule.ts';
import { STALL_VIOLATION_ID } from '../../../verify/stall-violation.ts';
import type { Experiment } from '../experiment.ts';
import { encodeFailureLink } from './failure-run.ts';

export interface BrokenRuleSetup {
  readonly rule: MutationName;
  /** The engine version of the run that is open in the app. Defaults to the current version. */
  readonly engine?: EngineVersion;
}

interface SeedOutcome {
  readonly seed: number;
  readonly events: number;
  readonly isFailed: boolean;
  readonly stall?: StallReport;
}

export interface ViolationSearchResult {
  readonly seeds: number;
  readonly events: number;
  /** The first seeds that failed, in order. */
  readonly failed: readonly number[];
  /** The total number of events simulated up to the end of the first failing run. */
  readonly eventsToFirstFailure: number;
  /** The first seed that was skipped because its run stopped making progress. */
  readonly stall?: StallReport;
}

const MAX_SEEDS = 100_000;
/** The search gives up after simulating this many events in total. */
const MAX_EVENTS = 5_000_000;
/**
 * The number of failures to collect, so that the shortest can be chosen. The search also stops once
 * it has simulated twice as many events as it took to find the first failure.
 */
const TARGET_FAILURE_COUNT = 3;

/**
 * Returns the fuzz schedule for `seed` with `rule` broken. The run ends when an invariant that this
 * rule protects is violated.
 */
export function scheduleWithBrokenRule(
  rule: MutationName,
  seed: number,
  engine = ENGINE_VERSION,
): FuzzSchedule {
  const profile = fuzzTargetForMutation(rule);
  // Older engine versions violate invariants even with every rule in place: versions before 4 have
  // storage bugs, and versions before 7 have bugs in interactive SQL sessions.
  const minEngine = USER_SESSION_PROFILES.some(({ id }) => id === profile.faults) ? 7 : 4;
  return scheduleForSeed(
    { ...profile, mutations: [rule], engine: supportedEngineVersion(Math.max(minEngine, engine)) },
    seed,
  );
}

const isSearchComplete = ({ events, failed, eventsToFirstFailure }: ViolationSearchResult) =>
  failed.length === TARGET_FAILURE_COUNT ||
  events >= MAX_EVENTS ||
  (failed.length > 0 && events >= 2 * eventsToFirstFailure);

/** Searches for seeds that violate an invariant when the rule is broken. Each job is one seed. */
export const FIND_VIOLATIONS_EXPERIMENT: Experiment<
  BrokenRuleSetup,
  readonly SeedOutcome[],
  ViolationSearchResult
> = {
  id: 'find-broken',
  jobCount: () => MAX_SEEDS,
  runBatch({ rule, engine }, from, to) {
    const outcomes: SeedOutcome[] = [];
    let failed = 0;
    for (let seed = from; seed <= to && failed < TARGET_FAILURE_COUNT; seed++) {
      const schedule = scheduleWithBrokenRule(rule, seed, engine);
      const { events, violations } = runSchedule(schedule);
      // A stall is a bug in the simulator and not an effect of the broken rule, so report it and
      // keep searching.
      const violation = violations.find(({ invariant }) => invariant === STALL_VIOLATION_ID);
      const stall = violation && {
        message: violation.says,
        link: encodeFailureLink({ schedule, violation }),
      };
      const isFailed = violations.length > 0 && !stall;
      outcomes.push({ seed, events, isFailed, ...(stall && { stall }) });
      if (isFailed) failed++;
    }
    return outcomes;
  },
  initialResult: () => ({ seeds: 0, events: 0, failed: [], eventsToFirstFailure: 0 }),
  merge: (search, batch) => batch.reduce(addSeedOutcome, search),
  canStopEarly: isSearchComplete,
};

/**
 * Adds one seed to the search result. Seeds that arrive after the search is complete are ignored,
 * so the result does not depend on the batch size.
 */
function addSeedOutcome(
  search: ViolationSearchResult,
  outcome: SeedOutcome,
): ViolationSearchResult {
  if (isSearchComplete(search)) return search;
  const { seed, events: seedEvents, isFailed } = outcome;
  const stall = search.stall ?? outcome.stall;
  const events = search.events + seedEvents;
  const isFirst = isFailed && search.failed.length === 0;
  return {
    seeds: seed,
    events,
    failed: isFailed ? [...search.failed, seed] : search.failed,
    eventsToFirstFailure: isFirst ? events : search.eventsToFirstFailure,
    ...(stall && { stall }),
  };
}
