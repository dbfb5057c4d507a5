import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { InvariantError } from '../../sim/engine/assert.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { StallError } from '../../sim/engine/stall.ts';
import { InvariantChecker } from '../checker.ts';
import { commitStallViolations } from '../commit-stalls/stall-bound.ts';
import { CommitStallMeter } from '../commit-stalls/stall-meter.ts';
import type { Violation } from '../invariants/invariant.ts';
import {
  LIVENESS_AFTER_HEALING,
  LIVENESS_WITHOUT_HEALING,
  type LivenessProperty,
} from '../invariants/liveness.ts';
import type { ChartCoverage } from './chart-coverage.ts';
import { findFaultProfile } from './profiles/profiles.ts';
import type { FuzzSchedule } from './schedule.ts';

/** What came of a schedule. */
export interface ScheduleOutcome {
  /** Empty when all was well; those excused are left out. */
  readonly violations: readonly Violation[];
  readonly events: number;
  readonly commits: number;
  /** Messages that were lost or doubled and actors whose state a fault changed. */
  readonly faults: number;
}

/** Promises of progress are looked at once in so many events. */
const LIVENESS_CHECK_EVERY_EVENTS = 128;

/** What charts decide is the same in every run: found out once for all of them. */
const driver = createCompiledDriver();

const createWorld = ({ config, seed, interventions }: FuzzSchedule): World =>
  new Kernel(createAuroraModel(config), seed, interventions, driver);

/**
 * Carries a schedule out with every invariant looking on. First it may only not go wrong; once it has
 * been healed it must also come to rest, with everything durable and everybody answered.
 */
export function runSchedule(
  schedule: FuzzSchedule,
  coverage: ChartCoverage | null = null,
): ScheduleOutcome {
  const world = createWorld(schedule);
  const checker = new InvariantChecker(world);
  const counts = { commits: 0, faults: 0 };
  const meter = schedule.boundsCommitStalls ? new CommitStallMeter() : null;
  const isQuiescent = createQuiescenceCheck(schedule, checker);
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= schedule.endUs) {
    const event = stepOrReport(world, checker);
    if (event === null) break;
    checker.observe(event, world);
    meter?.observe(event);
    coverage?.observe(event, world);
    countCommitsAndFaults(event, counts);
    if (unexpectedViolations(checker, schedule).length > 0 || isQuiescent(event)) break;
  }
  runFinalChecks(schedule, checker);
  // A run that another violation has cut short ends at its last event.
  const endUs = checker.violations.length > 0 ? world.position.timeUs : schedule.endUs;
  const stalls = meter
    ? commitStallViolations(schedule.config, meter.longest(endUs), world.count)
    : [];
  return {
    ...counts,
    violations: [...unexpectedViolations(checker, schedule), ...stalls],
    events: world.count,
  };
}

/** The next event; a simulation that contradicts itself ends there, and that is a violation as well. */
function stepOrReport(world: World, checker: InvariantChecker): AuroraEvent | null {
  try {
    return world.step();
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    if (error instanceof StallError) checker.reportStall(error);
    else checker.reportAssertionFailure(error.message);
    return null;
  }
}

/** Whether a healed run has come to rest: a costly question, asked now and then. */
function createQuiescenceCheck(
  schedule: FuzzSchedule,
  checker: InvariantChecker,
): (event: AuroraEvent) => boolean {
  const { healedUs, interventions } = schedule;
  const properties = livenessPropertiesFor(schedule);
  const lastUs = interventions.at(-1)?.at.timeUs ?? 0;
  const fromUs = healedUs === null ? Number.POSITIVE_INFINITY : lastUs;
  return ({ timeUs, count: eventCount }) =>
    timeUs > fromUs &&
    eventCount % LIVENESS_CHECK_EVERY_EVENTS === 0 &&
    checker.unmetLiveness(properties).length === 0;
}

const livenessPropertiesFor = ({ profile }: FuzzSchedule): readonly LivenessProperty[] =>
  findFaultProfile(profile)?.permanentFaults ? [LIVENESS_WITHOUT_HEALING] : LIVENESS_AFTER_HEALING;

function runFinalChecks(schedule: FuzzSchedule, checker: InvariantChecker): void {
  if (unexpectedViolations(checker, schedule).length > 0) return;
  checker.runPeriodicChecks();
  if (schedule.healedUs !== null) checker.requireLiveness(livenessPropertiesFor(schedule));
}

function unexpectedViolations(
  checker: InvariantChecker,
  { ignoredInvariants }: FuzzSchedule,
): readonly Violation[] {
  const { violations } = checker;
  if (violations.length === 0) return violations;
  return violations.filter(({ invariant }) => !ignoredInvariants.includes(invariant));
}

const FAULT_STATES = ['down', 'isolated', 'slow', 'cut'];

function countCommitsAndFaults(
  event: AuroraEvent,
  counts: { commits: number; faults: number },
): void {
  for (const { lost } of event.sent) if (lost !== null) counts.faults++;
  for (const note of event.notes) {
    if (note.type === 'commit-returned') counts.commits++;
    else if ('state' in note && FAULT_STATES.includes(note.state)) counts.faults++;
  }
}
