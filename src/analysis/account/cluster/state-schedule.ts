/** Decides after which events the cluster is diagnosed. A diagnosis visits every protection group. */
import { min } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { Membership } from '../../../sim/aurora/volume/membership.ts';
import { millis } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { OVERDUE_US } from '../../../status/cluster/wait-conditions.ts';
import { blocksAllWrites, type ClusterState, isBlocked, isTransient } from './cluster-state.ts';

/** A larger volume waits for a number of events, so that its repair is read only now and then. */
const MAX_GROUPS_READ_AT_ONCE = 16;
const EVENTS_PER_GROUP_READ = 20;
const POLL_US = millis(125);
/** A gap is a condition only once a commit has waited for it, and gossip soon fills it. */
const GAP_POLL_US = millis(10);

/** True if the diagnosis can change through the clients' requests, or through time alone. */
const isUnsettled = (state: ClusterState): boolean =>
  !blocksAllWrites(state) && (isBlocked(state) || state.conditions.some(isTransient));

export class StateSchedule {
  /** The number of the event from which the state must be read again. */
  #dueCount = Infinity;
  /** When a write that has not committed is overdue. */
  #overdueUs = Infinity;
  #pollUs = Infinity;
  /** True if a quorum needs a node with a gap, which the next write will wait for. */
  #hasGap = false;
  /** The groups whose repairs have ended since the state was read. */
  #repaired: readonly number[] = [];

  copy(): StateSchedule {
    const copy = new StateSchedule();
    copy.#dueCount = this.#dueCount;
    copy.#overdueUs = this.#overdueUs;
    copy.#pollUs = this.#pollUs;
    copy.#hasGap = this.#hasGap;
    copy.#repaired = this.#repaired;
    return copy;
  }

  /** True if an entry will look up the state of this very moment, even if nothing has changed. */
  get isRequired(): boolean {
    return this.#dueCount === 0;
  }

  readNow(): void {
    this.#dueCount = 0;
  }

  readSoon({ count }: AuroraEvent, { groups }: ClusterState): void {
    const extraGroups = Math.max(0, groups.length - MAX_GROUPS_READ_AT_ONCE);
    this.#dueCount = Math.min(this.#dueCount, count + extraGroups * EVENTS_PER_GROUP_READ);
  }

  /** Takes an event that may have changed the latest state. */
  observe(event: AuroraEvent, state: ClusterState): void {
    const { envelope, notes, count } = event;
    for (const note of notes) this.#watch(note, event, state);
    if (envelope.type !== 'MEMBERSHIP' || envelope.to !== state.writer) return;
    if (this.#healsWorstGroups(envelope.message.membership, state))
      this.#dueCount = Math.min(this.#dueCount, count);
    this.readSoon(event, state);
  }

  /** Takes every event, and returns true if a new state is due. */
  advance(event: AuroraEvent, state: ClusterState): boolean {
    if (event.timeUs >= Math.min(this.#overdueUs, this.#pollUs)) this.readSoon(event, state);
    return event.count >= this.#dueCount;
  }

  markRead(state: ClusterState): void {
    const { timeUs } = state.at;
    this.#dueCount = Infinity;
    this.#repaired = [];
    this.#pollUs = isUnsettled(state) ? timeUs + POLL_US : Infinity;
    this.#hasGap =
      !findCondition(state, 'message-loss') &&
      state.groups.some(({ lagging }) => lagging.length > 0);
    if (timeUs >= this.#overdueUs) this.#overdueUs = Infinity;
    if (this.#hasGap && state.writes !== 'wait' && this.#overdueUs < Infinity)
      this.#pollUs = timeUs + GAP_POLL_US;
  }

  /** True once every group with the fewest copies is repaired. That count must not wait to be read. */
  #healsWorstGroups({ group, places }: Membership, { groups }: ClusterState): boolean {
    if (places.some(({ replacement }) => replacement)) return false;
    this.#repaired = [...this.#repaired, group];
    const fewest = min(groups, ({ left }) => left);
    return groups.every(({ id, left }) => left !== fewest || this.#repaired.includes(id));
  }

  #watch(note: AuroraNote, event: AuroraEvent, state: ClusterState): void {
    switch (note.type) {
      case 'node':
      case 'instance':
      case 'cache-kept':
      case 'simulated-fault':
      case 'writer-patch':
      case 'epoch-raised':
      case 'volume-opened':
      case 'fenced':
      case 'geometry':
        this.readNow();
        break;
      case 'transaction-begun':
      case 'commit-queued':
      case 'lock-wait':
        this.#overdueUs = Math.min(this.#overdueUs, event.timeUs + OVERDUE_US + POLL_US);
        if (this.#hasGap && state.writes !== 'wait') this.readSoon(event, state);
        break;
      case 'segment-state':
        if (this.#hasGap) this.readSoon(event, state);
        break;
      case 'commit-returned':
        this.#overdueUs = Infinity;
        // The account would otherwise say that writes cannot commit, beside this commit.
        if (state.writes === 'wait') this.#dueCount = Math.min(this.#dueCount, event.count);
        break;
      default:
        if (mayChange(note, state)) this.readSoon(event, state);
    }
  }
}

function mayChange(note: AuroraNote, state: ClusterState): boolean {
  switch (note.type) {
    case 'failover':
    case 'membership':
    case 'membership-recorded':
    case 'hydrated':
    case 'geometry-learnt':
    case 'write-quorum-regained':
      return true;
    case 'membership-adopted':
      return !isSegment(note.actor);
    // Random loss makes gaps all the time, and is their explanation.
    case 'gap-found':
      return !findCondition(state, 'message-loss');
    default:
      return false;
  }
}
