import type { StateValue } from 'xstate';
import { memoize } from '../../../base/memoize.ts';
import { startMachine } from '../../engine/charts/driver.ts';
import { Vector } from '../../engine/containers/vector.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import { actorSpecFor } from '../aurora.ts';
import type { AuroraSystem } from '../aurora-event.ts';
import type { ObjectStore } from '../backup/object-store.ts';
import type { RestoredVolume } from '../backup/restored-volume.ts';
import type { Client } from '../client/client-connection.ts';
import type { LoadGenerator } from '../client/load-generator.ts';
import { type Cluster, isSegment } from '../cluster/cluster.ts';
import type { ControlPlaneState } from '../control/control-state.ts';
import type { Instance } from '../instance/instance.ts';
import { newRecoveringWriter } from '../instance/recovery-claim.ts';
import type { Replica } from '../replica/replica.ts';
import type { Segment } from '../storage/segment.ts';
import type { StorageNode } from '../storage/storage-node.ts';
import { newGroupPoints } from '../volume/points.ts';
import {
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  LOAD_GENERATOR_ID,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  type SegmentId,
  SLOTS,
  segmentId,
} from '../volume/topology.ts';
import type { Writer } from '../writer/writer.ts';

export type World = Kernel<AuroraSystem>;

/**
 * An actor's context and its current chart state. `chart` is the full state path, formatted for
 * display.
 */
export interface ActorState<C> {
  readonly context: C;
  readonly chart: string;
  /** The name of the top-level chart state. */
  readonly state: string;
}

const initialStatesOf = memoize((_: Cluster) => new Map<ActorId, ActorState<unknown>>());

/**
 * Returns an actor's state. Actors are created lazily, so this returns the initial state of an
 * actor that does not exist yet.
 */
export function getActorState<C = unknown>(world: World, id: ActorId): ActorState<C> {
  const actor = world.actor(id);
  const state = actor
    ? toActorState(actor.snapshot.value, actor.context)
    : getInitialState(world.network.cluster, id);
  return state as ActorState<C>;
}

function getInitialState(cluster: Cluster, id: ActorId): ActorState<unknown> {
  const byActor = initialStatesOf(cluster);
  let initial = byActor.get(id);
  if (initial === undefined) {
    const { machine, input } = actorSpecFor(cluster, id);
    const { snapshot, context } = startMachine(machine, input);
    initial = toActorState(snapshot.value, context);
    byActor.set(id, initial);
  }
  return initial;
}

const describeNestedState = memoize((value: Exclude<StateValue, string>) => ({
  chart: chartPath(value),
  state: Object.keys(value)[0] ?? '',
}));

function toActorState(value: StateValue, context: unknown): ActorState<unknown> {
  if (typeof value === 'string') return { context, chart: value, state: value };
  const { chart, state } = describeNestedState(value);
  return { context, chart, state };
}

/**
 * Formats a state value, such as `up › normal · connected`. `›` precedes nested states, and `·`
 * separates parallel states.
 */
function chartPath(value: StateValue): string {
  if (typeof value === 'string') return value;
  const parts = Object.entries(value).map(([name, inner]) =>
    inner === undefined ? name : `${name} › ${leafStatesText(inner)}`,
  );
  return parts.join(' · ');
}

function leafStatesText(value: StateValue): string {
  if (typeof value === 'string') return value;
  return Object.values(value)
    .map((inner) => (inner === undefined ? '' : leafStatesText(inner)))
    .join(' · ');
}

/** Returns the IDs of all instances, starting with the initial writer. */
export function instanceIds(world: World): readonly ActorId[] {
  const control = world.actor(CONTROL_PLANE_ID)?.context as ControlPlaneState | undefined;
  return control?.instances ?? [INITIAL_WRITER_ID, ...world.network.cluster.replicas];
}

/** Returns an instance in its current role, writer or replica. */
export const getInstance = getActorState<Instance>;

