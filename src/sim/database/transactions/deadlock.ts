import { formatList } from '../../../text/format.ts';
import { type Database, sessionOf } from '../database.ts';
import type { SessionId } from '../ids.ts';
import type { SessionWait } from '../session.ts';
import { get } from '../sorted-map.ts';
import { FIRST_CONSOLE_SESSION } from '../statements/connections.ts';
import { suspendSession } from './locks.ts';
import { type StatementProgress, waitStep } from './mini-transaction.ts';
import { abortTransaction } from './outcome.ts';
import { isUndoPinnedBy } from './undo-space.ts';

/**
 * Puts a session to sleep until a row is free, unless that would close a ring of waits: then the youngest
 * transaction of the ring is rolled back, and its session hears why.
 */
export function waitForRowLock(db: Database, id: SessionId, wait: SessionWait): StatementProgress {
  const cycle = findWaitCycle(db, id, wait);
  if (cycle === null) return waitStep(db, id, wait);
  const victim = youngestSession(db, cycle);
  const sentence = deadlockMessage(db, cycle, wait, victim);
  const nextDb = victim === id ? db : suspendSession(db, sessionOf(db, id), wait);
  return { kind: 'deadlock', db: abortTransaction(nextDb, victim, sentence), victim, sentence };
}

/**
 * The sessions that would wait for each other in a ring if this one began to wait, itself first; null
 * when there is none. A session waits for one lock and a lock has one holder, so the way is a line. Who
 * waits for undo space that only the others' transactions keep is in the ring as well.
 */
function findWaitCycle(
  db: Database,
  id: SessionId,
  wait: SessionWait,
): readonly SessionId[] | null {
  const cycle: SessionId[] = [id];
  let next: SessionWait | undefined = wait;
  while (next?.reason === 'row-lock') {
    const holder: SessionId | undefined = get(db.locks, next.lock)?.holder;
    if (holder === id) return cycle;
    if (holder === undefined || cycle.includes(holder)) return null;
    cycle.push(holder);
    next = get(db.sessions, holder)?.waiting?.wait;
  }
  return next?.reason === 'undo-full' && isUndoPinnedBy(db, next.group, cycle) ? cycle : null;
}

/** Of sessions in a ring, the one whose transaction began last. */
function youngestSession(db: Database, cycle: readonly SessionId[]): SessionId {
  const startOrder = (id: SessionId): number => get(db.sessions, id)?.txn?.age ?? 0;
  return cycle.reduce((youngest, each) =>
    startOrder(each) > startOrder(youngest) ? each : youngest,
  );
}

/** Console sessions are numbered like their tabs. The workload's connections have no tab. */
const sessionLabel = (id: SessionId): string =>
  id < FIRST_CONSOLE_SESSION
    ? `application connection ${id}`
    : `session ${id - FIRST_CONSOLE_SESSION + 1}`;

/** Why a transaction was chosen to end, in a sentence. */
function deadlockMessage(
  db: Database,
  cycle: readonly SessionId[],
  wait: SessionWait,
  victim: SessionId,
): string {
  const lines = cycle.map((id, i) => {
    const sessionWait = i === 0 ? wait : get(db.sessions, id)?.waiting?.wait;
    if (sessionWait?.reason !== 'row-lock') return `${sessionLabel(id)} is waiting for undo space`;
    return `${sessionLabel(id)} is waiting for row ${sessionWait.key} of ${sessionWait.table}`;
  });
  return `Deadlock: ${formatList(lines)}. The newest transaction, in ${sessionLabel(victim)}, was rolled back. Run it again.`;
}
