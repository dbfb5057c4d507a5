import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { QueryMessage } from '../../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';

/** What a client was given to do at once. */
interface Submission {
  readonly key: string;
  readonly statements: readonly Statement[];
}

type SessionStatement = Pick<QueryMessage, 'session' | 'statement'>;

/** The statement a connection was sent last, by the place it has in all that its client was given. */
interface InFlightStatement {
  readonly submission: Submission;
  readonly index: number;
}

const isSameStatement = (a: Statement | undefined, b: Statement): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/**
 * Tells what each connection is at, by what its client was given and when: on two systems under the same load
 * this names the same work, whatever number either database gives to its transaction.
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
    // What a patched writer hands to itself was asked before.
    for (const each of sent)
      if (each.type === 'QUERY' && each.from !== each.to)
        this.#onQuerySent(each.from, each.message);
    for (const note of notes) if (note.type === 'statement') this.#onStatementStarted(note);
  }

  /** The name of what an instance does for a connection, or has done last; null when nobody knows who asked. */
  keyOf(session: SessionId | null): string | null {
    return session === null ? null : (this.#keyBySession.get(session) ?? null);
  }

  #onStatementStarted({ session }: Pick<NoteOf<'statement'>, 'session'>): void {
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

  /** A statement leaves: the next of what is under way, the first of something later, or the same again. */
  #onQuerySent(from: ActorId, { session, statement }: SessionStatement): void {
    const current = this.#inFlight.get(session);
    if (current && isSameStatement(current.submission.statements[current.index + 1], statement)) {
      this.#inFlight.set(session, { submission: current.submission, index: current.index + 1 });
      return;
    }
    const queue = this.#queued.get(from) ?? [];
    // What stands before it was dropped, or went with a connection that broke.
    const index = queue.findIndex(({ statements }) => isSameStatement(statements[0], statement));
    const isRetry =
      current && isSameStatement(current.submission.statements[current.index], statement);
    const submission = queue[index];
    if (submission === undefined || (isRetry && index > 0)) return;
    this.#queued.set(from, queue.slice(index + 1));
    this.#inFlight.set(session, { submission, index: 0 });
  }
}
