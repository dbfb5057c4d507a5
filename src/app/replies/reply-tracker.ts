import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { SubmitStatementsMessage } from '../../sim/aurora/messages/messages.ts';
import type { ClientView, ClusterView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** Acts that ask the database something: whoever does one waits for what comes of it. */
export const expectsReply = ({ op }: Act): boolean =>
  op === 'sql' || op === 'write' || op === 'read';

/** Statements that a client has not heard the answer to. */
const pendingStatementCount = ({ waitingSinceUs, queued }: ClientView): number =>
  queued + (waitingSinceUs === null ? 0 : 1);

/**
 * Follows what an act asks, from the act over whoever passes it on to the connections, until each of them has
 * its last answer. Reads every event from the act on.
 */
export class ReplyTracker {
  readonly #act: Act;
  readonly #view: () => ClusterView;
  /** Messages under way that carry the question, by their order. */
  readonly #requestsInFlight = new Set<number>();
  /** The connections that were asked, and how many statements others have asked of them since. */
  readonly #waitingClients = new Map<ActorId, number>();
  #lastReplyUs = 0;

  /** `view`: the cluster just after the event that is read. */
  constructor(act: Act, view: () => ClusterView) {
    this.#act = act;
    this.#view = view;
  }

  /** When one of the connections that were asked was answered last; 0 before. */
  get lastReplyUs(): number {
    return this.#lastReplyUs;
  }

  /** Nothing is left to wait for. */
  get isComplete(): boolean {
    return this.#waitingClients.size === 0 && this.#requestsInFlight.size === 0;
  }

  /** Whether a connection still waits for an answer to the act. */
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
    // What an act asks for is put on its way just before the act itself is accounted for.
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
