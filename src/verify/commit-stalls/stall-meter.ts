import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { isApplicationClient } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** A time during which the workload waited for a write. */
export interface CommitStall {
  readonly fromUs: Micros;
  readonly lengthUs: Micros;
  /** The writer asked for a new protection group meanwhile. */
  readonly includesGrowth: boolean;
}

const isWrite = ({ kind }: Statement): boolean =>
  kind === 'insert' || kind === 'update' || kind === 'delete' || kind === 'commit';

/**
 * Measures commit stalls from the workload's requests and replies alone. A stall is the longer of two waits:
 * - one write's, from its arrival at the writer to its reply, however many others succeed meanwhile;
 * - the whole workload's, from submitting a write until any write succeeds. This includes writes that fail, and
 *   writes that never reach the writer because their connections are blocked.
 */
export class CommitStallMeter {
  /** When each connection's current write arrived at the writer. */
  readonly #arrivedUs = new Map<SessionId, Micros>();
  /** When the first write after the last successful one was submitted. */
  #submittedUs: Micros | null = null;
  #longest: CommitStall = { fromUs: 0, lengthUs: 0, includesGrowth: false };
  #growthRequestedUs = Number.NEGATIVE_INFINITY;

  /** Call after every event. */
  observe({ envelope: { message, from, to }, timeUs, sent, notes }: AuroraEvent): void {
    if (message.type === 'QUERY' && isApplicationClient(from) && isWrite(message.statement))
      this.#arrivedUs.set(message.session, timeUs);
    const isSubmitted =
      message.type === 'SUBMIT' && isApplicationClient(to) && message.statements.some(isWrite);
    // A bare record whose page is not cached only loads the page.
    const isIssued = message.type === 'RAW' && notes.some(({ type }) => type === 'mtr-closed');
    if (isSubmitted || isIssued) this.#submittedUs ??= timeUs;
    if (notes.some(({ type }) => type === 'growth-asked')) this.#growthRequestedUs = timeUs;
    for (const each of sent) if (each.message.type === 'REPLY') this.#onReply(each.message, timeUs);
  }

  /** The longest stall up to a time, including one that has not ended. */
  longest(nowUs: Micros): CommitStall {
    const fromUs = Math.min(this.#submittedUs ?? nowUs, ...this.#arrivedUs.values());
    const lengthUs = nowUs - fromUs;
    if (lengthUs <= this.#longest.lengthUs) return this.#longest;
    return { fromUs, lengthUs, includesGrowth: this.#growthRequestedUs >= fromUs };
  }

  /** A reply without a session acknowledges a bare record. */
  #onReply({ session, problem }: QueryReply, timeUs: Micros): void {
    if (session !== null && !this.#arrivedUs.has(session)) return;
    this.#longest = this.longest(timeUs);
    if (session !== null) this.#arrivedUs.delete(session);
    if (problem === null) this.#submittedUs = null;
  }
}
