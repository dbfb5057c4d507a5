import { type Database, withPhase, withSession } from '../database.ts';
import { type Session, type StatementPhase, sessionWith, transactionWith } from '../session.ts';
import type { Statement } from '../statements/statement.ts';
import { isSameName } from '../statements/table.ts';
import { continueStep, type StatementStep } from './mini-transaction.ts';
import { failStatement, messageResult } from './outcome.ts';

const replyPhase = (message: string): StatementPhase => ({
  kind: 'reply',
  result: messageResult(message),
});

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
  const enterPhase = (updated: Session, phase: StatementPhase): StatementStep =>
    continueStep(withSession(db, withPhase(updated, phase)));
  if (!txn) return failStatement(db, session, 'No transaction is open: run BEGIN first.');
  const at = txn.savepoints.findLastIndex((each) => isSameName(each.name, name));
  const found = txn.savepoints[at];
  const withSavepoints = (savepoints: typeof txn.savepoints): Session =>
    sessionWith(session, { txn: transactionWith(txn, { savepoints }) });
  if (kind === 'savepoint') {
    const others = txn.savepoints.filter((each) => each !== found);
    return enterPhase(
      withSavepoints([...others, { name, at: txn.last }]),
      replyPhase(`Savepoint ${name} set.`),
    );
  }
  if (found === undefined) return failStatement(db, session, `Savepoint ${name} does not exist.`);
  if (kind === 'release-savepoint') {
    return enterPhase(
      withSavepoints(txn.savepoints.slice(0, at)),
      replyPhase(`Savepoint ${name} released.`),
    );
  }
  const nextPhase = replyPhase(`Rolled back to savepoint ${name}.`);
  const undo: StatementPhase = { kind: 'undo', to: found.at, endsTransaction: false, nextPhase };
  return enterPhase(withSavepoints(txn.savepoints.slice(0, at + 1)), undo);
}
