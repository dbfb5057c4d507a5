import type { AuroraEnvelope, AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import { LOST_MESSAGE_TRAVEL_PERMILLE } from '../../../sim/aurora/cluster/network.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { flightKindOf, messageContent } from '../../../sim/aurora/view/flight-content.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isOff, isUp, type WithNodeState } from '../../../status/components/machines.ts';
import { type CommitLife, Commits } from '../commits/commits.ts';
import { type Cone, coneOf, coneOfMessage } from './causal-cone.ts';
import { describeLocalEvent } from './deeds.ts';
import { distanceOf } from './distance.ts';
import type { LocalEvent, Outage, SentMessage } from './message.ts';
import { UsualDelay } from './usual-delay.ts';

type Message = { -readonly [K in keyof SentMessage]: SentMessage[K] };

/** Older ones are let go of. */
const MAX_MESSAGES = 3_000;
const MAX_EVENTS = 6_000;
const MAX_OUTAGES = 200;
const MAX_RECORDS = 4_000;
const MAX_ACTIVE_PERIODS = 2_000;
/** They are let go of some at a time. */
const SLACK = 1.25;
/** Of longer ones only the two ends count as something happening: in between there is nothing to see. */
const LONG_US = 5_000;

/** A stretch of time in which something happens. */
export interface Stir {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** Who told whom what and when, and what everybody did in between: the newest part of a run. */
export class MessageHistory {
  #messages: Message[] = [];
  #events: LocalEvent[] = [];
  #outages: Outage[] = [];
  #stirs: Stir[] = [];
  #count = 0;
  /** The longest that any message has taken. */
  #longestUs = 0;
  readonly #inFlight = new Map<number, Message>();
  readonly #commits = new Commits();
  readonly #usual = new UsualDelay();
  /** A picture asks with every frame, and the past does not change. */
  readonly #cones = new WeakMap<LocalEvent | SentMessage, Cone>();
  /** Whose records are whose: an acknowledgement names LSNs only. */
  readonly #txns = new Map<number, TxnId>();

  /** In order of sending. */
  get messages(): readonly SentMessage[] {
    return this.#messages;
  }
  /** In order of happening. */
  get events(): readonly LocalEvent[] {
    return this.#events;
  }
  get commits(): readonly CommitLife[] {
    return this.#commits.all;
  }
  get outages(): readonly Outage[] {
    return this.#outages;
  }
  /** When anything happened or was under way, heartbeats left out: stretches that do not touch, in order. */
  get stirs(): readonly Stir[] {
    return this.#stirs;
  }
  /** Changes whenever there is more. */
  get count(): number {
    return this.#count;
  }

