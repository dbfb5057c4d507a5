/**
 * The harness for the integration tests in this folder, which run a whole simulated cluster without
 * a UI. A test builds a configuration (`testConfig`, `idleConfig` or `rawLogConfig`), schedules
 * faults and SQL with `actAt`, and runs a `TestCluster`. It then asserts on the actors' state and
 * on the notes (structured log entries) that they emitted. The other `.testkit.ts` files provide
 * random faults, scripted scenarios and a snapshot isolation checker.
 */
import type { Statement } from '../../database/statements/statement.ts';
import { DEFAULT_VOLUME } from '../../database/volume.ts';
import type { WorkloadConfig } from '../../database/workload.ts';
import { type ChartDriver, defaultDriver } from '../../engine/charts/driver.ts';
import type { ActorId } from '../../engine/effect.ts';
import { Kernel } from '../../engine/kernel/kernel.ts';
import { type Micros, millis, seconds } from '../../engine/time.ts';
import { createAuroraModel } from '../aurora.ts';
import type { AuroraEvent, AuroraSystem } from '../aurora-event.ts';
import type { Act, Intervention } from '../intervention.ts';
import type { AuroraNote, NoteOf, NoteType } from '../notes/notes.ts';
import type { Replica } from '../replica/replica.ts';
import { type ClusterConfig, DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { ENGINE_VERSION } from '../settings/engine-version.ts';
import type { InstanceSettings } from '../settings/instance-settings.ts';
import type { Segment } from '../storage/segment.ts';
import { getCurrentWriter, getReplica, getSegment, getStorageNode } from '../view/view-actors.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { Writer } from '../writer/writer.ts';
import { hostAndInstanceIds } from './faults.testkit.ts';

const WORKLOAD: WorkloadConfig = {
  on: true,
  perSecond: 400,
  readPermille: 100,
  skewPermille: 200,
  statementsPerTransaction: 1,
};

export type ConfigOverrides = Partial<Omit<ClusterConfig, 'workload'>> & {
  readonly workload?: Partial<WorkloadConfig>;
};

/**
 * Returns the configuration of a small cluster that runs 400 transactions per second, with
 * `overrides` applied.
 */
export function testConfig({ workload, ...overrides }: ConfigOverrides = {}): ClusterConfig {
  return {
    engine: ENGINE_VERSION,
    source: 'sql',
    groups: 4,
    pagesPerGroup: 16,
    hostsPerZone: 4,
    replicas: 2,
    connections: 4,
    cachePages: 24,
    builtPages: 8,
    allocationLimit: 1_000,
    ...DEFAULT_CLUSTER_TUNING,
    detection: { ...DEFAULT_CLUSTER_TUNING.detection, on: false },
    pgclRule: 'scl',
    lossPpm: 0,
    tailPpm: 0,
    tailUs: 0,
    volume: DEFAULT_VOLUME,
    ...overrides,
    workload: { ...WORKLOAD, ...workload },
  };
}

/** Without failure detection, the timeout only scales a failover's waits. This restart takes 4.4 ms. */
export const QUICK_PROMOTION = { ...testConfig().detection, instanceUs: 2_000 };

/** Returns the instance settings that match `testConfig(overrides)`. */
export const testInstanceSettings = (overrides: ConfigOverrides = {}): InstanceSettings => ({
  ...testConfig(overrides),
  defaultDatabase: null,
  initialGroups: testConfig(overrides).groups,
  initialLsn: 1_000,
  instances: ['W', 'R1', 'R2'],
});

/**
 * Returns a configuration that writes raw log records instead of running SQL: one record per
 * transaction, one protection group and no replicas.
 */
export const rawLogConfig = (overrides: ConfigOverrides = {}): ClusterConfig =>
  testConfig({
    source: 'records',
    groups: 1,
    pagesPerGroup: 31,
    replicas: 0,
    connections: 1,
    ...overrides,
  });

/** Returns a configuration with the background workload turned off. */
export const idleConfig = (overrides: ConfigOverrides = {}): ClusterConfig =>
  testConfig({ ...overrides, workload: { ...overrides.workload, on: false } });

/** Schedules `act` at `ms` milliseconds, before any other event at that time. */
export const actAt = (ms: number, act: Act): Intervention => ({
  at: { timeUs: millis(ms), n: 0 },
  act,
});

/** Returns an act that submits `statements` together on one console session. */
export const sqlAct = (
  session: number,
  statements: readonly Statement[],
  endpoint: ActorId = 'W',
): Act => ({ op: 'sql', session, endpoint, statements, text: '' });

/** Returns interventions that heal every fault and stop the workload at `ms` milliseconds. */
export function healAllAt(ms: number, cluster: ClusterConfig): readonly Intervention[] {
  const targets = hostAndInstanceIds(cluster);
  const acts: Act[] = [
    { op: 'workload', workload: { ...cluster.workload, on: false } },
    { op: 'loss', ppm: 0 },
  ];
  for (const target of targets)
    acts.push(
      { op: 'restore', target },
      { op: 'slow', target, on: false },
      { op: 'isolate', target, on: false },
    );
  return acts.map((act) => actAt(ms, act));
}

/** A note and the time at which it was emitted. */
export type TimestampedNote<T extends NoteType = NoteType> = NoteOf<T> & { readonly atUs: Micros };

type SimEventListener = (event: AuroraEvent, testCluster: TestCluster) => void;

/** A simulated cluster that records every emitted note and lets tests observe each event. */
export class TestCluster {
  readonly kernel: Kernel<AuroraSystem>;
  readonly config: ClusterConfig;
  readonly #notes = new Map<NoteType, (AuroraNote & { atUs: Micros })[]>();
  readonly #listeners: SimEventListener[] = [];

  constructor(
    cluster: ClusterConfig,
    interventions: readonly Intervention[] = [],
    { seed = 1, driver = defaultDriver }: { seed?: number; driver?: ChartDriver } = {},
  ) {
    this.config = cluster;
    const inOrder = interventions.toSorted((a, b) => a.at.timeUs - b.at.timeUs);
    this.kernel = new Kernel(createAuroraModel(cluster), seed, inOrder, driver);
  }

  /** Calls `listener` after every subsequent event. */
  watch(listener: SimEventListener): this {
    this.#listeners.push(listener);
    return this;
  }

  /** Executes and returns the next event, or returns null if no event is scheduled. */
  step(): AuroraEvent | null {
    const event = this.kernel.step();
    if (event === null) return null;
    for (const note of event.notes) this.#recordNote(note, event.timeUs);
    for (const listener of this.#listeners) listener(event, this);
    return event;
  }

  /** Executes every event up to and including `ms` milliseconds from the start of the run. */
  runTo(ms: number): this {
    const until = millis(ms);
    for (let next = this.kernel.nextUs(); next !== null && next <= until;) {
      this.step();
      next = this.kernel.nextUs();
    }
    this.kernel.advanceClock(until);
    return this;
  }

  /** Executes `count` events, or fewer if the queue becomes empty. */
  runEvents(count: number): this {
    for (let i = 0; i < count && this.step() !== null; i++);
    return this;
  }

  /**
   * Runs until `predicate` is true. Returns false if that does not happen within `withinSeconds` of
   * simulated time.
   */
  runUntil(predicate: () => boolean, withinSeconds = 60): boolean {
    const end = this.kernel.position.timeUs + seconds(withinSeconds);
    for (;;) {
      if (predicate()) return true;
      const next = this.kernel.nextUs();
      if (next === null || next > end) return false;
      this.step();
    }
  }

  #recordNote(note: AuroraNote, atUs: Micros): void {
    let list = this.#notes.get(note.type);
    if (list === undefined) {
      list = [];
      this.#notes.set(note.type, list);
    }
    list.push({ ...note, atUs });
  }

  /** Returns all notes of one type emitted so far. */
  notesOf<T extends NoteType>(type: T): readonly TimestampedNote<T>[] {
    return (this.#notes.get(type) ?? []) as unknown as readonly TimestampedNote<T>[];
  }

  get writer(): Writer {
    return getCurrentWriter(this.kernel).context;
  }
  replica(id: ActorId): Replica {
    return getReplica(this.kernel, id).context;
  }
  segment(id: SegmentId): Segment {
    return getSegment(this.kernel, id).context;
  }
  /** Returns an actor's chart state as text, such as `up › normal · connected`. */
  stateOf(id: ActorId): string {
    return getStorageNode(this.kernel, id).chart;
  }
}
