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

/** A rule that is looked at while it is broken. */
export interface BrokenRuleSetup {
  readonly rule: MutationName;
  /** That of the run on the page; without it today's. */
  readonly engine?: EngineVersion;
}

/** What came of one seed. */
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
  /** Events up to the end of the first of them. */
  readonly eventsToFirstFailure: number;
  /** The first seed that was skipped because its run stopped making progress. */
  readonly stall?: StallReport;
}

const MAX_SEEDS = 100_000;
/** Then it is given up. */
const MAX_EVENTS = 5_000_000;
/** So many failures are wanted, for the shortest of them, unless they take longer than the first did. */
const TARGET_FAILURE_COUNT = 3;

/** What a seed plays while a rule is broken, until an invariant fails that counts for this rule. */
export function scheduleWithBrokenRule(
  rule: MutationName,
  seed: number,
  engine = ENGINE_VERSION,
): FuzzSchedule {
  const profile = fuzzTargetForMutation(rule);
  // Earlier engines fail with every rule in place: those before 4 in storage, those before 7 in typed sessions.
  const minEngine = USER_SESSION_PROFILES.some(({ id }) => id === profile.faults) ? 7 : 4;
  return scheduleForSeed(
    { ...profile, mutations: [rule], engine: supportedEngineVersion(Math.max(minEngine, engine)) },
    seed,
  );
}

const isSearchComplete = ({
  events,
  failed,
  eventsToFirstFailure,
}: ViolationSearchResult): boolean =>
  failed.length === TARGET_FAILURE_COUNT ||
  events >= MAX_EVENTS ||
  (failed.length > 0 && events >= 2 * eventsToFirstFailure);

/** Looks for seeds that show what a rule is for. Each part is a seed. */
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
      // A stall is a bug in the simulator, not a lesson about the rule: report it and keep searching.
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

/** Seeds that came along after there was enough do not count: so it does not matter how many come at once. */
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
