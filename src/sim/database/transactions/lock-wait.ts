import type { Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import { type Database, sessionOf, withSession } from '../database.ts';
import type { SessionId } from '../ids.ts';
import { scheduleSessionAfter } from '../schedule-session.ts';
import { type Session, type SessionWait, sessionWith } from '../session.ts';
import { wakeSession } from './locks.ts';
import { enterPhase, type StatementStep } from './mini-transaction.ts';
import { failStatement, messageResult } from './outcome.ts';

/** The default of `innodb_lock_wait_timeout` (MySQL Reference Manual). */
export const DEFAULT_LOCK_WAIT_TIMEOUT_S = 50;
const SECOND_US = 1_000_000;

export function setLockWaitTimeout(db: Database, session: Session, seconds: number): StatementStep {
  const result = messageResult(`Lock wait timeout set to ${seconds} s for this session.`);
  const updated = sessionWith(session, { lockWaitS: seconds });
  return enterPhase(db, updated, { kind: 'reply', result });
}

/**
 * Sets the deadline of a session that is waiting for a row lock, and schedules the session to run
 * at that time. An earlier wake-up replaces the timer. DROP and TRUNCATE get no deadline, because
 * in MySQL they wait for a metadata lock, whose timeout is one year.
 */
export function armLockWaitTimeout(db: Database, id: SessionId, atUs: Micros, effects: Effect[]) {
  const session = sessionOf(db, id);
  const { waiting, work, lockWaitS } = session;
  if (waiting === null || work?.phase.kind === 'start') return db;
  const untilUs = waiting.untilUs ?? atUs + (lockWaitS ?? DEFAULT_LOCK_WAIT_TIMEOUT_S) * SECOND_US;
  effects.push(scheduleSessionAfter(id, untilUs - atUs));
  return withSession(db, sessionWith(session, { waiting: { ...waiting, untilUs } }));
}

/**
 * Fails and rolls back the statement whose lock wait timed out. An explicit transaction stays open.
 */
export function onLockWaitTimeout(before: Database, id: SessionId, wait: SessionWait): Database {
  const db = wakeSession(before, id);
  const session = sessionOf(db, id);
  const rowLabel = wait.reason === 'row-lock' ? `row ${wait.key} of ${wait.table}` : 'a row';
  const suffix = session.txn?.explicit ? ', but its transaction is still open' : '';
  const problem = `Lock wait timeout exceeded: ${rowLabel} was still locked after ${session.lockWaitS ?? DEFAULT_LOCK_WAIT_TIMEOUT_S} s. The statement was rolled back${suffix}.`;
  return failStatement(db, session, problem).db;
}
