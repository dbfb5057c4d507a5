/** Keeps the messages and local events that explain an entry. Of those that repeat, it keeps the first. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { InstancePlacement } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import { type CommitTiming, timingOf } from '../../writes/commit-timing.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import type { ActorLocalEvent, LocalEventKind, SentMessage } from '../messages/message.ts';
import { groupOfActors, MessageHistory } from '../messages/message-history.ts';

/** The messages of a failover, a recovery, a repair and a replica's start. */
const PROTOCOL_TYPES: ReadonlySet<string> = new Set([
  ...['TAKE_OVER', 'RECOVERY_READ', 'RECOVERY_STATE', 'TRUNCATE', 'TRUNCATED', 'REFUSED'],
  ...['JOIN', 'COPY', 'COPY_PART', 'FETCH_BLOCK', 'BLOCK', 'FALLEN_BEHIND'],
]);

const KEPT_EVENTS: ReadonlySet<LocalEventKind> = new Set([
  ...(['down', 'starting', 'up', 'fill', 'member', 'bad block', 'stall'] as const),
  ...(['failover', 'recover', 'truncate', 'open', 'fenced'] as const),
]);

interface Interest {
  readonly group: GroupId;
  /** The write to show, as an earlier reading of the run has left its record. */
  readonly found: IndexedWrite | undefined;
  /** The client whose statement is shown. */
  readonly session: SessionId | undefined;
  /** The `order` of each message of the workload's read, if one is shown. */
  readonly readOrders: ReadonlySet<number> | undefined;
  /** The machines and copies that the entry started. Their first request shows even if it gets nothing. */
  readonly started: readonly string[];
}

export class MessagePicker {
  readonly history: MessageHistory;
  /** The write to show, as of the last event, and the way of its last record in the group. */
  write: IndexedWrite | undefined;
  commit: CommitTiming | null = null;
  readonly #interest: Interest;
  readonly #messages = new Map<string, SentMessage>();
  readonly #events = new Map<string, ActorLocalEvent>();
  /** The latest gossip on each route. Only a later disk write shows that it filled a gap. */
  readonly #gossip = new Map<string, SentMessage>();

  constructor(placement: InstancePlacement, interest: Interest) {
    this.history = new MessageHistory(placement);
    this.#interest = interest;
  }

  read(event: AuroraEvent): void {
    const { history } = this;
    const arrived = history.inFlight.get(event.envelope.order);
    history.read(event);
    this.#followWrite(event);
    if (arrived) this.#consider(arrived, event.envelope.type);
    if (event.notes.length === 0) return;
    const first = history.events.findLastIndex(({ n }) => n < event.count) + 1;
    for (const each of history.events.slice(first)) this.#considerEvent(each);
    for (const note of event.notes) {
      if (note.type !== 'gossip-filled' || this.#messages.has(`fill ${note.segment}`)) continue;
      const fill = this.#gossip.get(`gossip-fill ${note.peer} ${note.segment}`);
      const request = this.#gossip.get(`gossip ${note.segment} ${note.peer}`);
      if (fill) this.#keepFirst(`fill ${note.segment}`, fill);
      if (fill && request?.arrivedN === fill.sentN) this.#keepFirst(`ask ${note.segment}`, request);
    }
  }

  /** Returns what it has kept, with the messages that are still in flight. */
  finish() {
    for (const message of this.history.inFlight.values()) this.#consider(message, '');
    const messages = [...new Set(this.#messages.values())].sort((a, b) => a.order - b.order);
    return { messages, events: [...this.#events.values()] };
  }

  /** Each index numbers its writes itself, so the write is recognized by its statement's arrival. */
  #followWrite({ count }: AuroraEvent): void {
    const { found, group } = this.#interest;
    const write = this.history.changedWrites.find(({ id, attempts }) =>
      this.write
        ? id === this.write.id
        : attempts.last?.count === count && found?.attempts.slice(0)[0]?.count === count,
    );
    if (write) [this.write, this.commit] = [write, timingOf(write, group)];
  }

  #isInGroup(...actors: readonly string[]): boolean {
    return (groupOfActors(...actors) ?? this.#interest.group) === this.#interest.group;
  }

  #keepFirst(key: string, message: SentMessage): void {
    if (!this.#messages.has(key)) this.#messages.set(key, message);
  }

  #considerEvent(event: ActorLocalEvent): void {
    const { action, actor, step, text } = event;
    const variant = action === 'fill' || action === 'stall' ? '' : (step ?? text);
    const key = [actor, action, variant].join();
    if (KEPT_EVENTS.has(action) && this.#isInGroup(actor) && !this.#events.has(key))
      this.#events.set(key, event);
  }

  #consider(message: SentMessage, type: string): void {
    const { kind, from, to, lost, ignored, isMissed } = message;
    if (kind === 'heartbeat' || !this.#isInGroup(from, to)) return;
    // A recovery ignores the answers after its quorum, which is no failure.
    if (kind === 'recovery-answer' && ignored) return;
    const route = `${kind} ${from} ${to}`;
    const key = `${route} ${isMissed}`;
    if (PROTOCOL_TYPES.has(type)) this.#keepFirst(`${key} ${type}`, message);
    else if (this.#belongsToRequest(message)) {
      this.#keepFirst(key, message);
      // After retries, the last statement is the one that counts.
      if (message.session !== null) this.#messages.set(kind, message);
    } else this.#considerSequel(message, type);
    if (kind.startsWith('gossip') && lost === null) this.#gossip.set(route, message);
  }

  /** Keeps what follows a start or a fault: a catch-up, or the workload's read. */
  #considerSequel(message: SentMessage, type: string): void {
    const { from, to, sentN, order } = message;
    if (this.#interest.readOrders?.has(order)) this.#keepFirst(`read ${order}`, message);
    else if ((type === 'GOSSIP' || type === 'ATTACH') && this.#interest.started.includes(from))
      this.#keepFirst(`start ${from}`, message);
    else if (this.#messages.get(`start ${to}`)?.arrivedN === sentN)
      this.#keepFirst(`answer ${to}`, message);
    else if (type === 'ACK' && this.#events.get([from, 'fill', ''].join())?.n === sentN)
      this.#keepFirst(`filled ${from}`, message);
  }

  #belongsToRequest(message: SentMessage): boolean {
    const { kind, from, to, first, last, sentUs, dueUs, arrivedN } = message;
    const { found, group, session } = this.#interest;
    const lsn = found?.groups.find(({ id }) => id === group)?.lastLsn ?? Number.NaN;
    const [fromUs, toUs] = [found?.sinceUs ?? 0, found?.repliedAt?.timeUs ?? Infinity];
    const hasRecord = first !== null && last !== null && first <= lsn && lsn <= last;
    const hasAcked = (copy: string) => this.commit?.acks.find(({ segment }) => segment === copy);
    switch (kind) {
      case 'redo':
        return hasRecord && !hasAcked(to);
      case 'ack':
        return hasAcked(from) ? hasAcked(from)?.atUs === dueUs : hasRecord && arrivedN === null;
      case 'page-request':
        return from === this.#messages.get('query')?.to && !this.write?.records.length;
      case 'page':
        return this.#messages.get(`page-request ${to} ${from} false`)?.page === message.page;
      default:
        return message.session === session && sentUs >= fromUs && sentUs < toUs;
    }
  }
}
