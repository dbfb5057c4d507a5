/** Records each machine's role and status, with the labels that the picture uses. */
import { group } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteType } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import {
  getInstance,
  getSegmentTraits,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { instanceView } from '../../../sim/aurora/view/view-instances.ts';
import { hostView } from '../../../sim/aurora/view/view-storage.ts';
import { type Az, isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Position } from '../../../sim/engine/time.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import { isNodeEmpty } from '../../../status/components/empty-nodes.ts';
import { isReplicaCutOff, nodeStatus } from '../../../status/components/nodes.ts';
import { countUntil, type Series, withSample } from '../clients/series.ts';
import { hostOf } from '../cluster/milestones.ts';
import { isRunningReplica, type MachineHistory, type MachineState } from './machine.ts';

interface Reading extends MachineState {
  readonly id: string;
  readonly az: Az;
}

const COPYING: ComponentStatus = { name: 'copying', icon: 'copy', tone: 'warn', label: 'copying' };
const REMOVED: ComponentStatus = { name: 'removed', icon: 'ban', tone: 'fail', label: 'removed' };
/** A cut link belongs to its sender's status, but it is the replica that gets no redo. */
const CUT_OFF: ComponentStatus = {
  name: 'isolated',
  icon: 'unlink',
  tone: 'fail',
  label: 'partitioned from writer',
};

const STARTING = ['starting', 'restarting', 'attaching'];

/** These can change the status of any machine. */
const CLUSTER_NOTES: ReadonlySet<NoteType> = new Set([
  ...(['node', 'zone', 'partition', 'simulated-fault', 'patch'] as const),
  ...(['instance', 'failover', 'epoch-raised', 'volume-opened', 'fenced'] as const),
]);

const isMembershipChange = (note: AuroraNote): boolean =>
  note.type === 'membership' ||
  note.type === 'membership-recorded' ||
  (note.type === 'membership-adopted' && isInstanceId(note.actor));

function readInstance(world: World, id: string): Reading {
  const view = instanceView(world, id);
  const role = view.role === 'zombie' ? 'old writer' : view.role;
  const status = instanceIds(world).includes(id) ? nodeStatus(view) : REMOVED;
  const reading = { id, az: view.az, role, status } as const;
  if (world.network.blocked.length === 0 || !isRunningReplica(reading) || status.tone === 'fail')
    return reading;
  const instances = instanceIds(world).map((each) => instanceView(world, each));
  return view.state !== 'recovering' && isReplicaCutOff({ instances }, view)
    ? { ...reading, status: CUT_OFF }
    : reading;
}

function readStorageNode(world: World, id: string, wasDestroyed: boolean): Reading {
  const view = hostView(world, id);
  const states = view.segments.map((segment) => getSegmentTraits(world, segment).state);
  // The whole cluster's view is costly, and few nodes can be empty.
  const mayBeEmpty = wasDestroyed && view.state === 'up' && states.length === 0;
  const isEmpty = mayBeEmpty && isNodeEmpty(buildClusterView(world), view);
  const status = nodeStatus(view, states.includes('catchingUp'), isEmpty);
  const isCopying =
    states.includes('hydrating') && ['healthy', 'catching up'].includes(status.name);
  return { id, az: view.az, role: 'storage', status: isCopying ? COPYING : status };
}

export class MachineRecorder {
  #changes: Series<Reading> = AppendLog.empty();
  #latest = new Map<string, Reading>();
  #destroyed = new Set<string>();
  #stale = new Set<string>();
  #isAllStale = true;
  #dropCount = 0;

  /** Takes the world before its first event. */
  constructor(world?: World) {
    if (world) this.#readStale(world.position, world);
  }

  copy(): MachineRecorder {
    const copy = new MachineRecorder();
    copy.#changes = this.#changes;
    copy.#latest = new Map(this.#latest);
    copy.#destroyed = new Set(this.#destroyed);
    copy.#stale = new Set(this.#stale);
    copy.#isAllStale = this.#isAllStale;
    copy.#dropCount = this.#dropCount;
    return copy;
  }

  read(event: AuroraEvent, world: World): void {
    const { envelope, notes } = event;
    if (envelope.type === 'INTERVENTION') this.#isAllStale = true;
    for (const note of notes) this.#readNote(note, world);
    if (this.#mayHaveChanged(envelope.to, world)) this.#stale.add(envelope.to);
    this.sampleIfDue(event, world);
  }

  sampleIfDue(event: AuroraEvent, world: World): void {
    // A node drops its one message without a note of its status.
    const dropCount = world.network.dropNext.length;
    if (dropCount !== this.#dropCount) this.#isAllStale = true;
    this.#dropCount = dropCount;
    // A zone fails in many events of one microsecond, and only their result matters.
    if ((this.#isAllStale || this.#stale.size > 0) && !world.hasMessageDue())
      this.#readStale(event, world);
  }

  upTo(until: Position): readonly MachineHistory[] {
    const changes = this.#changes.slice(0, countUntil(this.#changes, until));
    return Array.from(group(changes, ({ value }) => value.id).values(), (own) => ({
      id: own[0]?.value.id ?? '',
      az: own[0]?.value.az ?? 'A',
      spans: own
        .map(({ timeUs, value: { role, status } }, k) => {
          const next = own[k + 1];
          return { role, status, fromUs: timeUs, toUs: (next ?? until).timeUs, isOpen: !next };
        })
        .filter(({ fromUs, toUs, isOpen }) => isOpen || fromUs < toUs),
    }));
  }

  /** An instance ends a restart, attaches, or takes up its promotion without a note of its status. */
  #mayHaveChanged(id: string, world: World): boolean {
    const latest = this.#latest.get(id);
    if (!latest || latest.role === 'storage') return false;
    if (STARTING.includes(latest.status.name)) return true;
    return latest.role === 'replica' && getInstance(world, id).context.role !== 'replica';
  }

  #readNote(note: AuroraNote, world: World): void {
    if (CLUSTER_NOTES.has(note.type)) this.#isAllStale = true;
    else if (note.type === 'segment-state') this.#stale.add(hostOf(world, note.segment));
    // An empty node becomes a spare once no group lists it.
    else if (isMembershipChange(note))
      for (const id of this.#destroyed)
        if (this.#latest.get(id)?.status.name === 'empty') this.#stale.add(id);
  }

  #readStale(at: Position, world: World): void {
    const ids = this.#isAllStale
      ? new Set([...instanceIds(world), ...world.network.cluster.hosts, ...this.#latest.keys()])
      : this.#stale;
    for (const id of ids) {
      const found = isInstanceId(id)
        ? readInstance(world, id)
        : readStorageNode(world, id, this.#destroyed.has(id));
      // A replica attaches again after each lost stream message. Its lag shows what that costs.
      const isRoutine =
        found.status.name === 'attaching' && this.#latest.get(id)?.status.name === 'healthy';
      if (!isRoutine) this.#record(at, found);
    }
    this.#stale.clear();
    this.#isAllStale = false;
  }

  #record(at: Position, reading: Reading): void {
    const { id, role, status } = reading;
    const before = this.#latest.get(id);
    if (before?.role === role && before.status.label === status.label) return;
    this.#latest.set(id, reading);
    this.#changes = withSample(this.#changes, at, reading);
    if (status.name === 'lost') this.#destroyed.add(id);
  }
}
