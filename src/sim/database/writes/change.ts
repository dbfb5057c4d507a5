import { type Database, inPhase, sessionOf, withSession, withTransaction } from '../database.ts';
import type { Row } from '../ids.ts';
import { goesByManual } from '../manual.ts';
import { afterSet } from '../reads/plan-set.ts';
import type { GetPage } from '../reads/read-view.ts';
import { isSelected } from '../reads/selection.ts';
import { after, type KeyRange, type LeafRows, rowsFrom } from '../reads/tree.ts';
import type { Phase, Session } from '../session.ts';
import { waitsFor } from '../transactions/deadlock.ts';
import { findRowLockConflict, locked } from '../transactions/locks.ts';
import { missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed, finished, rowsText, unchanged } from '../transactions/outcome.ts';
import { changeRow } from './change-row.ts';

type Change = Extract<Phase, { readonly kind: 'change' }>;

/**
 * Takes an UPDATE or DELETE one row further. It reads the newest versions, not a read view, and waits
 * for the lock of any row in its range that another transaction has changed, whatever its conditions say.
 */
export function runChange(
  before: Database,
  session: Session,
  phase: Change,
  getPage: GetPage,
): Step {
  if (phase.rest === null) {
    const { set, changed, same } = phase;
    const messages = [rowsText(changed, set === null ? 'deleted' : 'updated'), ...unchanged(same)];
    return finished(before, session, { kind: 'done', changed, says: messages.join(' ') });
  }
  const { db, session: txnSession } = withTransaction(before, session, false);
  const leaf = rowsFrom(getPage, phase.table, phase.rest);
  if (leaf.kind === 'miss') return missed(db, leaf);
  if (leaf.kind === 'damage') return failed(db, txnSession, leaf.problem);
  for (const row of leaf.rows) {
    const wait = findRowLockConflict(db, txnSession.id, phase.table, row.key);
    if (wait !== null) return waitsFor(db, txnSession.id, wait);
    if (!row.deleted && isSelected(row.values, phase.checks)) {
      return changeOne(db, txnSession, phase, phase.rest, leaf, row, getPage);
    }
  }
  return on(withSession(db, inPhase(txnSession, advancePhase(phase, leaf.rest, phase.changed))));
}

const advancePhase = (
  { kind, table, checks, set, same }: Change,
  rest: KeyRange | null,
  changed: number,
): Change => ({ kind, table, checks, set, rest, changed, same });

function changeOne(
  db: Database,
  session: Session,
  phase: Change,
  range: KeyRange,
  { path }: LeafRows,
  row: Row,
  getPage: GetPage,
): Step {
  const { table, set } = phase;
  const values = afterSet(table, row, set ?? [], set !== null && goesByManual(db, session.id));
  if (!values.ok) return failed(db, session, values.problem);
  const next = locked(db, session, table, row.key);
  const txnSession = sessionOf(next, session.id);
  if (txnSession.txn === null) return on(next);
  const rest = after(range, row.key);
  if (values.value === null)
    return on(withSession(next, inPhase(txnSession, { ...phase, rest, same: phase.same + 1 })));
  const onward = advancePhase(phase, rest, phase.changed + 1);
  return changeRow(next, txnSession, txnSession.txn, getPage, {
    table,
    leaf: path.leaf,
    before: row,
    values: values.value,
    deleted: set === null,
    onward,
  });
}
