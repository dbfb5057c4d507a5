import { formatCount } from '../../../../text/format.ts';
import { type SessionId, SYSTEM_TXN, type TxnId } from '../../../database/ids.ts';
import { clientOfSession, isConsoleSession } from '../../../database/statements/connections.ts';
import type { SqlNote } from '../../notes/notes-sql.ts';
import { clientDisplayName } from '../actor-name.ts';
import { appendTruncated } from '../format.ts';
import type { NoteNarrators } from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

/**
 * Returns the display name of a session's client. Negative session IDs belong to crash recovery.
 */
export function sessionDisplayName(session: SessionId | null): string {
  if (session === null) return 'app';
  return session < 0 ? 'Recovery' : clientDisplayName(clientOfSession(session));
}

/**
 * Returns a transaction's display name. `SYSTEM_TXN`, which performs page splits and purge, is
 * shown as "the engine".
 */
export const txnDisplayName = (txn: TxnId): string =>
  txn === SYSTEM_TXN ? 'the engine' : `txn ${txn}`;

export const SQL_NARRATORS: NoteNarrators<SqlNote['type']> = {
  statement: ({ instance, session, text }, { nameOf, notes }) => ({
    glyph: 'sql',
    sentence: appendTruncated(
      `${isConsoleSession(session) ? 'You' : sessionDisplayName(session)} to ${nameOf(instance)}: `,
      text,
    ),
    why: notes.some(({ type }) => type === 'forwarded')
      ? `${sessionDisplayName(session)} has write forwarding turned on.`
      : `${nameOf(instance)} runs ${sessionDisplayName(session)}’s statement on pages in its own buffer cache.`,
    rule: PUBLISHED_RULES.cacheFirst,
  }),
  'transaction-begun': ({ txn, session }, { reporter }) => ({
    glyph: 'sql',
    sentence: `${sessionDisplayName(session)} begins ${txnDisplayName(txn)}`,
    why: 'A transaction gets its ID when it makes its first change. Until then, it has nothing to undo.',
    rule: PUBLISHED_RULES.isolationInEngine,
    refs: { txns: [txn], instances: [reporter] },
  }),
  'lock-wait': ({ session, txn, holder, what }, { reporter }) => ({
    glyph: 'wait',
    sentence: appendTruncated(
      `${sessionDisplayName(session)} waits for ${txnDisplayName(holder)}: `,
      what,
    ),
    why: `Transaction ${txn} needs a row lock that transaction ${holder} holds until it ends.`,
    rule: PUBLISHED_RULES.engineDecides,
    refs: { txns: [txn, holder], instances: [reporter] },
  }),
  deadlock: ({ victim, txn, sentence }, { reporter }) => ({
    glyph: 'fail',
    sentence: appendTruncated(`${sessionDisplayName(victim)} is the deadlock victim: `, sentence),
    why: `The transactions are waiting for each other’s locks. Rolling back transaction ${txn} breaks the cycle.`,
    rule: PUBLISHED_RULES.engineDecides,
    refs: { txns: [txn], instances: [reporter] },
  }),
  'rolled-back': ({ txn, session }, { reporter }) => ({
    glyph: 'sql',
    sentence: `${sessionDisplayName(session)} rolled back ${txnDisplayName(txn)}`,
    why: 'Its changes are reversed from their undo records, and the reversal is logged as ordinary redo.',
    rule: PUBLISHED_RULES.isolationInEngine,
    refs: { txns: [txn], instances: [reporter] },
  }),
  'statement-failed': ({ instance, session, problem }, { nameOf }) => ({
    glyph: 'fail',
    sentence: appendTruncated(`${sessionDisplayName(session)} gets an error: `, problem),
    why: `${nameOf(instance)} reports the error itself. Storage never checks statements.`,
    rule: PUBLISHED_RULES.engineDecides,
  }),
  replied: ({ instance, session, rows }, { nameOf }) => ({
    glyph: 'sql',
    sentence: `${nameOf(instance)} returns ${formatCount(rows, 'row')} to ${sessionDisplayName(session)}`,
    why: `${nameOf(instance)} found every page that it needed in its buffer cache, or read it from storage.`,
    rule: PUBLISHED_RULES.cacheFirst,
  }),
};
