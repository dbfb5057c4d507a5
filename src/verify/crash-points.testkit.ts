import { hostAndInstanceIds } from '../sim/aurora/integration/faults.testkit.ts';
import { TestCluster } from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import type { AuroraNote } from '../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { type Micros, millis, type Position } from '../sim/engine/time.ts';
import { InvariantChecker } from './checker.ts';

/**
 * A short run with an operation, such as a recovery, that a test interrupts after each of its
 * events.
 */
export interface CrashTestScenario {
  readonly config: ClusterConfig;
  readonly acts: readonly Intervention[];
  readonly seed: number;
  /** Matches the note that starts the operation. `isEnd` matches the note that ends it. */
  readonly isStart: (note: AuroraNote) => boolean;
  readonly isEnd: (note: AuroraNote) => boolean;
}

/**
 * Events of these types are not crash points, because they change nothing but the time at which a
 * node was last seen.
 */
const IDLE_MESSAGE_TYPES = ['HEARTBEAT', 'HEARTBEAT_DUE', 'WATCH', 'TICK'];
/**
 * The delay between the injected fault and the healing of all faults, after which the cluster must
 * settle.
 */
const HEAL_DELAY_US = millis(60);
const TIMEOUT_SECONDS = 30;
/** The number of writes submitted after healing, which the final writer must commit. */
const FINAL_WRITE_COUNT = 4;

/**
 * Returns the position just after each event of the scenario's operation, from its first event to
 * its last.
 */
export function findCrashPoints({
  config,
  acts,
  seed,
  isStart,
  isEnd,
}: CrashTestScenario): readonly Position[] {
  const cluster = new TestCluster(config, acts, { seed });
  const points: Position[] = [];
  let hasStarted = false;
  let isOver = false;
  cluster.watch(({ notes, envelope }) => {
    hasStarted ||= notes.some(isStart);
    if (hasStarted && !isOver && !IDLE_MESSAGE_TYPES.includes(envelope.type))
      points.push(cluster.kernel.position);
    isOver ||= hasStarted && notes.some(isEnd);
  });
  if (!cluster.runUntil(() => isOver, TIMEOUT_SECONDS))
    throw new Error('The scenario did not finish before the timeout.');
  return points;
}

/** The acts to inject, each with its delay after the crash point, in microseconds. */
export type FaultSchedule = readonly (readonly [afterUs: Micros, act: Act])[];

function healingInterventions(config: ClusterConfig, atUs: Micros): readonly Intervention[] {
  const acts: Act[] = [
    { op: 'workload', workload: { ...config.workload, on: false } },
    { op: 'loss', ppm: 0 },
    { op: 'control', on: true },
    ...hostAndInstanceIds(config).map((target): Act => ({ op: 'restore', target })),
    { op: 'write', count: FINAL_WRITE_COUNT },
  ];
  return acts.map((act) => ({ at: { timeUs: atUs, n: 0 }, act }));
}

/**
 * Runs the scenario with faults injected at `at`, then heals the cluster. Returns the invariant and
 * liveness violations.
 */
export function runWithFaultsAt(
  { config, acts, seed }: CrashTestScenario,
  at: Position,
  faults: FaultSchedule,
): readonly string[] {
  const faultInterventions = faults.map(
    ([afterUs, act], i): Intervention => ({
      at: afterUs === 0 ? { ...at, n: at.n + i } : { timeUs: at.timeUs + afterUs, n: 0 },
      act,
    }),
  );
  const healed = healingInterventions(config, at.timeUs + HEAL_DELAY_US);
  const all = [...acts, ...faultInterventions, ...healed].toSorted(
    (a, b) => a.at.timeUs - b.at.timeUs || a.at.n - b.at.n,
  );
  const cluster = new TestCluster(config, all, { seed });
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => checker.observe(event, cluster.kernel));
  cluster.runTo((at.timeUs + HEAL_DELAY_US) / 1_000);
  const isSettled = (): boolean =>
    checker.violations.length > 0 ||
    (cluster.kernel.count % 64 === 0 && checker.unmetLiveness().length === 0);
  cluster.runUntil(isSettled, TIMEOUT_SECONDS);
  checker.runPeriodicChecks();
  checker.requireLiveness();
  return checker.violations.map(({ invariant, says }) => `${invariant}: ${says}`);
}
