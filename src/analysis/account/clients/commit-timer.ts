import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { QueryMessage } from '../../../sim/aurora/messages/messages.ts';
import type { Lsn, SessionId } from '../../../sim/database/ids.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { WRITE_STATEMENT_KINDS } from '../../requests/write/write-lifecycle.ts';
import type { Commit } from './experience.ts';

/** Pairs each confirmation of a commit with the statement from which the picture times it too. */
export class CommitTimer {
  #statements = new Map<SessionId | null, Pick<Commit, 'sentUs' | 'arrivalCount'>>();
  /** The writer's waits for the commits whose replies are in flight. */
  #waits = new Map<Lsn, Micros>();

  copy(): CommitTimer {
    const copy = new CommitTimer();
    copy.#statements = new Map(this.#statements);
    copy.#waits = new Map(this.#waits);
    return copy;
  }

  /** Takes every event in order, and returns the commit that it confirms to a client, if any. */
  read(event: AuroraEvent): Commit | undefined {
    const { envelope, notes, timeUs, n } = event;
    for (const note of notes)
      if (note.type === 'commit-returned') this.#waits.set(note.lsn, note.waitedUs);
    // A patched writer resends the queries that it has held to itself.
    if (envelope.type === 'QUERY' && envelope.from !== envelope.to)
      this.#readQuery(envelope.message, event);
    if (envelope.type !== 'REPLY' || !envelope.message.commit) return undefined;
    const { session, commit } = envelope.message;
    const [value, statement] = [this.#waits.get(commit.lsn), this.#statements.get(session)];
    this.#waits.delete(commit.lsn);
    this.#statements.delete(session);
    if (value === undefined) return undefined;
    const { sentUs = envelope.sentUs - value, arrivalCount = null } = statement ?? {};
    return {
      timeUs,
      n,
      value,
      sentUs,
      arrivalCount,
      txn: commit.txn,
      lsn: commit.lsn,
      beganUs: sentUs,
    };
  }

  /**
   * The workload's transaction counts from its last change of a row. The user may pause within a
   * transaction, so a typed one counts from its COMMIT.
   */
  #readQuery(
    { session, statement: { kind } }: QueryMessage,
    { envelope, count }: AuroraEvent,
  ): void {
    const changesRows = WRITE_STATEMENT_KINDS.includes(kind);
    if (!changesRows && !isConsoleSession(session)) return;
    const arrivalCount = changesRows || kind === 'commit' ? count : null;
    this.#statements.set(session, { sentUs: envelope.sentUs, arrivalCount });
  }
}
