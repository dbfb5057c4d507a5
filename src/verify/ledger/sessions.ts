import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import type { ReadConsistency } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Envelope } from '../../sim/engine/happening.ts';

/** What a replica has promised a session, by what its client asked and was told. */
interface Promised {
  level: ReadConsistency | '';
  /** What it asked last. */
  query: QueryMessage;
  /** Its last commit through this replica. */
  own: Lsn;
  /** The last commit that anybody had been told of when it asked for its present read view. */
  anybodys: Lsn;
  /** `viewing` once its transaction has a read view, which it keeps. */
  transaction: 'none' | 'begun' | 'viewing';
}

/** Sessions that have asked a replica for a read consistency. */
export class SessionConsistencyTracker {
  readonly #promised = new Map<ActorId, Map<SessionId, Promised>>();

  at(replica: ActorId, session: SessionId | null): Promised | undefined {
    return session === null ? undefined : this.#promised.get(replica)?.get(session);
  }

  onQuery({ to, message: query }: Envelope<QueryMessage>, acknowledged: Lsn): void {
    const { session, statement } = query;
    const tracked = this.at(to, session);
    if (tracked) {
      tracked.query = query;
      if (tracked.transaction !== 'viewing') tracked.anybodys = acknowledged;
    } else if (statement.kind === 'set-consistency') {
      const fresh: Promised = { level: '', query, own: 0, anybodys: 0, transaction: 'none' };
      this.#promised.set(to, new Map(this.#promised.get(to)).set(session, fresh));
    }
  }

  onReply({ from, message: { session, commit, result } }: Envelope<QueryReply>): void {
    const tracked = this.at(from, session);
    if (!tracked) return;
    const { statement } = tracked.query;
    if (commit !== null) tracked.own = commit.lsn;
    // One that fails may have taken the view nevertheless.
    if (statement.kind === 'select' && !statement.lock && tracked.transaction === 'begun')
      tracked.transaction = 'viewing';
    if (result !== null) succeeded(tracked);
  }

  /** A replica that becomes the writer ends its connections. */
  promoted(replica: ActorId): void {
    this.#promised.delete(replica);
  }
}

function succeeded(tracked: Promised): void {
  const { statement } = tracked.query;
  if (statement.kind === 'begin') tracked.transaction = statement.snapshot ? 'viewing' : 'begun';
  if (statement.kind === 'commit' || statement.kind === 'rollback') tracked.transaction = 'none';
  if (statement.kind !== 'set-consistency') return;
  tracked.level = statement.level;
  if (statement.level === '') tracked.own = 0;
}
