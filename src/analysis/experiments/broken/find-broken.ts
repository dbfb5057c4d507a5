import type { StallReport } from '../../../scenario/links/stall-link.ts';
import {
  ENGINE_VERSION,
  type EngineVersion,
  supportedEngineVersion,
} from '../../../sim/aurora/settings/engine-version.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutations.ts';
import { fuzzTargetForMutation } from '../../../verify/fuzz/aims.ts';
import { scheduleForSeed } from '../../../verify/fuzz/batch.ts';
import { runSchedule } from '../../../verify/fuzz/carry-out.ts';
import { USER_SESSION_PROFILES } from '../../../verify/fuzz/profiles/users/user-profiles.ts';
import type { FuzzSchedule } from '../../../verify/fuzz/schedule.ts';
import { STALL_VIOLATION_ID } from '../../../verify/stall-violation.ts';
import type { Experiment } from '../experiment.ts';
import { linkOf } from './broken-run.ts';

/** A rule that is looked at while it is broken. */
export interface BrokenSetup {
  readonly rule: MutationName;
  /** That of the run on the page; without it today's. */
  readonly engine?: EngineVersion;
}

/** What came of one seed. */
interface Tried {
  readonly seed: number;
  readonly events: number;
  readonly isFailed: boolean;
  readonly stall?: StallReport;
}

export interface Search {
  readonly seeds: number;
  readonly events: number;
  /** The first seeds that failed, in order. */
  readonly failed: readonly number[];
  /** Events up to the end of the first of them. */
  readonly firstEvents: number;
  /** The first seed that was skipped because its run stopped making progress. */
  readonly stall?: StallReport;
}

const MAX_SEEDS = 100_000;
/** Then it is given up. */
const MAX_EVENTS = 5_000_000;
/** So many failures are wanted, for the shortest of them, unless they take longer than the first did. */
const TARGET_FAILURE_COUNT = 3;

/** What a seed plays while a rule is broken, until an invariant fails that counts for this rule. */
export function brokenSchedule(
  rule: MutationName,
  seed: number,
  engine = ENGINE_VERSION,
): FuzzSchedule {
  const aim = fuzzTargetForMutation(rule);
  // Earlier engines fail with every rule in place: those before 4 in storage, those before 7 in typed sessions.
  const oldest = USER_SESSION_PROFILES.some(({ id }) => id === aim.faults) ? 7 : 4;
  return scheduleForSeed(
    { ...aim, mutations: [rule], engine: supportedEngineVersion(Math.max(oldest, engine)) },
    seed,
  );
}

const isEnough = ({ events, failed, firstEvents }: Search): boolean =>
  failed.length === TARGET_FAILURE_COUNT ||
  events >= MAX_EVENTS ||
  (failed.length > 0 && events >= 2 * firstEvents);

/** Looks for seeds that show what a rule is for. Each part is a seed. */
export const FIND_BROKEN: Experiment<BrokenSetup, readonly Tried[], Search> = {
  id: 'find-broken',
  size: () => MAX_SEEDS,
  carryOut({ rule, engine }, from, to) {
    const tried: Tried[] = [];
    let failed = 0;
    for (let seed = from; seed <= to && failed < TARGET_FAILURE_COUNT; seed++) {
      const schedule = brokenSchedule(rule, seed, engine);
      const { events, violations } = runSchedule(schedule);
      // A stall is a bug in the simulator, not a lesson about the rule: report it and keep searching.
      const violation = violations.find(({ invariant }) => invariant === STALL_VIOLATION_ID);
      const stall = violation && { message: violation.says, link: linkOf({ schedule, violation }) };
      const isFailed = violations.length > 0 && !stall;
      tried.push({ seed, events, isFailed, ...(stall && { stall }) });
      if (isFailed) failed++;
    }
    return tried;
  },
  begin: () => ({ seeds: 0, events: 0, failed: [], firstEvents: 0 }),
  add: (search, batch) => batch.reduce(withSeed, search),
  isEnough,
};

/** Seeds that came along after there was enough do not count: so it does not matter how many come at once. */
function withSeed(search: Search, tried: Tried): Search {
  if (isEnough(search)) return search;
  const { seed, events: seedEvents, isFailed } = tried;
  const stall = search.stall ?? tried.stall;
  const events = search.events + seedEvents;
  const isFirst = isFailed && search.failed.length === 0;
  return {
    seeds: seed,
    events,
    failed: isFailed ? [...search.failed, seed] : search.failed,
    firstEvents: isFirst ? events : search.firstEvents,
    ...(stall && { stall }),
  };
}