  /** Those that are under way at any moment of a stretch of time, in order of sending. */
  between(fromUs: Micros, toUs: Micros): readonly SentMessage[] {
    const all = this.#messages;
    const first = all.findLastIndex(({ sentUs }) => sentUs < fromUs - this.#longestUs) + 1;
    return all.slice(first).filter(({ sentUs, dueUs }) => sentUs <= toUs && dueUs >= fromUs);
  }

  /** Whether it takes more than three times as long as others of its kind over such a distance. */
  isSlow(message: SentMessage): boolean {
    return this.#usual.isSlow(message);
  }

  /** What could have affected a deed, or a message. */
  coneOf(mark: LocalEvent | SentMessage): Cone {
    const cone =
      this.#cones.get(mark) ??
      ('action' in mark ? coneOf(this.#messages, mark) : coneOfMessage(this.#messages, mark));
    this.#cones.set(mark, cone);
    return cone;
  }

  read({ count, timeUs, n, envelope, accepted, notes, sent }: AuroraEvent): void {
    this.#count = count;
    this.#ended(envelope, accepted, count);
    let i = 0;
    for (const note of notes) {
      this.#noted(note, envelope.to, timeUs, `${count}.${i++}`, count);
      this.#commits.read(note, envelope.to, { timeUs, n }, count);
    }
    for (const each of sent) this.#sent(each, count);
    if (this.#events.length > SLACK * MAX_EVENTS) this.#events = this.#events.slice(-MAX_EVENTS);
    if (this.#messages.length > SLACK * MAX_MESSAGES)
      this.#messages = this.#messages.slice(-MAX_MESSAGES);
  }

  #sent(envelope: AuroraEnvelope, n: number): void {
    const kind = flightKindOf(envelope.type);
    // What takes no time stays within a host.
    if (kind === undefined || envelope.atUs === envelope.sentUs) return;
    const { order, from, to, sentUs, atUs, lost } = envelope;
    const content = messageContent(envelope.message, from);
    const message: Message = {
      ...content,
      order,
      kind,
      from,
      to,
      sentUs,
      sentN: n,
      dueUs: atUs,
      lost,
      txns: this.#txnsOf(envelope) ?? content.txns,
      reach: lost === null ? 1 : LOST_MESSAGE_TRAVEL_PERMILLE / 1_000,
      arrivedN: null,
      unheard: false,
      distance: distanceOf(from, to),
    };
    this.#messages.push(message);
    this.#longestUs = Math.max(this.#longestUs, atUs - sentUs);
    if (kind !== 'heartbeat') this.#stir(sentUs, atUs - sentUs > LONG_US ? sentUs : atUs);
    this.#inFlight.set(order, message);
  }

  /** What begins later than all before can only go on with the last stretch, or begin another. */
  #stir(fromUs: Micros, toUs: Micros): void {
    const last = this.#stirs.at(-1);
    if (last !== undefined && fromUs <= last.toUs) {
      if (toUs > last.toUs) this.#stirs[this.#stirs.length - 1] = { ...last, toUs };
      return;
    }
    this.#stirs.push({ fromUs, toUs });
    if (this.#stirs.length > SLACK * MAX_ACTIVE_PERIODS)
      this.#stirs = this.#stirs.slice(-MAX_ACTIVE_PERIODS);
  }

  /** The transactions of a message that does not name them itself; null for the others. */
  #txnsOf({ message }: AuroraEnvelope): readonly TxnId[] | null {
    if (message.type === 'REPLY') {
      const { commit } = message;
      return commit === null ? [] : [commit.txn];
    }
    if (message.type !== 'ACK') return null;
    const txns = message.got.flatMap((lsn) => this.#txns.get(lsn) ?? []);
    return [...new Set(txns)];
  }

  #ended({ order, sentUs, atUs, lost }: AuroraEnvelope, accepted: boolean, n: number): void {
    const message = this.#inFlight.get(order);
    if (message === undefined) return;
    this.#inFlight.delete(order);
    if (atUs - sentUs > LONG_US) this.#stir(atUs, atUs);
    if (lost !== null) return;
    this.#cones.delete(message);
    message.arrivedN = n;
    message.unheard = !accepted;
    this.#usual.add(message, atUs - sentUs);
  }

  #noted(note: AuroraNote, at: ActorId, atUs: Micros, id: string, n: number): void {
    if (note.type === 'mtr-closed') this.#learn(note.records);
    if (note.type === 'node') this.#fault(note.host, note, atUs);
    if (note.type === 'instance') this.#fault(note.instance, note, atUs);
    if (note.type === 'volume-opened') this.#fault(note.instance, { state: 'up' }, atUs);
    const description = describeLocalEvent(note, at);
    if (description === null) return;
    this.#stir(atUs, atUs);
    this.#events.push({ id, n, atUs, actor: at, lsn: null, page: null, ...description });
  }

  #learn(records: readonly { readonly lsn: number; readonly txn: TxnId }[]): void {
    for (const { lsn, txn } of records) if (txn !== 0) this.#txns.set(lsn, txn);
    for (const lsn of this.#txns.keys()) {
      if (this.#txns.size <= MAX_RECORDS) break;
      this.#txns.delete(lsn);
    }
  }

  #fault(id: ActorId, node: WithNodeState, atUs: Micros): void {
    const open = this.#outages.findIndex((each) => each.id === id && each.toUs === null);
    const found = this.#outages[open];
    if (isOff(node) && found === undefined) this.#outages.push({ id, fromUs: atUs, toUs: null });
    if (isUp(node) && found !== undefined) this.#outages[open] = { ...found, toUs: atUs };
    if (this.#outages.length > SLACK * MAX_OUTAGES)
      this.#outages = this.#outages.slice(-MAX_OUTAGES);
  }
}
