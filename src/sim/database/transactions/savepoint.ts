import { type Database, inPhase, withSession } from '../database.ts';
import { type Phase, type Session, sessionWith, transactionWith } from '../session.ts';
import type { Statement } from '../statements/statement.ts';
import { sameName } from '../statements/table.ts';
import { on, type Step } from './mini-transaction.ts';
import { failed, messageResult } from './outcome.ts';

const reply = (message: string): Phase => ({ kind: 'reply', result: messageResult(message) });

/** SAVEPOINT and what leads back to one: only what is in memory changes, and rows by their undo. */
export function save(
  db: Database,
  session: Session,
  {
    kind,
    name,
  }: Extract<Statement, { readonly kind: 'savepoint' | 'rollback-to' | 'release-savepoint' }>,
): Step {
  const { txn } = session;
  const into = (updated: Session, phase: Phase): Step =>
    on(withSession(db, inPhase(updated, phase)));
  if (!txn) return failed(db, session, 'No transaction is open: run BEGIN first.');
  const at = txn.savepoints.findLastIndex((each) => sameName(each.name, name));
  const found = txn.savepoints[at];
  const withPoints = (savepoints: typeof txn.savepoints): Session =>
    sessionWith(session, { txn: transactionWith(txn, { savepoints }) });
  if (kind === 'savepoint') {
    const others = txn.savepoints.filter((each) => each !== found);
    return into(withPoints([...others, { name, at: txn.last }]), reply(`Savepoint ${name} set.`));
  }
  if (found === undefined) return failed(db, session, `Savepoint ${name} does not exist.`);
  if (kind === 'release-savepoint') {
    return into(withPoints(txn.savepoints.slice(0, at)), reply(`Savepoint ${name} released.`));
  }
  const onward = reply(`Rolled back to savepoint ${name}.`);
  const undo: Phase = { kind: 'undo', to: found.at, whole: false, onward };
  return into(withPoints(txn.savepoints.slice(0, at + 1)), undo);
}