/**
 * Returns the writer with the highest volume epoch, in whatever state it is. Use `getInstance` for
 * a zombie (an older writer that is still running).
 */
export function getCurrentWriter(world: World): ActorState<Writer> {
  let newest: ActorState<Writer> | null = null;
  for (const id of instanceIds(world)) {
    const found = getInstance(world, id);
    if (!isWriter(found)) continue;
    if (newest === null || found.context.epoch > newest.context.epoch) newest = found;
  }
  return newest ?? placeholderWriter(world);
}

/** Each group ends at its own last record, which is usually below the VDL, as `informed` knows it. */
const writerIfPromoted = memoize((replica: Replica) =>
  memoize((informed: Replica): Writer => {
    const writer = newRecoveringWriter(replica, replica.cache);
    const groups = [...writer.groups].map((group) => {
      const tail = informed.groups.at(group.id)?.tail ?? replica.vdl;
      return { ...group, points: newGroupPoints(tail, group.members.length) };
    });
    return { ...writer, groups: Vector.of(groups) };
  }),
);

const newestOf = (replicas: readonly ActorState<Replica>[]): ActorState<Replica> =>
  replicas.reduce((a, b) => (b.context.vdl > a.context.vdl ? b : a));

/**
 * Returns a placeholder for periods in which there is no writer. It is the state that the most
 * up-to-date replica would start with if it were promoted.
 */
function placeholderWriter(world: World): ActorState<Writer> {
  const replicas = instanceIds(world).map((id) => getReplica(world, id));
  const { context, chart, state } = newestOf(replicas);
  // A former writer learns the groups' tails only when it attaches to the next one.
  const following = replicas.filter((each) => each.state === 'following');
  const target = replicas.find((each) => each.context.promotion);
  const informed = (following.length > 0 ? newestOf(following) : target)?.context ?? context;
  return { context: writerIfPromoted(context)(informed), chart, state };
}

const isWriter = (found: ActorState<Instance>): found is ActorState<Writer> =>
  found.context.role === 'writer';

/** Returns an instance as a replica, without checking its role. */
export const getReplica = getActorState<Replica>;
export const getControlPlane = (world: World) =>
  getActorState<ControlPlaneState>(world, CONTROL_PLANE_ID);
export const getObjectStore = (world: World) => getActorState<ObjectStore>(world, OBJECT_STORE_ID);
export const getRestoredVolume = (world: World) =>
  getActorState<RestoredVolume>(world, RESTORED_INSTANCE_ID);
export const getStorageNode = getActorState<StorageNode>;
export const getSegment = (world: World, id: SegmentId) => getActorState<Segment>(world, id);

/** A segment without its identity. Its `pages` are good only for finding those that have changed. */
export type SegmentTraits = Omit<Segment, 'id' | 'group' | 'host' | 'membership' | 'peers'>;

/**
 * Like `getSegment`, for code that reads the whole volume. Most segments of a large one have not
 * received a message, so the first group's initial segments stand in for them.
 */
export function getSegmentTraits(world: World, id: SegmentId): ActorState<SegmentTraits> {
  if (world.actor(id) !== undefined || id.includes('@')) return getSegment(world, id);
  const standIn = FIRST_GROUP_IDS[id.charAt(id.length - 1)] ?? id;
  return getInitialState(world.network.cluster, standIn) as ActorState<Segment>;
}

const FIRST_GROUP_IDS = Object.fromEntries(SLOTS.map((slot) => [slot, segmentId(0, slot)]));

export const getLoadGenerator = (world: World): LoadGenerator =>
  getActorState<LoadGenerator>(world, LOAD_GENERATOR_ID).context;
export const getClient = getActorState<Client>;

/**
 * Returns the IDs of all clients created so far, with application clients before console clients.
 */
export const clientIds = (world: World, actorIds = world.actorIds()): readonly ActorId[] =>
  actorIds.filter((id) => !isSegment(id) && /^(app|you)\d/.test(id)).toSorted();
