import { deepEqual } from '../../../scenario/json-values.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteType } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView, type World } from '../../../sim/aurora/view/cluster-view.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { classifyAvailability, type VolumeAvailability } from '../../../status/cluster/classify.ts';

/** The volume's availability from `fromUs` until the next change. */
export interface AvailabilityChange extends VolumeAvailability {
  readonly fromUs: Micros;
  /** The number of the last event at `fromUs`. */
  readonly count: number;
}

/**
 * Building a view after every event would be too slow. Availability changes only with one of these
 * notes, an act, or a new membership.
 */
const AVAILABILITY_NOTES: ReadonlySet<NoteType> = new Set([
  ...(['node', 'zone', 'segment-state', 'partition', 'simulated-fault'] as const),
  ...(['instance', 'epoch-raised', 'recovery', 'volume-opened', 'fenced'] as const),
  ...(['membership-adopted', 'geometry-learnt'] as const),
  ...(['write-quorum-lost', 'write-quorum-regained'] as const),
]);

export function availabilityOf(world: World): VolumeAvailability {
  const { stuckGroups } = getCurrentWriter(world).context;
  const lacksAcks = stuckGroups.some(({ writeLossReported }) => writeLossReported);
  return classifyAvailability(buildClusterView(world), lacksAcks);
}

/** Records the volume's availability while a run is simulated, for the timeline and the Metrics view. */
export class AvailabilityHistory {
  readonly #world: World;
  #changes: readonly AvailabilityChange[] = [];
  #observedCount = 0;
  #isStale = false;

  constructor(world: World) {
    this.#world = world;
    this.#sample();
  }

  /** Returns the changes up to event number `count`, oldest first. The first is at time zero. */
  upTo(count: number): readonly AvailabilityChange[] {
    const changes = this.#changes;
    return (changes.at(-1)?.count ?? 0) <= count
      ? changes
      : changes.filter((each) => each.count <= count);
  }

  /** Takes the event that the world has just run. A repeated event number means that the run has forked. */
  observe({ count, timeUs, envelope, notes }: AuroraEvent): void {
    const hasForked = count <= this.#observedCount;
    if (hasForked) this.#changes = this.upTo(count - 1);
    this.#observedCount = count;
    this.#isStale ||=
      hasForked ||
      envelope.type === 'INTERVENTION' ||
      envelope.type === 'MEMBERSHIP' ||
      notes.some(({ type }) => AVAILABILITY_NOTES.has(type));
    // A zone fails in many events of one microsecond, and only their result matters.
    if (this.#isStale && this.#world.nextUs() !== timeUs) this.#sample();
  }

  #sample(): void {
    const { count, position } = this.#world;
    const [last, availability] = [this.#changes.at(-1), availabilityOf(this.#world)];
    this.#isStale = false;
    if (!deepEqual(last, { ...last, ...availability }))
      this.#changes = [...this.#changes, { ...availability, fromUs: position.timeUs, count }];
  }
}
