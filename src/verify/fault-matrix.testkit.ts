import { selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  sqlAct,
  TestCluster,
  type TimestampedNote,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { hostIds, initialHostOf, type Slot } from '../sim/aurora/volume/topology.ts';
import { DEFAULT_KEYS } from '../sim/database/volume.ts';
import type { ActorId } from '../sim/engine/effect.ts';
import { type Micros, millis } from '../sim/engine/time.ts';
import { InvariantChecker } from './checker.ts';

/**
 * The default times, in milliseconds, at which a fault starts, the fault ends, and the workload
 * stops.
 */
export const FAULT_START_MS = 100;
export const FAULT_END_MS = 400;
const LOAD_STOP_MS = 800;
/** The time allowed, after a fault starts, for operations already in flight to finish. */
const SETTLE_MS = 20;
const HOSTS_PER_ZONE = 4;
const FIRST_READ_SESSION = 110;
const READ_INTERVAL_MS = 15;

/** The expected behavior of writes and of reads while a fault is active. */
type ExpectedWrites = 'continue' | 'wait';
type ExpectedReads = 'continue' | 'from caches' | 'none';

/**
 * A row of the fault matrix: a kind of failure, the interventions that cause it, and the expected
 * behavior.
 */
export interface FaultCase {
  readonly id: string;
  readonly fault: string;
  readonly overrides?: ConfigOverrides;
  /**
   * Returns the interventions that cause the fault. The seed may select which nodes are affected.
   */
  readonly interventions: (seed: number) => readonly Intervention[];
  readonly writes?: ExpectedWrites;
  readonly reads?: ExpectedReads;
  /** The instances that receive test reads while the fault is active. */
  readonly readInstances?: readonly ActorId[];
  /**
   * The interval in which `writes` and `reads` are checked. It defaults to the time during which
   * the fault is active.
   */
  readonly fromMs?: number;
  readonly untilMs?: number;
  /** The time at which the workload stops. */
  readonly loadStopMs?: number;
  /** The invariants that this fault may violate, or 'all' if the protocol makes no guarantee. */
  readonly allowedViolations?: readonly string[] | 'all';
  /** True if the fault is never healed, so liveness is not checked. */
  readonly isPermanent?: boolean;
  /** Additional assertions, keyed by test title. */
  readonly assertions?: Readonly<Record<string, (run: FaultCaseRun, seed: number) => void>>;
}

/**
 * Returns the storage nodes that initially host the given slots of protection group 0, such as
 * 'ace'.
 */
export const hostsOfSlots = (slots: string): readonly ActorId[] =>
  [...slots].map((slot) => initialHostOf({ hostsPerZone: HOSTS_PER_ZONE }, 0, slot as Slot));
export const STORAGE_HOSTS = hostIds(HOSTS_PER_ZONE);

export const actOnTargetsAt = (
  ms: number,
  op: 'crash' | 'restore' | 'lose',
  targets: readonly ActorId[],
): readonly Intervention[] => targets.map((target) => actAt(ms, { op, target }));

export const setIsolatedAt = (ms: number, targets: readonly ActorId[], on: boolean) =>
  targets.map((target) => actAt(ms, { op: 'isolate', target, on }));

export const partitionAct = (from: readonly ActorId[], to: readonly ActorId[], on = true): Act => ({
  op: 'partition',
  from,
  to,
  on,
});

/** A small cluster whose reads miss the cache, and in which copying a segment takes 50 ms. */
const faultMatrixConfig = (overrides: ConfigOverrides = {}) =>
  testConfig({
    groups: 1,
    pagesPerGroup: 31,
    hostsPerZone: HOSTS_PER_ZONE,
    replicas: 1,
    cachePages: 16,
    copyMbps: 1_600_000,
    detection: { ...testConfig().detection, on: false, endpointUs: 20_000 },
    ...overrides,
    workload: { perSecond: 200, readPermille: 0, ...overrides.workload },
  });

/**
 * Schedules periodic SELECTs while the fault is active. Each reads two rows at a different key, in
 * its own session.
 */
function scheduleReads(instances: readonly ActorId[]): readonly Intervention[] {
  const interventions: Intervention[] = [];
  for (
    let ms = FAULT_START_MS + SETTLE_MS;
    ms < FAULT_END_MS - READ_INTERVAL_MS;
    ms += READ_INTERVAL_MS
  ) {
    const n = interventions.length;
    const key = DEFAULT_KEYS.first + ((n * 37) % (DEFAULT_KEYS.count - 1)) * DEFAULT_KEYS.step;
    const instance = instances[n % instances.length] ?? 'W';
    interventions.push(
      actAt(
        ms,
        sqlAct(FIRST_READ_SESSION + n, [selectOrders(key, key + DEFAULT_KEYS.step)], instance),
      ),
    );
  }
  return interventions;
}

/** An acknowledged commit and the writer that acknowledged it. */
interface Commit {
  readonly writer: ActorId;
  readonly atUs: Micros;
  readonly lsn: number;
}

/** One run of a fault case, with all invariants checked. */
export class FaultCaseRun {
  readonly cluster: TestCluster;
  readonly checker: InvariantChecker;
  readonly commits: Commit[] = [];
  readonly #faultCase: FaultCase;

  constructor(faultCase: FaultCase, seed: number) {
    const stoppedWorkload = { ...faultMatrixConfig(faultCase.overrides).workload, on: false };
    const readRequests = scheduleReads(faultCase.readInstances ?? ['W', 'R1']);
    const { loadStopMs = LOAD_STOP_MS } = faultCase;
    const after = faultCase.isPermanent
      ? []
      : [actAt(loadStopMs, { op: 'workload', workload: stoppedWorkload })];
    const acts = [...faultCase.interventions(seed), ...readRequests, ...after];
    this.#faultCase = faultCase;
    this.cluster = new TestCluster(faultMatrixConfig(faultCase.overrides), acts, { seed });
    this.checker = new InvariantChecker(this.cluster.kernel);
    this.cluster.watch((event) => {
      this.checker.observe(event, this.cluster.kernel);
      for (const note of event.notes)
        if (note.type === 'commit-returned')
          this.commits.push({ writer: event.envelope.to, atUs: event.timeUs, lsn: note.lsn });
    });
    this.cluster.runTo(loadStopMs);
    if (!faultCase.isPermanent) this.cluster.runUntil(() => this.#isSettled(), 30);
    this.checker.runPeriodicChecks();
    if (!faultCase.isPermanent) this.checker.requireLiveness();
  }

  #isSettled(): boolean {
    return this.cluster.kernel.count % 64 === 0 && this.checker.unmetLiveness().length === 0;
  }

  /** The IDs of the invariants that were violated. */
  get violatedInvariants(): readonly string[] {
    return this.checker.violations.map(({ invariant }) => invariant);
  }

  get fromMs(): number {
    return this.#faultCase.fromMs ?? FAULT_START_MS + SETTLE_MS;
  }
  get untilMs(): number {
    return this.#faultCase.untilMs ?? FAULT_END_MS;
  }

  /**
   * Returns the commits acknowledged between two times, in milliseconds. The default is the
   * interval during which the fault is active.
   */
  commitsBetween(fromMs = this.fromMs, toMs = this.untilMs): readonly Commit[] {
    return filterByTimeRange(this.commits, fromMs, toMs);
  }

  /**
   * The number of SELECTs sent while the fault was active, and how many of them returned their rows
   * before it ended.
   */
  get readCounts(): { readonly sent: number; readonly succeeded: number } {
    const replies = filterByTimeRange(this.cluster.notesOf('replied'), this.fromMs, this.untilMs);
    const sessions = new Set(replies.filter(({ rows }) => rows >= 2).map(({ session }) => session));
    const readRequests = scheduleReads(['W']).flatMap(({ at: { timeUs } }, n) => {
      const isInRange =
        timeUs >= millis(this.fromMs) && timeUs < millis(this.untilMs - READ_INTERVAL_MS);
      return isInRange ? [FIRST_READ_SESSION + n] : [];
    });
    return {
      sent: readRequests.length,
      succeeded: readRequests.filter((each) => sessions.has(each)).length,
    };
  }

  /** The pages read from storage while the fault was active. */
  get pagesFromStorage(): readonly TimestampedNote<'page-admitted'>[] {
    return filterByTimeRange(this.cluster.notesOf('page-admitted'), this.fromMs, this.untilMs);
  }
}

export const filterByTimeRange = <T extends { readonly atUs: Micros }>(
  items: readonly T[],
  fromMs: number,
  toMs: number,
): readonly T[] => items.filter(({ atUs }) => atUs > millis(fromMs) && atUs <= millis(toMs));
