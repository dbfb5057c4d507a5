import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { HistoryAnomaly } from './rules.ts';

/**
 * Checks H9. The other rules accept stale reads from a replaced writer, because a connection that
 * was open during the failover stays with it. A new connection has no such excuse.
 */
export class NewConnections {
  /** The last move of the cluster endpoint. */
  #endpoint: { readonly writer: ActorId; readonly sinceUs: Micros } | null = null;
  /** The clients that have been given work since the previous address expired. */
  readonly #mustResolve = new Set<ActorId>();
  /** The replaced writer to which each client is opening a connection. */
  readonly #misdirected = new Map<ActorId, ActorId>();

  /** Call after every event. `ttlUs` is how long a client may cache the endpoint's address. */
  observe({ envelope, notes, sent, timeUs }: AuroraEvent, ttlUs: Micros): HistoryAnomaly | null {
    for (const note of notes) {
      if (note.type !== 'endpoint') continue;
      this.#endpoint = { writer: note.writer, sinceUs: timeUs };
      this.#mustResolve.clear();
      this.#misdirected.clear();
    }
    if (this.#endpoint === null) return null;
    const { writer, sinceUs } = this.#endpoint;
    const { type, message, from, to: client } = envelope;
    if (type === 'SUBMIT' && timeUs > sinceUs + ttlUs) this.#mustResolve.add(client);
    if (!this.#mustResolve.has(client)) return null;
    const isStale = this.#misdirected.get(client) === from;
    for (const each of sent) this.#onSent(each, writer);
    if (type !== 'REPLY' || message.result === null || !isStale) return null;
    return {
      rule: 'H9',
      says: `Session ${message.session} connected to the cluster endpoint and was served by ${from}, which ${writer} had replaced.`,
    };
  }

  #onSent({ type, message, from, to }: AuroraEnvelope, writer: ActorId): void {
    if (type !== 'QUERY') return;
    if (message.begins && message.needsWriter && to !== writer) this.#misdirected.set(from, to);
    else this.#misdirected.delete(from);
  }
}
