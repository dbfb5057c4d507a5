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
import type { LivenessProperty, Violation } from '../invariants/invariant.ts';
import { LIVENESS_AFTER_HEALING, LIVENESS_WITHOUT_HEALING } from '../invariants/liveness.ts';
import type { ChartCoverage } from './chart-coverage.ts';
import { findFaultProfile } from './profiles/profiles.ts';
import type { FuzzSchedule } from './schedule.ts';

export interface ScheduleOutcome {
  /**
   * The violations found, excluding those of the schedule's `ignoredInvariants`. Empty if the run
   * passed.
   */
  readonly violations: readonly Violation[];
  readonly events: number;
  readonly commits: number;
  /**
   * The number of lost messages, plus the number of times that a fault changed an actor's state.
   */
  readonly faults: number;
}

const LIVENESS_CHECK_EVERY_EVENTS = 128;

/** Shared by all runs, so that each statechart transition is resolved only once. */
const driver = createCompiledDriver();

export const createWorld = ({ config, seed, interventions }: FuzzSchedule): World =>
  new Kernel(createAuroraModel(config), seed, interventions, driver);

/**
 * Runs a schedule and checks the invariants after every event. If the schedule heals its faults,
 * the cluster must also satisfy the liveness properties by the end: all writes durable and all
 * requests answered.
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
  // If a violation stopped the run early, measure commit stalls only up to the last event.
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

/**
 * Executes the next event. If the simulator fails an internal assertion or stalls, reports that as
 * a violation and returns null.
 */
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

/**
 * Returns a function that tests whether a healed run satisfies its liveness properties and can stop
 * early. The test is expensive, so it runs only periodically.
 */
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
  findFaultProfile(profile)?.permanentFaults ? LIVENESS_WITHOUT_HEALING : LIVENESS_AFTER_HEALING;

function runFinalChecks(schedule: FuzzSchedule, checker: InvariantChecker): void {
  if (unexpectedViolations(checker, schedule).length > 0) return;
  checker.runPeriodicChecks();
  if (schedule.healedUs !== null) checker.requireLiveness(livenessPropertiesFor(schedule));
}

function unexpectedViolations({ violations }: InvariantChecker, schedule: FuzzSchedule) {
  if (violations.length === 0) return violations;
  return violations.filter(({ invariant }) => !schedule.ignoredInvariants.includes(invariant));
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
