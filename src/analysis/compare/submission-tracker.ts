import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';

/** A list of statements submitted to a client in one `SUBMIT` message. */
interface Submission {
  readonly key: string;
  readonly statements: readonly Statement[];
}

/**
 * The statement most recently sent on a session, identified by its submission and its index there.
 */
interface InFlightStatement {
  readonly submission: Submission;
  readonly index: number;
}

const isSameStatement = (a: Statement | undefined, b: Statement): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/**
 * Assigns each session's current statement a key based on the client and the time of submission.
 * Under the same workload, the key identifies the same statement on Aurora and on MySQL, even
 * though their transaction IDs differ.
 */
export class SubmissionTracker {
  readonly #queued = new Map<string, Submission[]>();
  readonly #inFlight = new Map<SessionId, InFlightStatement>();
  readonly #keyBySession = new Map<SessionId, string>();
  #lastUs: Micros = -1;
  #ordinal = 0;

  read({ envelope, accepted, timeUs, sent, notes }: AuroraEvent | BaselineEvent): void {
    if (envelope.type === 'SUBMIT' && accepted)
      this.#onSubmit(envelope.to, envelope.message.statements, timeUs);
    // Skip queries that the writer resends to itself after being patched, because they were already
    // tracked when the client sent them.
    for (const each of sent)
      if (each.type === 'QUERY' && each.from !== each.to)
        this.#onQuerySent(each.from, each.message);
    for (const note of notes) if (note.type === 'statement') this.#onStatementStarted(note.session);
  }

  /**
   * Returns the key of the statement that a session is executing or last executed, or null if its
   * submission is unknown.
   */
  keyOf(session: SessionId | null): string | null {
    return session === null ? null : (this.#keyBySession.get(session) ?? null);
  }

  #onStatementStarted(session: SessionId): void {
    const inFlight = this.#inFlight.get(session);
    if (inFlight) this.#keyBySession.set(session, `${inFlight.submission.key} ${inFlight.index}`);
  }

  #onSubmit(to: ActorId, statements: readonly Statement[], atUs: Micros): void {
    this.#ordinal = atUs === this.#lastUs ? this.#ordinal + 1 : 0;
    this.#lastUs = atUs;
    const key = `${to} ${atUs} ${this.#ordinal}`;
    const queue = this.#queued.get(to) ?? [];
    queue.push({ key, statements });
    this.#queued.set(to, queue);
  }

  /**
   * Matches a sent statement to its submission. It is either the next statement of the current
   * submission, the first of a queued one, or a retry.
   */
  #onQuerySent(from: ActorId, query: Pick<QueryMessage, 'session' | 'statement'>): void {
    const { session, statement } = query;
    const current = this.#inFlight.get(session);
    if (current && isSameStatement(current.submission.statements[current.index + 1], statement)) {
      this.#inFlight.set(session, { submission: current.submission, index: current.index + 1 });
      return;
    }
    const queue = this.#queued.get(from) ?? [];
    // Any submissions queued before the match were dropped, or were lost with a broken connection.
    const index = queue.findIndex(({ statements }) => isSameStatement(statements[0], statement));
    const isRetry =
      current && isSameStatement(current.submission.statements[current.index], statement);
    const submission = queue[index];
    if (submission === undefined || (isRetry && index > 0)) return;
    this.#queued.set(from, queue.slice(index + 1));
    this.#inFlight.set(session, { submission, index: 0 });
  }
}
