import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { APPLICATION_ID, isApplicationClient } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { isDml } from '../client-history/writes.ts';

/** An interval during which the workload was waiting for a write to complete. */
export interface CommitStall {
  readonly fromUs: Micros;
  readonly lengthUs: Micros;
  /** True if the writer requested a new protection group during the stall. */
  readonly includesGrowth: boolean;
}

const isWrite = (statement: Statement): boolean => isDml(statement) || statement.kind === 'commit';

/**
 * Measures commit stalls from the workload's requests and replies alone. A stall is the longer of
 * two waits:
 * - The time from one write's arrival at the writer to its reply, even if other writes succeed in
 *   the meantime.
 * - The time from submitting a write until any write succeeds. This covers writes that fail, and
 *   writes that never reach the writer because their connections are blocked.
 */
export class CommitStallMeter {
  /** When each session's pending write arrived at the writer. */
  readonly #arrivedUs = new Map<SessionId, Micros>();
  /**
   * When the first write since the last successful write was submitted, or null if there has been
   * none.
   */
  #submittedUs: Micros | null = null;
  #longest: CommitStall = { fromUs: 0, lengthUs: 0, includesGrowth: false };
  #growthRequestedUs = Number.NEGATIVE_INFINITY;

  /** Must be called after every simulation event. */
  observe({ envelope: { message, from, to }, timeUs, sent, notes }: AuroraEvent): void {
    if (message.type === 'QUERY' && isApplicationClient(from) && isWrite(message.statement))
      this.#arrivedUs.set(message.session, timeUs);
    const isSubmitted =
      message.type === 'SUBMIT' && isApplicationClient(to) && message.statements.some(isWrite);
    // A raw redo record request counts as a write only if it closes an MTR. If the page is not
    // cached, the request only loads the page.
    const isIssued = message.type === 'RAW' && notes.some(({ type }) => type === 'mtr-closed');
    // A pool's statement may never arrive, so its wait starts when it is sent.
    const isSentByPool =
      to === APPLICATION_ID &&
      sent.some((each) => each.type === 'QUERY' && isWrite(each.message.statement));
    if (isSubmitted || isIssued || isSentByPool) this.#submittedUs ??= timeUs;
    if (notes.some(({ type }) => type === 'growth-asked')) this.#growthRequestedUs = timeUs;
    for (const each of sent) if (each.message.type === 'REPLY') this.#onReply(each.message, timeUs);
  }

  /** Returns the longest stall up to `nowUs`, including a stall that is still in progress. */
  longest(nowUs: Micros): CommitStall {
    const fromUs = Math.min(this.#submittedUs ?? nowUs, ...this.#arrivedUs.values());
    const lengthUs = nowUs - fromUs;
    if (lengthUs <= this.#longest.lengthUs) return this.#longest;
    return { fromUs, lengthUs, includesGrowth: this.#growthRequestedUs >= fromUs };
  }

  /** Ends the wait for a write. A reply with a null session acknowledges a raw redo record. */
  #onReply({ session, problem }: QueryReply, timeUs: Micros): void {
    if (session !== null && !this.#arrivedUs.has(session)) return;
    this.#longest = this.longest(timeUs);
    if (session !== null) this.#arrivedUs.delete(session);
    if (problem === null) this.#submittedUs = null;
  }
}
