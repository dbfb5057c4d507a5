import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { QueryMessage } from '../../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-happening.ts';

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

const sameStatement = (a: Statement | undefined, b: Statement): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/**
 * Tells what each connection is at, by what its client was given and when: on two systems under the same load
 * this names the same work, whatever number either database gives to its transaction.
 */
export class Submissions {
  readonly #waiting = new Map<string, Submission[]>();
  readonly #inFlight = new Map<SessionId, InFlightStatement>();
  readonly #served = new Map<SessionId, string>();
  #lastUs: Micros = -1;
  #inThisMicrosecond = 0;

  read({ envelope, accepted, timeUs, sent, notes }: AuroraEvent | BaselineEvent): void {
    if (envelope.type === 'SUBMIT' && accepted)
      this.#onSubmit(envelope.to, envelope.message.statements, timeUs);
    // What a patched writer hands to itself was asked before.
    for (const each of sent)
      if (each.type === 'QUERY' && each.from !== each.to)
        this.#onQuerySent(each.from, each.message);
    for (const note of notes) if (note.type === 'statement') this.#begun(note);
  }

  /** The name of what an instance does for a connection, or has done last; null when nobody knows who asked. */
  keyOf(session: SessionId | null): string | null {
    return session === null ? null : (this.#served.get(session) ?? null);
  }

  #begun({ session }: Pick<NoteOf<'statement'>, 'session'>): void {
    const inFlight = this.#inFlight.get(session);
    if (inFlight) this.#served.set(session, `${inFlight.submission.key} ${inFlight.index}`);
  }

  #onSubmit(to: ActorId, statements: readonly Statement[], atUs: Micros): void {
    this.#inThisMicrosecond = atUs === this.#lastUs ? this.#inThisMicrosecond + 1 : 0;
    this.#lastUs = atUs;
    const key = `${to} ${atUs} ${this.#inThisMicrosecond}`;
    const waiting = this.#waiting.get(to) ?? [];
    waiting.push({ key, statements });
    this.#waiting.set(to, waiting);
  }

  /** A statement leaves: the next of what is under way, the first of something later, or the same again. */
  #onQuerySent(from: ActorId, { session, statement }: SessionStatement): void {
    const now = this.#inFlight.get(session);
    if (now && sameStatement(now.submission.statements[now.index + 1], statement)) {
      this.#inFlight.set(session, { submission: now.submission, index: now.index + 1 });
      return;
    }
    const waiting = this.#waiting.get(from) ?? [];
    // What stands before it was dropped, or went with a connection that broke.
    const at = waiting.findIndex(({ statements }) => sameStatement(statements[0], statement));
    const repeats = now && sameStatement(now.submission.statements[now.index], statement);
    const submission = waiting[at];
    if (submission === undefined || (repeats && at > 0)) return;
    this.#waiting.set(from, waiting.slice(at + 1));
    this.#inFlight.set(session, { submission, index: 0 });
  }
}
