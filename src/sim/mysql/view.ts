import { forEachEntry, type SortedMap } from '../database/sorted-map.ts';
import { startMachine } from '../engine/charts/driver.ts';
import type { ActorId } from '../engine/effect.ts';
import type { Kernel } from '../engine/kernel/kernel.ts';
import { baselineActorSpec } from './baseline.ts';
import type { BaselineSystem } from './baseline-event.ts';
import type { BlockVolume } from './block-volume.ts';
import type { BaselineCounters, MysqlInstance } from './server/mysql.ts';
import { INSTANCE_IDS, MIRROR_IDS, VOLUME_IDS, ZONES, type Zone } from './topology.ts';

export type BaselineKernel = Kernel<BaselineSystem>;

/** A plain-data snapshot of the mirrored MySQL baseline, for display. */
export interface BaselineView {
  readonly instances: readonly BaselineInstanceView[];
  readonly volumes: readonly VolumeView[];
  /**
   * True if writes cannot complete, because a required instance or volume is down or the active
   * instance is not open.
   */
  readonly isStopped: boolean;
  /** The counters of the active instance with the highest term. */
  readonly counters: BaselineCounters;
}

interface BaselineInstanceView {
  readonly id: ActorId;
  readonly zone: Zone;
  readonly role: 'active' | 'standby';
  readonly state: string;
  readonly dirtyPages: number;
  /** The number of commits waiting for a log write, including those in the group being written. */
  readonly waitingCommits: number;
  readonly recovery: { readonly applied: number; readonly records: number } | null;
}

interface VolumeView {
  readonly id: ActorId;
  readonly zone: Zone;
  readonly kind: 'volume' | 'mirror';
  readonly state: 'up' | 'slow' | 'down';
  /** The number of queued I/O requests. */
  readonly queueLength: number;
  readonly lastLsn: number;
}

/** Builds the view of the kernel's current state, without side effects. */
export function buildBaselineView(world: BaselineKernel): BaselineView {
  const instanceStates = ZONES.map((zone) =>
    getActorState<MysqlInstance>(world, INSTANCE_IDS[zone]),
  );
  const active = instanceStates
    .map(({ context }) => context)
    .filter(({ role }) => role === 'active');
  const [newest] = active.toSorted((a, b) => b.term - a.term);
  const volumes = ZONES.flatMap((zone) => [
    volumeView(world, zone, 'volume'),
    volumeView(world, zone, 'mirror'),
  ]);
  const writer = newest ?? (instanceStates[0] as ActorState<MysqlInstance>).context;
  const instances = ZONES.map((zone, i) =>
    instanceView(zone, instanceStates[i] as ActorState<MysqlInstance>),
  );
  const writerView = instances.find(({ id }) => id === writer.setup.id);
  // A write needs the active instance and both of its volumes. While the standby is in sync, a
  // write also needs the standby and both of its volumes.
  const isChainBroken = [...instances, ...volumes].some(
    ({ state, zone }) =>
      state === 'down' && (writer.standby === 'in sync' || zone === writerView?.zone),
  );
  return {
    instances,
    isStopped: isChainBroken || writerView?.state !== 'open',
    volumes,
    counters: writer.counters,
  };
}

interface ActorState<C> {
  readonly context: C;
  readonly state: string;
}

/**
 * Returns an actor's context and innermost state name. For an actor that has not started yet,
 * returns the initial ones.
 */
function getActorState<C>(world: BaselineKernel, id: ActorId): ActorState<C> {
  const actor = world.actor(id);
  if (actor !== undefined)
    return { context: actor.context as C, state: leafStateName(actor.snapshot.value) };
  const { machine, input } = baselineActorSpec(world.network.setup, id);
  const { context, snapshot } = startMachine(machine, input);
  return { context: context as C, state: leafStateName(snapshot.value) };
}

function leafStateName(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return leafStateName(Object.values(value)[0]);
}

function mapSize<V>(map: SortedMap<number, V>): number {
  let size = 0;
  forEachEntry(map, () => {
    size++;
  });
  return size;
}

function instanceView(
  zone: Zone,
  { context, state }: ActorState<MysqlInstance>,
): BaselineInstanceView {
  const { setup, group, recovery } = context;
  return {
    id: setup.id,
    zone,
    role: context.role,
    state,
    dirtyPages: mapSize(context.dirty),
    waitingCommits: context.commits.length + (group?.commits.length ?? 0),
    recovery: recovery && { applied: recovery.appliedCount, records: recovery.records.length },
  };
}

function volumeView(world: BaselineKernel, zone: Zone, kind: VolumeView['kind']): VolumeView {
  const id = kind === 'volume' ? VOLUME_IDS[zone] : MIRROR_IDS[zone];
  const { context, state } = getActorState<BlockVolume>(world, id);
  const { queue, store } = context;
  return {
    id,
    zone,
    kind,
    state: state === 'slow' || state === 'down' ? state : 'up',
    queueLength: queue.length,
    lastLsn: store.log.last?.lsn ?? store.checkpoint,
  };
}
