import type { Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import { type Database, inPhase, sessionOf, withSession } from '../database.ts';
import type { SessionId } from '../ids.ts';
import { type Session, sessionWith, type Wait } from '../session.ts';
import { runIn } from '../turn.ts';
import { awake } from './locks.ts';
import { on, type Step } from './mini-transaction.ts';
import { failed, messageResult } from './outcome.ts';

/** The default of `innodb_lock_wait_timeout` (MySQL Reference Manual). */
export const LOCK_WAIT_S = 50;
const SECOND_US = 1_000_000;

export function setLockWait(db: Database, session: Session, seconds: number): Step {
  const result = messageResult(`Lock wait timeout set to ${seconds} s for this session.`);
  const updated = sessionWith(session, { lockWaitS: seconds });
  return on(withSession(db, inPhase(updated, { kind: 'reply', result })));
}

/**
 * A session that has come to wait for a row gets its deadline, and a turn then, which an earlier one replaces. DROP and
 * TRUNCATE get none: in MySQL they wait for a lock of another kind, for a year.
 */
export function withDeadline(db: Database, id: SessionId, atUs: Micros, effects: Effect[]) {
  const session = sessionOf(db, id);
  const { waiting, work, lockWaitS } = session;
  if (waiting === null || work?.phase.kind === 'start') return db;
  const untilUs = waiting.untilUs ?? atUs + (lockWaitS ?? LOCK_WAIT_S) * SECOND_US;
  effects.push(runIn(id, untilUs - atUs));
  return withSession(db, sessionWith(session, { waiting: { ...waiting, untilUs } }));
}

/** The wait has lasted too long: the statement is taken back, and its transaction goes on. */
export function timedOut(before: Database, id: SessionId, wait: Wait): Database {
  const db = awake(before, id);
  const session = sessionOf(db, id);
  const what = wait.reason === 'row-lock' ? `row ${wait.key} of ${wait.table}` : 'a row';
  const rest = session.txn?.explicit ? ', but its transaction is still open' : '';
  const problem = `Lock wait timeout exceeded: ${what} was still locked after ${session.lockWaitS ?? LOCK_WAIT_S} s. The statement was rolled back${rest}.`;
  return failed(db, session, problem).db;
}
