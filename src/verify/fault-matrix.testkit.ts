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

/** When it begins to go wrong, when it is mended, and when the load stops; in milliseconds. */
export const FAULT_START_MS = 100;
export const FAULT_END_MS = 400;
const LOAD_STOP_MS = 800;
/** Whatever was under way when it broke has come through by then. */
const SETTLE_MS = 20;
const HOSTS_PER_ZONE = 4;
const FIRST_READ_SESSION = 110;
const READ_INTERVAL_MS = 15;

/** What a row of the matrix promises of writes and of reads while it is broken. */
type ExpectedWrites = 'go on' | 'wait';
type ExpectedReads = 'go on' | 'from caches' | 'none';

/** A kind of failure, what is done to have it, and what must stay true. */
export interface FaultCase {
  readonly id: string;
  readonly fault: string;
  readonly overrides?: ConfigOverrides;
  /** What is done to a cluster, in milliseconds; the seed may choose whom it meets. */
  readonly interventions: (seed: number) => readonly Intervention[];
  readonly writes?: ExpectedWrites;
  readonly reads?: ExpectedReads;
  /** Who is asked to read while it is broken. */
  readonly readInstances?: readonly ActorId[];
  /** From when and until when writes and reads are as promised; by default while it is broken. */
  readonly fromMs?: number;
  readonly untilMs?: number;
  /** When the load stops. */
  readonly loadStopMs?: number;
  /** Invariants that may not hold; all of them when nothing is claimed. */
  readonly allowedViolations?: readonly string[] | 'all';
  /** Nothing comes back, and nothing is promised of what follows. */
  readonly isPermanent?: boolean;
  /** Everything else that the row says, in words. */
  readonly assertions?: Readonly<Record<string, (run: FaultCaseRun, seed: number) => void>>;
}

/** The hosts of some places of group 0. */
export const hostsOfSlots = (slots: string): readonly ActorId[] =>
  [...slots].map((slot) => initialHostOf(HOSTS_PER_ZONE, 0, slot as Slot));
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

/** A small cluster whose reads have to go to storage, and in which a copy takes 50 ms. */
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

/** A SELECT of two keys here and there, by a session of its own. */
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

/** A commit as it was answered, and by whom. */
interface Commit {
  readonly writer: ActorId;
  readonly atUs: Micros;
  readonly lsn: number;
}

/** A row of the matrix, played once with every invariant looking on. */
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

  /** Invariants that did not hold. */
  get violatedInvariants(): readonly string[] {
    return this.checker.violations.map(({ invariant }) => invariant);
  }

  get fromMs(): number {
    return this.#faultCase.fromMs ?? FAULT_START_MS + SETTLE_MS;
  }
  get untilMs(): number {
    return this.#faultCase.untilMs ?? FAULT_END_MS;
  }

  /** Commits answered between two moments, in milliseconds; by default while it was broken. */
  commitsBetween(fromMs = this.fromMs, toMs = this.untilMs): readonly Commit[] {
    return filterByTimeRange(this.commits, fromMs, toMs);
  }

  /** How many SELECTs were sent while it was broken, and how many of them had their rows before the end. */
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

  /** Pages that came from storage while it was broken. */
  get pagesFromStorage(): readonly TimestampedNote<'page-admitted'>[] {
    return filterByTimeRange(this.cluster.notesOf('page-admitted'), this.fromMs, this.untilMs);
  }
}

export const filterByTimeRange = <T extends { readonly atUs: Micros }>(
  items: readonly T[],
  fromMs: number,
  toMs: number,
): readonly T[] => items.filter(({ atUs }) => atUs > millis(fromMs) && atUs <= millis(toMs));
