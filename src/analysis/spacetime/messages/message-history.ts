/**
 * The data behind the space-time diagram, which draws one lane per actor and an arrow for each
 * message. `MessageHistory` reads simulation events and records `SentMessage` and `ActorLocalEvent`
 * entries (see `message.ts`). `local-events.ts` turns notes into local events, `causal-cone.ts`
 * finds what could have caused an event, `followed-write.ts` the messages of one write,
 * `median-delay.ts` flags slow messages, and
 * `message-patterns.ts` searches for patterns such as a quorum write.
 */

import type { AuroraEnvelope, AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import {
  DROPPED_BY_USER,
  LOST_MESSAGE_TRAVEL_PERMILLE,
} from '../../../sim/aurora/cluster/network.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { flightKindOf, messageContent } from '../../../sim/aurora/view/message-content.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { type InstancePlacement, parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Mutable } from '../../../sim/engine/mutable.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isDownOrDestroyed, isUp, type WithNodeState } from '../../../status/components/nodes.ts';
import type { TimeRange } from '../../events/period.ts';
import { type CommitTiming, commitsOf } from '../../writes/commit-timing.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import { WriteIndex } from '../../writes/write-index.ts';
import { type CausalCone, causalConeOf } from './causal-cone.ts';
import { networkDistance } from './distance.ts';
import {
  type CommitFocus,
  type Copies,
  chooseCommitToFollow,
  type FollowedWrite,
  traceFollowedWrite,
} from './followed-write.ts';
import { describeNoteAsLocalEvent } from './local-events.ts';
import { MedianDelayTracker } from './median-delay.ts';
import type { ActorLocalEvent, NodeOutage, SentMessage } from './message.ts';

/** Limits on the number of entries retained. The oldest are evicted first. */
const MAX_MESSAGES = 3_000;
/** An older write stays too, for as long as its messages do. */
const MAX_WRITES = 500;
const MAX_EVENTS = 6_000;
const MAX_ACTIVE_PERIODS = 2_000;
const MAX_OUTAGES = 2_000;
/** A list is trimmed in bulk once it exceeds its limit by this factor. */
const TRIM_FACTOR = 1.25;
/**
 * If a message is in transit for longer than this, only its sending and its arrival count as
 * activity, because the diagram has nothing to show in between.
 */
const LONG_TRANSIT_US = 5_000;

/** An interval of simulated time that contains activity. */
export interface ActivePeriod extends TimeRange {
  /** The groups whose segments were active. Null stands for activity that involves no segment. */
  readonly groups: Set<GroupId | null>;
}

/** The messages that a diagram draws: the latest of a run, or an excerpt. */
export type MessageRecord = Omit<MessageHistory, 'read' | 'inFlight' | 'commits' | 'changedWrites'>;

export function groupOfActors(...actors: readonly ActorId[]): GroupId | null {
  const segment = actors.find(isSegment);
  return segment === undefined ? null : parseSegmentId(segment).group;
}

/** Records the messages between actors and each actor's local events, for the latest part of a run. */
export class MessageHistory {
  #messages: Mutable<SentMessage>[] = [];
  #events: ActorLocalEvent[] = [];
  #outages: NodeOutage[] = [];
  #activePeriods: ActivePeriod[] = [];
  #periodsOfGroup = { group: -1, count: -1, periods: this.#activePeriods };
  #count = 0;
  /** True if it has every message of the run. Null before the first event. */
  isComplete: boolean | null = null;
  /** The longest transit time of any message so far. */
  #maxTransitUs = 0;
  readonly #inFlight = new Map<number, Mutable<SentMessage>>();
  readonly #index = new WriteIndex(MAX_WRITES);
  changedWrites: readonly IndexedWrite[] = [];
  /** The writes with a commit record, by their IDs. */
  readonly #writes = new Map<number, IndexedWrite>();
  /** Null after one of those writes has changed. */
  #commits: readonly CommitTiming[] | null = null;
  readonly #delays = new MedianDelayTracker();
  /** The diagram requests these on every frame, and past events do not change. */
  readonly #cones = new WeakMap<ActorLocalEvent | SentMessage, CausalCone>();
  readonly #placement: InstancePlacement;

  constructor(placement: InstancePlacement = {}) {
    this.#placement = placement;
  }

  /** The retained messages, in the order in which they were sent. */
  get messages(): readonly SentMessage[] {
    return this.#messages;
  }
  /** The retained local events, in chronological order. */
  get events(): readonly ActorLocalEvent[] {
    return this.#events;
  }
  /** The key is a message's `order`. */
  get inFlight(): ReadonlyMap<number, SentMessage> {
    return this.#inFlight;
  }
  get commits(): readonly CommitTiming[] {
    this.#commits ??= commitsOf([...this.#writes.values()]);
    return this.#commits;
  }
  get outages(): readonly NodeOutage[] {
    return this.#outages;
  }
  /**
   * The periods with a local event or a message in flight, ignoring heartbeats. They are disjoint
   * and in chronological order.
   */
  get activePeriods(): readonly ActivePeriod[] {
    return this.#activePeriods;
  }
  /** The sequence number of the last event read, which callers can use to detect changes. */
  get count(): number {
    return this.#count;
  }

  /** Leaves out the periods in which only other groups were active, which are most of a large volume's. */
  activePeriodsOf(group: GroupId | 'all'): readonly ActivePeriod[] {
    if (group === 'all') return this.#activePeriods;
    const count = this.#count;
    if (this.#periodsOfGroup.group !== group || this.#periodsOfGroup.count !== count) {
      const periods = this.#activePeriods.filter(
        ({ groups }) => groups.has(group) || groups.has(null),
      );
      this.#periodsOfGroup = { group, count, periods };
    }
    return this.#periodsOfGroup.periods;
  }

  /** Returns the messages that are in flight at any time in the interval, in sending order. */
  inFlightBetween(fromUs: Micros, toUs: Micros): readonly SentMessage[] {
    const all = this.#messages;
    const first = all.findLastIndex(({ sentUs }) => sentUs < fromUs - this.#maxTransitUs) + 1;
    return all.slice(first).filter(({ sentUs, dueUs }) => sentUs <= toUs && dueUs >= fromUs);
  }

  chooseCommit(focus: CommitFocus): CommitTiming | null {
    return chooseCommitToFollow(this.commits, focus);
  }

  follow(commit: CommitTiming, copies: Copies): FollowedWrite | null {
    const write = [...this.#writes.values()].findLast(({ commitLsn }) => commitLsn === commit.lsn);
    return write ? traceFollowedWrite(commit, write, this, copies) : null;
  }

  isSlow(message: SentMessage): boolean {
    return this.#delays.isSlow(message);
  }

  causalConeOf(mark: ActorLocalEvent | SentMessage): CausalCone {
    const cone = this.#cones.get(mark) ?? causalConeOf(this.#messages, mark);
    this.#cones.set(mark, cone);
    return cone;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, envelope, notes, sent } = event;
    this.#readWrites(event);
    this.#count = count;
    this.isComplete ??= count === 1;
    this.#onTransitEnded(event);
    let i = 0;
    for (const note of notes) this.#onNote(note, envelope.to, timeUs, `${count}.${i++}`, count);
    for (const each of sent) this.#onSent(each, count);
    if (this.#events.length > TRIM_FACTOR * MAX_EVENTS)
      this.#events = this.#events.slice(-MAX_EVENTS);
    if (this.#messages.length <= TRIM_FACTOR * MAX_MESSAGES) return;
    this.#messages = this.#messages.slice(-MAX_MESSAGES);
    this.isComplete = false;
    const firstUs = this.#messages[0]?.sentUs ?? 0;
    for (const { id, repliedAt, sinceUs } of [...this.#writes.values()].slice(0, -MAX_WRITES))
      if ((repliedAt?.timeUs ?? sinceUs) < firstUs) this.#writes.delete(id);
    this.#commits = null;
  }

  #readWrites(event: AuroraEvent): void {
    this.#index.read(event);
    this.changedWrites = this.#index.changed;
    for (const write of this.changedWrites) {
      if (write.commitLsn === null) continue;
      this.#writes.set(write.id, write);
      this.#commits = null;
    }
  }

  #onSent(envelope: AuroraEnvelope, n: number): void {
    const kind = flightKindOf(envelope.type);
    // Skip messages with zero delay, which stay within one host.
    if (kind === undefined || envelope.atUs === envelope.sentUs) return;
    const { order, from, to, sentUs, atUs, lost } = envelope;
    const content = messageContent(envelope.message, from);
    // The fields are listed because extending a spread object is several times slower.
    const message: Mutable<SentMessage> = {
      group: content.group,
      first: content.first,
      last: content.last,
      count: content.count,
      undoes: content.undoes,
      page: content.page,
      label: content.label,
      order,
      kind,
      from,
      to,
      sentUs,
      sentN: n,
      session:
        envelope.type === 'QUERY' || envelope.type === 'REPLY' ? envelope.message.session : null,
      isError: envelope.type === 'REPLY' && envelope.message.problem !== null,
      dueUs: atUs,
      lost,
      txns: this.#txnsOf(envelope) ?? content.txns,
      reach: lost === null ? 1 : LOST_MESSAGE_TRAVEL_PERMILLE / 1_000,
      arrivedN: null,
      ignored: false,
      isMissed: lost !== null,
      distance: networkDistance(from, to, this.#placement),
    };
    this.#messages.push(message);
    this.#maxTransitUs = Math.max(this.#maxTransitUs, atUs - sentUs);
    if (kind !== 'heartbeat')
      this.#markActive(
        sentUs,
        atUs - sentUs > LONG_TRANSIT_US ? sentUs : atUs,
        groupOfActors(from, to),
      );
    this.#inFlight.set(order, message);
  }

  /**
   * Marks an interval as active. Start times never decrease, so the interval either extends the
   * last period or starts a new one.
   */
  #markActive(fromUs: Micros, toUs: Micros, group: GroupId | null): void {
    const last = this.#activePeriods.at(-1);
    if (last !== undefined && fromUs <= last.toUs) {
      last.groups.add(group);
      if (toUs > last.toUs) this.#activePeriods[this.#activePeriods.length - 1] = { ...last, toUs };
      return;
    }
    this.#activePeriods.push({ fromUs, toUs, groups: new Set([group]) });
    if (this.#activePeriods.length > TRIM_FACTOR * MAX_ACTIVE_PERIODS)
      this.#activePeriods = this.#activePeriods.slice(-MAX_ACTIVE_PERIODS);
  }

  /** `messageContent` names the transactions of every message but a reply and an ack. */
  #txnsOf({ message }: AuroraEnvelope): readonly TxnId[] | null {
    if (message.type === 'REPLY') return message.commit ? [message.commit.txn] : [];
    if (message.type !== 'ACK') return null;
    // A segment acks in the event in which it stores the records.
    return this.changedWrites.flatMap(({ txn, records }) =>
      txn !== null && records.some((lsn) => message.got.includes(lsn)) ? txn : [],
    );
  }

  #onTransitEnded({ envelope, accepted, count: n }: AuroraEvent): void {
    const { order, sentUs, atUs, lost } = envelope;
    const message = this.#inFlight.get(order);
    if (message === undefined) return;
    this.#inFlight.delete(order);
    if (atUs - sentUs > LONG_TRANSIT_US)
      this.#markActive(atUs, atUs, groupOfActors(message.from, message.to));
    if (lost !== null) return;
    this.#cones.delete(message);
    message.arrivedN = n;
    message.ignored = !accepted;
    message.isMissed ||= !accepted;
    this.#delays.add(message, atUs - sentUs);
  }

  #onNote(note: AuroraNote, actor: ActorId, atUs: Micros, id: string, n: number): void {
    if (note.type === 'message-dropped') this.#onDropped(note.order, atUs);
    if (note.type === 'node') this.#trackOutage(note.host, note, atUs);
    if (note.type === 'instance') this.#trackOutage(note.instance, note, atUs);
    if (note.type === 'volume-opened') this.#trackOutage(note.instance, { state: 'up' }, atUs);
    const description = describeNoteAsLocalEvent(note);
    if (description === null) return;
    this.#markActive(atUs, atUs, groupOfActors(actor));
    this.#events.push({ id, n, atUs, actor, lsn: null, page: null, ...description });
  }

  #onDropped(order: number, atUs: Micros): void {
    const message = this.#inFlight.get(order);
    if (message === undefined) return;
    message.lost = DROPPED_BY_USER;
    message.isMissed = true;
    message.reach = (atUs - message.sentUs) / (message.dueUs - message.sentUs);
    message.dueUs = atUs;
  }

  #trackOutage(id: ActorId, node: WithNodeState, atUs: Micros): void {
    const index = this.#outages.findLastIndex((each) => each.id === id && each.toUs === null);
    const open = this.#outages[index];
    if (open && isUp(node)) this.#outages[index] = { ...open, toUs: atUs };
    if (!open && isDownOrDestroyed(node)) this.#outages.push({ id, fromUs: atUs, toUs: null });
    if (this.#outages.length > MAX_OUTAGES) this.#outages = this.#outages.slice(-MAX_OUTAGES / 2);
  }
}
