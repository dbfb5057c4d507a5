import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { initialMembership } from '../../../sim/aurora/volume/membership.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import {
  type Az,
  azOfSlot,
  type HostId,
  hostOfSegment,
  type SegmentId,
  type Slot,
} from '../../../sim/aurora/volume/topology.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { isUp } from '../../../status/components/nodes.ts';

/**
 * The number of healthy segments in the group that has the fewest, valid from `at` until the next
 * sample.
 */
export interface SegmentHealthSample {
  readonly at: Position;
  readonly group: GroupId;
  readonly healthy: number;
  /** The number of slots that count toward the quorum. */
  readonly copies: number;
}

interface SlotState {
  readonly slot: Slot;
  member: SegmentId;
  replacement: SegmentId | null;
  /** True once the replacement is fully hydrated, so that it counts for the slot as well. */
  isHydrated: boolean;
}

type ClusterTopology = Pick<ClusterConfig, 'hostsPerZone' | 'groups' | 'quorumModel' | 'mutations'>;

/**
 * The number of samples to retain. Samples are recorded only on changes, so a small limit suffices.
 */
const MAX_SAMPLES = 1_000;

/**
 * Tracks the number of healthy segments in the worst group over time, based on node failures and
 * membership changes.
 */
export class SegmentHealthHistory {
  readonly #topology: ClusterTopology;
  readonly #groups = new Map<GroupId, SlotState[]>();
  readonly #down = new Set<HostId>();
  readonly #isolated = new Set<HostId>();
  /** Segments that were destroyed along with their disk. */
  readonly #lost = new Set<SegmentId>();
  #failing: ReadonlySet<string> = new Set();
  readonly #excludedZones = new Set<Az>();
  #samples: SegmentHealthSample[] = [];

  constructor(topology: ClusterTopology) {
    this.#topology = topology;
    for (let group = 0; group < topology.groups; group++) this.#addGroup(group);
  }

  /** One sample for each change, oldest first. */
  get samples(): readonly SegmentHealthSample[] {
    return this.#samples;
  }

  read(note: AuroraNote, at: Position): void {
    if (this.#applyNote(note)) this.#recordSample(at);
  }

  /**
   * Corrects a history that started mid-run. If the latest sample disagrees with `view`, adopts the
   * view's state and discards the earlier samples.
   */
  syncWithView({ groups, hosts }: ClusterView, at: Position): void {
    const worst = groups.toSorted((a, b) => a.healthy - b.healthy)[0];
    const last = this.#samples.at(-1);
    if (!worst || (last?.healthy === worst.healthy && last.copies === worst.copies)) return;
    for (const group of groups) this.#groups.set(group.id, slotStatesOf(group));
    for (const host of hosts) {
      setMembership(this.#down, host.id, !isUp(host));
      setMembership(this.#isolated, host.id, host.isolated);
    }
    this.#samples = [{ at, group: worst.id, healthy: worst.healthy, copies: worst.copies }];
  }

  #addGroup(group: GroupId): void {
    const { places } = initialMembership(this.#topology, group);
    const slotState = places.map(({ slot, member }) => ({ slot, member, replacement: null }));
    this.#groups.set(
      group,
      slotState.map((each) => ({ ...each, isHydrated: false })),
    );
  }

  /** Applies a note to the tracked state. Returns true if segment health may have changed. */
  #applyNote(note: AuroraNote): boolean {
    switch (note.type) {
      case 'node':
        return this.#onNode(note);
      case 'simulated-fault':
        this.#failing = new Set(note.failing);
        return true;
      case 'membership':
        return this.#onMembership(note);
      case 'hydrated':
        return this.#onHydrated(note);
      case 'geometry':
        setMembership(this.#excludedZones, note.az, note.state === 'given up');
        return true;
      case 'group-founded':
        this.#addGroup(note.group);
        return true;
      default:
        return this.#samples.length === 0;
    }
  }

  #onNode(note: NoteOf<'node'>): boolean {
    const { host, state } = note;
    if (state === 'isolated' || state === 'connected')
      setMembership(this.#isolated, host, state === 'isolated');
    else if (state === 'slow' || state === 'normal speed') return false;
    else setMembership(this.#down, host, !isUp(note));
    if (state === 'lost') for (const id of this.#segmentsOnHost(host)) this.#lost.add(id);
    return true;
  }

  #onMembership({ group, step, subject, instead }: NoteOf<'membership'>): boolean {
    const slotState = this.#groups.get(group)?.find(({ member }) => member === instead);
    const reverted = this.#groups.get(group)?.find(({ member }) => member === subject);
    if (step === 'added' && slotState)
      Object.assign(slotState, { replacement: subject, isHydrated: false });
    if (step === 'forward' && slotState)
      Object.assign(slotState, { member: subject, replacement: null });
    if (step === 'back' && reverted)
      Object.assign(reverted, { replacement: null, isHydrated: false });
    return true;
  }

  #onHydrated({ group, segment }: NoteOf<'hydrated'>): boolean {
    this.#lost.delete(segment);
    for (const slotState of this.#groups.get(group) ?? [])
      if (slotState.replacement === segment) slotState.isHydrated = true;
    return true;
  }

  #segmentsOnHost(host: HostId): readonly SegmentId[] {
    return [...this.#groups.values()].flatMap((places) =>
      places.flatMap(({ member, replacement }) =>
        [member, ...(replacement === null ? [] : [replacement])].filter(
          (id) => hostOfSegment(this.#topology.hostsPerZone, id) === host,
        ),
      ),
    );
  }

  #isHealthy(id: SegmentId): boolean {
    const host = hostOfSegment(this.#topology.hostsPerZone, id);
    if (this.#failing.has(id)) return false;
    return !this.#down.has(host) && !this.#isolated.has(host) && !this.#lost.has(id);
  }

  #recordSample(at: Position): void {
    const [worst] = [...this.#groups]
      .map(([group, places]) => this.#countHealthy(group, places))
      .toSorted((a, b) => a.healthy - b.healthy);
    const last = this.#samples.at(-1);
    if (!worst || (last?.healthy === worst.healthy && last.copies === worst.copies)) return;
    this.#samples.push({ at, ...worst });
    if (this.#samples.length > 2 * MAX_SAMPLES) this.#samples = this.#samples.slice(-MAX_SAMPLES);
  }

  #countHealthy(group: GroupId, places: readonly SlotState[]): Omit<SegmentHealthSample, 'at'> {
    const included = places.filter(({ slot }) => !this.#excludedZones.has(azOfSlot(slot)));
    const healthy = included.filter(
      ({ member, replacement, isHydrated }) =>
        this.#isHealthy(member) ||
        (isHydrated && replacement !== null && this.#isHealthy(replacement)),
    );
    return { group, healthy: healthy.length, copies: included.length };
  }
}

const slotStatesOf = ({ places }: GroupView): SlotState[] =>
  places.map(({ slot, segment, replacement }) => ({
    slot,
    member: segment,
    replacement: replacement?.segment ?? null,
    isHydrated: replacement?.hydrated ?? false,
  }));

function setMembership<T>(set: Set<T>, member: T, on: boolean): void {
  if (on) set.add(member);
  else set.delete(member);
}
