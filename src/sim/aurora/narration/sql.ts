import { formatCount } from '../../../text/format.ts';
import { type SessionId, SYSTEM_TXN, type TxnId } from '../../database/ids.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { SqlNote } from '../notes/notes-sql.ts';
import { RULES } from './rules.ts';
import type { Tellers } from './told.ts';
import { withText } from './words.ts';

/** A session as its client is called on screen; recovery's own are negative. */
export function sessionName(session: SessionId | null): string {
  if (session === null) return 'app';
  return session < 0 ? 'Recovery' : clientOfSession(session);
}

/** A transaction as it is called on screen; number 0 owns splits and purge. */
export const txnName = (txn: TxnId): string => (txn === SYSTEM_TXN ? 'the engine' : `txn ${txn}`);

/** Statements and transactions, at an instance. */
export const SQL: Tellers<SqlNote['type']> = {
  statement: ({ instance, session, text }, { nameOf, notes }) => ({
    glyph: 'sql',
    sentence: withText(`${sessionName(session)} to ${nameOf(instance)}: `, text),
    why: notes.some(({ type }) => type === 'forwarded')
      ? 'This session has write forwarding turned on.'
      : `${nameOf(instance)} runs the statement on pages in its own buffer cache.`,
    rule: RULES.cacheFirst,
    refs: { instances: [instance] },
  }),
  'transaction-begun': ({ txn, session }, { at }) => ({
    glyph: 'sql',
    sentence: `${sessionName(session)} begins ${txnName(txn)}`,
    why: 'A transaction gets its ID when it makes its first change. Until then, it has nothing to undo.',
    rule: RULES.isolationInEngine,
    refs: { txns: [txn], instances: [at] },
  }),
  'lock-wait': ({ session, txn, holder, what }, { at }) => ({
    glyph: 'wait',
    sentence: withText(`${sessionName(session)} waits for ${txnName(holder)}: `, what),
    why: `Transaction ${txn} needs a row lock that transaction ${holder} holds until it ends.`,
    rule: RULES.engineDecides,
    refs: { txns: [txn, holder], instances: [at] },
  }),
  deadlock: ({ victim, txn, sentence }, { at }) => ({
    glyph: 'fail',
    sentence: withText(`${sessionName(victim)} is the deadlock victim: `, sentence),
    why: `The transactions are waiting for each other’s locks. Rolling back transaction ${txn} breaks the cycle.`,
    rule: RULES.engineDecides,
    refs: { txns: [txn], instances: [at] },
  }),
  'rolled-back': ({ txn, session }, { at }) => ({
    glyph: 'sql',
    sentence: `${sessionName(session)} rolled back ${txnName(txn)}`,
    why: 'Its changes are reversed from their undo records, and the reversal is logged as ordinary redo.',
    rule: RULES.isolationInEngine,
    refs: { txns: [txn], instances: [at] },
  }),
  'statement-failed': ({ instance, session, problem }, { nameOf }) => ({
    glyph: 'fail',
    sentence: withText(`${sessionName(session)} gets an error: `, problem),
    why: `${nameOf(instance)} reports the error itself. Storage never checks statements.`,
    rule: RULES.engineDecides,
    refs: { instances: [instance] },
  }),
  replied: ({ instance, session, rows }, { nameOf }) => ({
    glyph: 'sql',
    sentence: `${nameOf(instance)} returns ${formatCount(rows, 'row')} to ${sessionName(session)}`,
    why: `${nameOf(instance)} found every page that it needed in its buffer cache, or read it from storage.`,
    rule: RULES.cacheFirst,
    refs: { instances: [instance] },
  }),
};
