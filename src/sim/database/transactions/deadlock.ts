import { formatList } from '../../../text/format.ts';
import { type Database, sessionOf } from '../database.ts';
import type { Key, SessionId } from '../ids.ts';
import type { SessionWait } from '../session.ts';
import { forEachEntry, get } from '../sorted-map.ts';
import { FIRST_CONSOLE_SESSION, isConsoleSession } from '../statements/connections.ts';
import type { Table } from '../statements/table.ts';
import {
  blockersOf,
  endWait,
  findRowLockConflict,
  suspendSession,
  usesInnodbLocking,
} from './locks.ts';
import {
  continueStep,
  type StatementProgress,
  type StatementStep,
  waitStep,
} from './mini-transaction.ts';
import { abortTransaction } from './outcome.ts';
import { isUndoPinnedBy } from './undo-space.ts';

/** Makes the session wait if it cannot get an exclusive lock on the row. It does not take the lock. */
export function waitIfLocked(db: Database, id: SessionId, table: Table, key: Key): StatementStep {
  const wait = findRowLockConflict(db, id, table, key);
  return wait === null ? continueStep(db) : waitForRowLock(db, id, wait);
}

/** Makes the session wait for the first lock on the tables that another one holds, if any. */
export function waitForTableLocks(
  db: Database,
  id: SessionId,
  tables: readonly Table[],
): StatementProgress | null {
  let wait: SessionWait | null = null;
  for (const table of tables)
    forEachEntry(db.locks, (name, { key }) => {
      if (name.startsWith(`${table.root}/`)) wait ??= findRowLockConflict(db, id, table, key);
    });
  return wait && waitForRowLock(db, id, wait);
}

/**
 * Suspends a session until a row lock is free. If waiting would cause a deadlock, aborts one of the
 * transactions in the cycle with a deadlock error.
 */
export function waitForRowLock(db: Database, id: SessionId, wait: SessionWait): StatementProgress {
  const cycle = findWaitCycle(db, [id], wait);
  if (cycle === null) return waitStep(db, id, wait);
  const { victim, label } = usesInnodbLocking(db, cycle.find(isConsoleSession) ?? id)
    ? chooseVictim(db, cycle)
    : {
        victim: youngestSession(db, cycle),
        label: 'The newest transaction',
      };
  const sentence = `Deadlock: ${describeCycle(db, cycle, wait)}. ${label}, in ${sessionLabel(victim)}, was rolled back. Run it again.`;
  let next = abortTransaction(
    victim === id ? db : suspendSession(db, sessionOf(db, id), wait),
    victim,
    sentence,
  );
  // A request for a lock with several holders can close several cycles. It is then repeated, so
  // that each cycle gets a victim.
  if (db.innodbLocking && victim !== id && findWaitCycle(next, [id], wait))
    next = endWait(next, id);
  return { kind: 'deadlock', db: next, victim, sentence };
}

/**
 * Extends a chain of waiting sessions, the last of which has the given `wait`, until it leads back
 * to the first. Returns that cycle, or null if there is none.
 *
 * A chain without a lock cycle is also a deadlock if its last session waits for undo space that
 * cannot be purged until the chain's own transactions end.
 */
function findWaitCycle(
  db: Database,
  chain: readonly [SessionId, ...SessionId[]],
  wait: SessionWait | undefined,
): readonly SessionId[] | null {
  if (wait?.reason === 'undo-full') return isUndoPinnedBy(db, wait.group, chain) ? chain : null;
  for (const blocker of blockersOf(db, chain.at(-1) ?? chain[0], wait)) {
    if (blocker === chain[0]) return chain;
    if (chain.includes(blocker)) continue;
    const cycle = findWaitCycle(db, [...chain, blocker], get(db.sessions, blocker)?.waiting?.wait);
    if (cycle !== null) return cycle;
  }
  return null;
}

function youngestSession(db: Database, cycle: readonly SessionId[]): SessionId {
  const startOrder = (id: SessionId): number => get(db.sessions, id)?.txn?.age ?? 0;
  return cycle.reduce((youngest, each) =>
    startOrder(each) > startOrder(youngest) ? each : youngest,
  );
}

/**
 * Returns a session's name for error messages. Console sessions are numbered like their tabs in the
 * SQL console.
 */
export const sessionLabel = (id: SessionId): string =>
  isConsoleSession(id)
    ? `session ${id - FIRST_CONSOLE_SESSION + 1}`
    : `application connection ${id}`;

function describeCycle(db: Database, cycle: readonly SessionId[], wait: SessionWait): string {
  const lines = cycle.map((id, i) => {
    const sessionWait = i === 0 ? wait : get(db.sessions, id)?.waiting?.wait;
    if (sessionWait?.reason !== 'row-lock') return `${sessionLabel(id)} is waiting for undo space`;
    return `${sessionLabel(id)} is waiting for row ${sessionWait.key} of ${sessionWait.table}`;
  });
  return formatList(lines);
}

/** Lock structures assumed for a session that does not count them: table, rows and request. */
const DEFAULT_STRUCTURES = 3;

/** InnoDB's measure of a transaction's size: its undo entries plus its lock structures. */
function weightOf(db: Database, id: SessionId): number {
  const { txn } = sessionOf(db, id);
  return txn ? txn.changes - txn.undone + (txn.ledger?.structures.length ?? DEFAULT_STRUCTURES) : 0;
}

/**
 * Chooses the transaction to roll back in a deadlock: the smallest or, among equals, the one that
 * began waiting last. That is the first of `cycle`, whose request closed the cycle. The label starts
 * a sentence of the error message.
 */
function chooseVictim(
  db: Database,
  cycle: readonly SessionId[],
): { readonly victim: SessionId; readonly label: string } {
  const minWeight = Math.min(...cycle.map((id) => weightOf(db, id)));
  const smallest = cycle.filter((id) => weightOf(db, id) === minWeight);
  const waitOrder = [...db.waiting, cycle[0]];
  const victim = smallest.reduce((a, b) => (waitOrder.indexOf(b) > waitOrder.indexOf(a) ? b : a));
  const label =
    smallest.length === cycle.length
      ? 'The transaction that began waiting last'
      : 'The transaction with the fewest changes and locks';
  return { victim, label };
}
