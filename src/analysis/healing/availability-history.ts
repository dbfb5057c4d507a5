import { deepEqual } from '../../base/json-values.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { AuroraNote, NoteType } from '../../sim/aurora/notes/notes.ts';
import {
  buildHealthView,
  groupHealthView,
  type HealthView,
} from '../../sim/aurora/view/health/health-view.ts';
import { getCurrentWriter, type World } from '../../sim/aurora/view/view-actors.ts';
import { withCurrentMembers } from '../../sim/aurora/view/view-groups.ts';
import { activeWriterId } from '../../sim/aurora/view/view-health.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../sim/engine/time.ts';
import {
  classifyAvailability,
  type VolumeAvailability,
} from '../../status/cluster/availability.ts';

/** The volume's availability from `fromUs` until the next change. */
export interface AvailabilityChange extends VolumeAvailability {
  readonly fromUs: Micros;
}

/** A volume can have thousands of groups, so only an act or one of these notes rebuilds the whole view. */
const CLUSTER_NOTES: ReadonlySet<NoteType> = new Set([
  ...(['node', 'zone', 'partition', 'simulated-fault', 'geometry-learnt'] as const),
  ...(['instance', 'epoch-raised', 'recovery', 'volume-opened', 'fenced'] as const),
]);

/** Returns the group whose segments or quorum a note changes. */
function changedGroupOf(note: AuroraNote, world: World): GroupId | null {
  switch (note.type) {
    case 'segment-state':
      return parseSegmentId(note.segment).group;
    case 'membership-adopted':
      return isCurrentWriter(world, note.actor) ? note.group : null;
    case 'membership':
    case 'membership-recorded':
    case 'write-quorum-lost':
    case 'write-quorum-regained':
      return note.group;
    default:
      return null;
  }
}

const isCurrentWriter = (world: World, actor: string): boolean =>
  !isSegment(actor) && getCurrentWriter(world).context.id === actor;

export function availabilityOf(world: World, view = buildHealthView(world)): VolumeAvailability {
  const { stuckGroups } = getCurrentWriter(world).context;
  const lacksAcks = stuckGroups.some(({ writeLossReported }) => writeLossReported);
  return classifyAvailability(view, lacksAcks);
}

/** Rebuilds some groups of an earlier view. */
function withCurrentGroups(world: World, view: HealthView, ids: ReadonlySet<GroupId>): HealthView {
  const { groups } = getCurrentWriter(world).context;
  const writerId = activeWriterId(view.instances);
  const current = view.groups.map((old) => {
    const group = ids.has(old.id) && groups.at(old.id);
    return group ? groupHealthView(world, withCurrentMembers(world)(group), writerId) : old;
  });
  return { ...view, groups: current };
}

/** Reads the volume's availability, and rebuilds only the groups that events have changed. */
export class AvailabilitySampler {
  /** The view of the last sample, or null if all of it is stale. */
  #view: HealthView | null = null;
  readonly #staleGroups = new Set<GroupId>();

  get isStale(): boolean {
    return this.#view === null || this.#staleGroups.size > 0;
  }

  /**
   * Takes every event since the last sample, with the world just after it. Returns false if the event
   * cannot have changed the volume's availability.
   */
  observe({ envelope, notes }: AuroraEvent, world: World): boolean {
    if (envelope.type === 'INTERVENTION') this.#view = null;
    if (envelope.type === 'MEMBERSHIP' && isCurrentWriter(world, envelope.to))
      this.#staleGroups.add(envelope.message.membership.group);
    let mayAffect = envelope.type === 'INTERVENTION' || envelope.type === 'MEMBERSHIP';
    for (const note of notes) {
      const affectsAll = CLUSTER_NOTES.has(note.type);
      const group = changedGroupOf(note, world);
      if (affectsAll) this.#view = null;
      if (group !== null) this.#staleGroups.add(group);
      mayAffect ||= affectsAll || group !== null;
    }
    return mayAffect;
  }

  sample(world: World): VolumeAvailability {
    this.#view = this.#view
      ? withCurrentGroups(world, this.#view, this.#staleGroups)
      : buildHealthView(world);
    this.#staleGroups.clear();
    return availabilityOf(world, this.#view);
  }
}

/** Records the volume's availability while a run is simulated, for the Lab. */
export class AvailabilityHistory {
  readonly #world: World;
  #changes: readonly AvailabilityChange[] = [];
  readonly #sampler = new AvailabilitySampler();

  constructor(world: World) {
    this.#world = world;
    this.#sample();
  }

  /** Oldest first. The first is at time zero. */
  get changes(): readonly AvailabilityChange[] {
    return this.#changes;
  }

  /** Takes the event that the world has just run. */
  observe(event: AuroraEvent): void {
    this.#sampler.observe(event, this.#world);
    // A zone fails in many events of one microsecond, and only their result matters.
    if (this.#sampler.isStale && this.#world.nextUs() !== event.timeUs) this.#sample();
  }

  #sample(): void {
    const world = this.#world;
    const [last, availability] = [this.#changes.at(-1), this.#sampler.sample(world)];
    if (!deepEqual(last, { ...last, ...availability }))
      this.#changes = [...this.#changes, { ...availability, fromUs: world.position.timeUs }];
  }
}
