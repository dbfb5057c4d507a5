import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Violation } from '../invariants/invariant.ts';
import { STALL_VIOLATION_ID } from '../stall-violation.ts';
import { runSchedule } from './run-schedule.ts';
import type { FuzzSchedule } from './schedule.ts';

export interface FuzzFailure {
  readonly schedule: FuzzSchedule;
  readonly violation: Violation;
}

/** The default limit on the number of runs spent shrinking one failure. */
const MAX_SHRINK_RUNS = 160;

/**
 * Returns the smallest schedule found that still violates the same invariant. It first removes
 * interventions, then reduces the cluster and the load, then moves interventions earlier. The
 * returned schedule has been run and is known to fail.
 */
export function shrinkFailure(
  failure: FuzzFailure,
  maxRuns: number = MAX_SHRINK_RUNS,
  check: ScheduleCheck = (schedule) => runSchedule(schedule).violations,
): FuzzFailure {
  // Do not shrink a stalled simulation, because every attempt that reproduces it would run until
  // the kernel's stall limit.
  if (failure.violation.invariant === STALL_VIOLATION_ID) return failure;
  const shrinker = new Shrinker(failure, maxRuns, check);
  shrinker.trimEnd();
  shrinker.dropInterventions();
  for (const reduce of CONFIG_REDUCTIONS) shrinker.attempt(withConfig(reduce));
  shrinker.dropInterventions();
  shrinker.makeEarlier();
  shrinker.trimEnd();
  return shrinker.best;
}

type ScheduleCheck = (schedule: FuzzSchedule) => readonly Violation[];
type ShrinkStep = (schedule: FuzzSchedule) => FuzzSchedule | null;

const withConfig =
  (reduce: (config: ClusterConfig) => Partial<ClusterConfig>): ShrinkStep =>
  (schedule) => {
    const config = { ...schedule.config, ...reduce(schedule.config) };
    const interventions = schedule.interventions.flatMap((each) =>
      dropMissingReplicas(each, config),
    );
    return { ...schedule, config, interventions };
  };

/**
 * Removes references to replicas that the reduced configuration lacks. A shared link that mentions
 * such a replica would fail to open.
 */
function dropMissingReplicas(
  intervention: Intervention,
  { replicas }: ClusterConfig,
): Intervention[] {
  const { at, act } = intervention;
  const exists = (id: ActorId): boolean => !/^R\d+$/.test(id) || Number(id.slice(1)) <= replicas;
  if (act.op === 'partition') {
    const from = act.from.filter(exists);
    const to = act.to.filter(exists);
    return from.length > 0 && to.length > 0 ? [{ at, act: { ...act, from, to } }] : [];
  }
  const target = 'target' in act ? act.target : 'endpoint' in act ? act.endpoint : null;
  return target === null || exists(target) ? [intervention] : [];
}

const withWorkload = (part: Partial<ClusterConfig['workload']>) => (config: ClusterConfig) => ({
  workload: { ...config.workload, ...part },
});

/**
 * Ways to simplify the cluster. Each is tried once, and is discarded if the run no longer fails.
 */
const CONFIG_REDUCTIONS: readonly ((config: ClusterConfig) => Partial<ClusterConfig>)[] = [
  () => ({ lossPpm: 0 }),
  () => ({ duplicatePpm: 0 }),
  () => ({ tailPpm: 0 }),
  () => ({ replicas: 0 }),
  ({ replicas }) => ({ replicas: Math.min(1, replicas) }),
  () => ({ groups: 1, pagesPerGroup: 31 }),
  ({ groups }) => ({ groups: Math.min(2, groups), pagesPerGroup: 31 }),
  () => ({ connections: 1 }),
  withWorkload({ on: false }),
  withWorkload({ statementsPerTransaction: 1 }),
  withWorkload({ readPermille: 0 }),
  withWorkload({ perSecond: 100 }),
  withWorkload({ perSecond: 200 }),
];

class Shrinker {
  best: FuzzFailure;
  #runsLeft: number;
  readonly #check: ScheduleCheck;

  constructor(failure: FuzzFailure, maxRuns: number, check: ScheduleCheck) {
    this.#check = check;
    this.best = failure;
    this.#runsLeft = maxRuns;
  }

  /**
   * Applies a shrink step, and keeps the result if it still violates the same invariant. Returns
   * true if it was kept.
   */
  attempt(step: ShrinkStep): boolean {
    const schedule = this.#runsLeft > 0 ? step(this.best.schedule) : null;
    if (schedule === null) return false;
    this.#runsLeft--;
    const { invariant } = this.best.violation;
    const found = this.#check(schedule).find((each) => each.invariant === invariant);
    if (found === undefined) return false;
    this.best = { schedule, violation: found };
    return true;
  }

  /**
   * Cuts the schedule off at the violation. Liveness violations are skipped, because they need the
   * full recovery timeout.
   */
  trimEnd(): void {
    const { violation } = this.best;
    if (violation.invariant.startsWith('L')) return;
    const endUs = violation.at.timeUs;
    this.attempt((schedule) => ({
      ...schedule,
      healedUs: null,
      endUs,
      interventions: schedule.interventions.filter(({ at }) => at.timeUs <= endUs),
    }));
  }

  /**
   * Removes interventions in chunks, halving the chunk size down to one, and keeps each removal
   * after which the run still fails.
   */
  dropInterventions(): void {
    for (let size = this.#droppable().length; size >= 1; size = Math.floor(size / 2))
      for (let from = 0; from < this.#droppable().length;) {
        const removed = this.#droppable().slice(from, from + size);
        const interventions = this.best.schedule.interventions.filter((i) => !removed.includes(i));
        if (!this.attempt((schedule) => ({ ...schedule, interventions }))) from += size;
      }
  }

  /**
   * Returns the interventions before healing. The healing acts must stay, because liveness is
   * required only after them.
   */
  #droppable(): readonly Intervention[] {
    const { interventions, healedUs } = this.best.schedule;
    return interventions.filter(({ at }) => healedUs === null || at.timeUs < healedUs);
  }

  /** Tries to move each remaining intervention earlier, one at a time. */
  makeEarlier(): void {
    const count = this.#droppable().length;
    for (let i = 0; i < count; i++)
      for (const quarters of [1, 2, 3])
        if (this.attempt((schedule) => moveInterventionEarlier(schedule, i, quarters))) break;
  }
}

/**
 * Moves an intervention earlier, so that its delay after the previous one is `quarters` / 4 of the
 * original. Returns null if the time would not change.
 */
function moveInterventionEarlier(
  schedule: FuzzSchedule,
  index: number,
  quarters: number,
): FuzzSchedule | null {
  const { interventions } = schedule;
  const moved = interventions[index];
  if (moved === undefined) return null;
  const minUs = interventions[index - 1]?.at.timeUs ?? 0;
  const timeUs = minUs + Math.floor(((moved.at.timeUs - minUs) * quarters) / 4);
  if (timeUs >= moved.at.timeUs) return null;
  const at = { timeUs, n: 0 };
  return { ...schedule, interventions: interventions.with(index, { at, act: moved.act }) };
}
