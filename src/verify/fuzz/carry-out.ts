import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { InvariantError } from '../../sim/engine/assert.ts';
import { createCompiledDriver } from '../../sim/engine/charts/driver.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { StallError } from '../../sim/engine/stall.ts';
import { Checker } from '../checker.ts';
import { commitStallViolations } from '../commit-stalls/stall-bound.ts';
import { StallMeter } from '../commit-stalls/stall-meter.ts';
import type { Violation } from '../invariants/invariant.ts';
import { AFTER_HEALING, type Liveness, WITHOUT_HEALING } from '../invariants/liveness.ts';
import { profileOf } from './profiles/profiles.ts';
import type { Schedule } from './schedule.ts';
import type { ChartTally } from './tally.ts';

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

const worldOf = ({ config, seed, interventions }: Schedule): World =>
  new Kernel(createAuroraModel(config), seed, interventions, driver);

/**
 * Carries a schedule out with every invariant looking on. First it may only not go wrong; once it has
 * been healed it must also come to rest, with everything durable and everybody answered.
 */
export function carryOutSchedule(
  schedule: Schedule,
  tally: ChartTally | null = null,
): ScheduleOutcome {
  const world = worldOf(schedule);
  const checker = new Checker(world);
  const counts = { commits: 0, faults: 0 };
  const meter = schedule.boundsCommitStalls ? new StallMeter() : null;
  const rests = restOf(schedule, checker);
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= schedule.endUs) {
    const event = stepped(world, checker);
    if (event === null) break;
    checker.see(event, world);
    meter?.see(event);
    tally?.see(event, world);
    count(event, counts);
    if (charged(checker, schedule).length > 0 || rests(event)) break;
  }
  judgeEnd(schedule, checker);
  // A run that another violation has cut short ends at its last event.
  const endUs = checker.violations.length > 0 ? world.position.timeUs : schedule.endUs;
  const stalls = meter
    ? commitStallViolations(schedule.config, meter.longest(endUs), world.count)
    : [];
  return {
    ...counts,
    violations: [...charged(checker, schedule), ...stalls],
    events: world.count,
  };
}

/** The next event; a simulation that contradicts itself ends there, and that is a violation as well. */
function stepped(world: World, checker: Checker): AuroraEvent | null {
  try {
    return world.step();
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    if (error instanceof StallError) checker.stalled(error);
    else checker.contradicted(error.message);
    return null;
  }
}

/** Whether a healed run has come to rest: a costly question, asked now and then. */
function restOf(schedule: Schedule, checker: Checker): (event: AuroraEvent) => boolean {
  const { healedUs, interventions } = schedule;
  const promises = promisesOf(schedule);
  const lastUs = interventions.at(-1)?.at.timeUs ?? 0;
  const fromUs = healedUs === null ? Number.POSITIVE_INFINITY : lastUs;
  return ({ timeUs, count: event }) =>
    timeUs > fromUs &&
    event % LIVENESS_CHECK_EVERY_EVENTS === 0 &&
    checker.open(promises).length === 0;
}

const promisesOf = ({ profile }: Schedule): readonly Liveness[] =>
  profileOf(profile)?.permanent ? [WITHOUT_HEALING] : AFTER_HEALING;

function judgeEnd(schedule: Schedule, checker: Checker): void {
  if (charged(checker, schedule).length > 0) return;
  checker.finish();
  if (schedule.healedUs !== null) checker.demand(promisesOf(schedule));
}

function charged(checker: Checker, { excused }: Schedule): readonly Violation[] {
  const { violations } = checker;
  if (violations.length === 0) return violations;
  return violations.filter(({ invariant }) => !excused.includes(invariant));
}

const FAULT_STATES = ['down', 'isolated', 'slow', 'cut'];

function count(event: AuroraEvent, counts: { commits: number; faults: number }): void {
  for (const { lost } of event.sent) if (lost !== null) counts.faults++;
  for (const note of event.notes) {
    if (note.type === 'commit-returned') counts.commits++;
    else if ('state' in note && FAULT_STATES.includes(note.state)) counts.faults++;
  }
}
