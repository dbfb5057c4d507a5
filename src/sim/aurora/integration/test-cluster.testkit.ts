import type { Statement } from '../../database/statements/statement.ts';
import { DEFAULT_VOLUME } from '../../database/volume.ts';
import type { WorkloadConfig } from '../../database/workload.ts';
import { type ChartDriver, createCompiledDriver } from '../../engine/charts/driver.ts';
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

/** A small cluster that writes 400 transactions a second, changed as asked. */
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

/** What the instances of such a cluster are started with. */
export const testInstanceSettings = (overrides: ConfigOverrides = {}): InstanceSettings => ({
  ...testConfig(overrides),
  defaultDatabase: null,
  initialGroups: testConfig(overrides).groups,
  initialLsn: 1_000,
  instances: ['W', 'R1', 'R2'],
});

/** Nothing but the log: one record a transaction, one group, no replicas. */
export const rawLogConfig = (overrides: ConfigOverrides = {}): ClusterConfig =>
  testConfig({
    source: 'records',
    groups: 1,
    pagesPerGroup: 31,
    replicas: 0,
    connections: 1,
    ...overrides,
  });

/** A cluster that does nothing unless asked. */
export const idleConfig = (overrides: ConfigOverrides = {}): ClusterConfig =>
  testConfig({ ...overrides, workload: { ...overrides.workload, on: false } });

/** An intervention at a moment, before whatever else happens then. */
export const actAt = (ms: number, act: Act): Intervention => ({
  at: { timeUs: millis(ms), n: 0 },
  act,
});

/** Statements of one console session, handed to its client together. */
export const sqlAct = (
  session: number,
  statements: readonly Statement[],
  endpoint: ActorId = 'W',
): Act => ({ op: 'sql', session, endpoint, statements, text: '' });

/** Everything broken is whole again, and the load stops. */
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

/** A note with the moment it was told. */
export type TimestampedNote<T extends NoteType = NoteType> = NoteOf<T> & { readonly atUs: Micros };

type SimEventListener = (event: AuroraEvent, testCluster: TestCluster) => void;

/** A run of a cluster that remembers what was told, and may be watched. */
export class TestCluster {
  readonly kernel: Kernel<AuroraSystem>;
  readonly config: ClusterConfig;
  readonly #notes = new Map<NoteType, (AuroraNote & { atUs: Micros })[]>();
  readonly #listeners: SimEventListener[] = [];

  constructor(
    cluster: ClusterConfig,
    interventions: readonly Intervention[] = [],
    { seed = 1, driver = createCompiledDriver() }: { seed?: number; driver?: ChartDriver } = {},
  ) {
    this.config = cluster;
    const inOrder = interventions.toSorted((a, b) => a.at.timeUs - b.at.timeUs);
    this.kernel = new Kernel(createAuroraModel(cluster), seed, inOrder, driver);
  }

  /** Calls `listener` after every event from here on. */
  watch(listener: SimEventListener): this {
    this.#listeners.push(listener);
    return this;
  }

  /** Carries out the next event; null when nothing is under way. */
  step(): AuroraEvent | null {
    const event = this.kernel.step();
    if (event === null) return null;
    for (const note of event.notes) this.#recordNote(note, event.timeUs);
    for (const listener of this.#listeners) listener(event, this);
    return event;
  }

  /** Carries out every event up to a moment, in milliseconds from the beginning. */
  runTo(ms: number): this {
    const until = millis(ms);
    for (let next = this.kernel.nextUs(); next !== null && next <= until; ) {
      this.step();
      next = this.kernel.nextUs();
    }
    this.kernel.advanceClock(until);
    return this;
  }

  /** So many events, or until nothing is under way. */
  runEvents(count: number): this {
    for (let i = 0; i < count && this.step() !== null; i++);
    return this;
  }

  /** Runs until a condition holds; false when it has not within so many simulated seconds. */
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

  /** Everything told of one kind so far. */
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
  /** An actor's chart state, as `up › normal · connected`. */
  stateOf(id: ActorId): string {
    return getStorageNode(this.kernel, id).chart;
  }
}
