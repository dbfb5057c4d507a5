import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import type { ReadConsistency } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import { isQuit } from './application-tracker.ts';

/**
 * The consistency requirements of one session on a replica, derived from its requests and replies.
 */
interface TrackedSession {
  level: ReadConsistency | '';
  query: QueryMessage;
  /** The LSN of the session's last commit through this replica. */
  ownCommitLsn: Lsn;
  /**
   * The highest commit LSN acknowledged to any client when the session requested its current read
   * view.
   */
  globalCommitLsn: Lsn;
  /** Once a transaction has taken its read view, it keeps that view until it ends. */
  transaction: 'none' | 'started' | 'has-read-view';
}

/** Tracks the sessions that have set a read consistency level on a replica. */
export class SessionConsistencyTracker {
  readonly #sessions = new Map<ActorId, Map<SessionId, TrackedSession>>();

  get(replica: ActorId, session: SessionId | null): TrackedSession | undefined {
    return session === null ? undefined : this.#sessions.get(replica)?.get(session);
  }

  onQuery({ to, message: query }: Envelope<QueryMessage>, maxAckedLsn: Lsn): void {
    const { session, statement } = query;
    const tracked = this.get(to, session);
    if (isQuit(statement)) this.#sessions.get(to)?.delete(session);
    else if (tracked) {
      tracked.query = query;
      if (tracked.transaction !== 'has-read-view') tracked.globalCommitLsn = maxAckedLsn;
    } else if (statement.kind === 'set-consistency') {
      const fresh: TrackedSession = {
        level: '',
        query,
        ownCommitLsn: 0,
        globalCommitLsn: 0,
        transaction: 'none',
      };
      this.#sessions.set(to, new Map(this.#sessions.get(to)).set(session, fresh));
    }
  }

  onReply({ from, message: { session, commit, result } }: Envelope<QueryReply>): void {
    const tracked = this.get(from, session);
    if (!tracked) return;
    const { statement } = tracked.query;
    if (commit !== null) tracked.ownCommitLsn = commit.lsn;
    // A SELECT may take the transaction's read view even if it fails.
    if (statement.kind === 'select' && !statement.lock && tracked.transaction === 'started')
      tracked.transaction = 'has-read-view';
    if (result !== null) applySuccessfulQuery(tracked);
  }

  /** Removes a replica's sessions, because it closes its connections when it is promoted. */
  onPromoted(replica: ActorId): void {
    this.#sessions.delete(replica);
  }
}

function applySuccessfulQuery(tracked: TrackedSession): void {
  const { statement } = tracked.query;
  if (statement.kind === 'begin')
    tracked.transaction = statement.snapshot ? 'has-read-view' : 'started';
  if (statement.kind === 'commit' || statement.kind === 'rollback') tracked.transaction = 'none';
  if (statement.kind !== 'set-consistency') return;
  tracked.level = statement.level;
  if (statement.level === '') tracked.ownCommitLsn = 0;
}
