import { type Database, sessionOf } from '../database.ts';
import { type Session, type StatementPhase, sessionWith, transactionWith } from '../session.ts';
import type { Statement } from '../statements/statement.ts';
import { isSameName } from '../statements/table.ts';
import { releaseLocks, usesInnodbLocking } from './locks.ts';
import { enterPhase, type StatementStep } from './mini-transaction.ts';
import { failStatement, replyPhase } from './outcome.ts';

/**
 * Runs SAVEPOINT, ROLLBACK TO or RELEASE SAVEPOINT. Savepoints exist only in memory; ROLLBACK TO
 * restores rows from their undo records.
 */
export function runSavepointStatement(
  db: Database,
  session: Session,
  {
    kind,
    name,
  }: Extract<Statement, { readonly kind: 'savepoint' | 'rollback-to' | 'release-savepoint' }>,
): StatementStep {
  const { txn } = session;
  const followsInnodb = usesInnodbLocking(db, session.id);
  if (!txn && followsInnodb && kind === 'savepoint')
    return enterPhase(
      db,
      session,
      replyPhase('A savepoint has no effect outside a transaction: run BEGIN first.'),
    );
  if (!txn) return failStatement(db, session, 'No transaction is open: run BEGIN first.');
  const at = txn.savepoints.findLastIndex((each) => isSameName(each.name, name));
  const found = txn.savepoints[at];
  const withSavepoints = (savepoints: typeof txn.savepoints): Session =>
    sessionWith(session, { txn: transactionWith(txn, { savepoints }) });
  if (kind === 'savepoint') {
    const others = txn.savepoints.filter((each) => each !== found);
    const isAtStart = followsInnodb && !txn.hasRead && !txn.ledger;
    return enterPhase(
      db,
      withSavepoints([...others, { name, at: txn.last, isAtStart }]),
      replyPhase(`Savepoint ${name} set.`),
    );
  }
  if (found === undefined) return failStatement(db, session, `Savepoint ${name} does not exist.`);
  if (kind === 'release-savepoint') {
    return enterPhase(
      db,
      withSavepoints(txn.savepoints.slice(0, at)),
      replyPhase(`Savepoint ${name} released.`),
    );
  }
  const reply = replyPhase(`Rolled back to savepoint ${name}.`);
  const savepoints = txn.savepoints.slice(0, at + 1);
  if (found.isAtStart && txn.last === null) {
    // InnoDB joins a transaction when it first uses a table. To reach an earlier savepoint, MySQL
    // rolls back InnoDB's whole transaction, which releases its locks and its read view.
    const next = releaseLocks(db, session.id);
    const restarted = transactionWith(txn, {
      locks: null,
      ledger: null,
      tables: [],
      gaps: [],
      view: null,
      hasRead: false,
      savepoints,
    });
    return enterPhase(next, sessionWith(sessionOf(next, session.id), { txn: restarted }), reply);
  }
  const nextPhase: StatementPhase = found.isAtStart ? { kind: 'start' } : reply;
  const undo: StatementPhase = { kind: 'undo', to: found.at, endsTransaction: false, nextPhase };
  return enterPhase(db, withSavepoints(savepoints), undo);
}
