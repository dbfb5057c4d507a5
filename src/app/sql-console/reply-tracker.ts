import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { SubmitStatementsMessage } from '../../sim/aurora/messages/messages.ts';
import type { ClientView, ClusterView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

export const expectsReply = ({ op }: Act): boolean =>
  op === 'sql' || op === 'write' || op === 'read';

const pendingStatementCount = ({ waitingSinceUs, queued }: ClientView): number =>
  queued + (waitingSinceUs === null ? 0 : 1);

/**
 * Tracks an act's request through any forwarding to the clients that submit it, until each client
 * has received its last reply. The caller must pass every event to `onEvent`, starting with the
 * act's own.
 */
export class ReplyTracker {
  readonly #act: Act;
  readonly #view: () => ClusterView;
  /** The `order` of each in-flight message that carries the request. */
  readonly #requestsInFlight = new Set<number>();
  /**
   * Maps each client that received the request to the number of unrelated statements submitted to
   * it afterward.
   */
  readonly #waitingClients = new Map<ActorId, number>();
  #lastReplyUs = 0;

  /** `view` must return the cluster state immediately after the event being passed to `onEvent`. */
  constructor(act: Act, view: () => ClusterView) {
    this.#act = act;
    this.#view = view;
  }

  /** The time of the latest reply to a tracked client, or 0 if there has been none. */
  get lastReplyUs(): number {
    return this.#lastReplyUs;
  }

  /** True if no request is in flight and no client is waiting for a reply. */
  get isComplete(): boolean {
    return this.#waitingClients.size === 0 && this.#requestsInFlight.size === 0;
  }

  isWaiting = (client: ActorId): boolean => this.#waitingClients.has(client);

  onEvent(event: AuroraEvent): void {
    const { envelope, accepted, timeUs } = event;
    this.#trackForwarding(event);
    const laterStatements = this.#waitingClients.get(envelope.to);
    if (envelope.type !== 'REPLY' || !accepted || laterStatements === undefined) return;
    this.#lastReplyUs = timeUs;
    const client = this.#view().clients.find(({ id }) => id === envelope.to);
    if (!client || pendingStatementCount(client) <= laterStatements)
      this.#waitingClients.delete(envelope.to);
  }

  #trackForwarding({ envelope, sent }: AuroraEvent): void {
    const { type, message, order, to } = envelope;
    // The act's request is scheduled immediately before its INTERVENTION envelope, so it has the
    // preceding `order`.
    if (type === 'INTERVENTION' && message.intervention.act === this.#act)
      this.#requestsInFlight.add(order - 1);
    const carriesRequest = this.#requestsInFlight.delete(order);
    if (type === 'SUBMIT') this.#onSubmit(to, message, carriesRequest);
    else if (carriesRequest) for (const { order } of sent) this.#requestsInFlight.add(order);
  }

  #onSubmit(client: ActorId, { statements }: SubmitStatementsMessage, isTracked: boolean): void {
    const laterStatements = this.#waitingClients.get(client);
    if (isTracked) this.#waitingClients.set(client, 0);
    else if (laterStatements !== undefined)
      this.#waitingClients.set(client, laterStatements + statements.length);
  }
}
