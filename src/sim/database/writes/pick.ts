import { type Database, inPhase, withSession, withTransaction } from '../database.ts';
import { inOrder } from '../reads/answer.ts';
import { satisfies } from '../reads/check.ts';
import type { GetPage } from '../reads/read-view.ts';
import { type KeyRange, rowsFrom } from '../reads/tree.ts';
import type { Phase, Session } from '../session.ts';
import { keyOf } from '../statements/table.ts';
import { waitsFor } from '../transactions/deadlock.ts';
import { findRowLockConflict } from '../transactions/locks.ts';
import { missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed } from '../transactions/outcome.ts';

type Pick = Extract<Phase, { readonly kind: 'pick' }>;

/**
 * Takes the choice of rows for an UPDATE or DELETE with ORDER BY or LIMIT one leaf further. Nothing is changed
 * before all are known. It waits for locks as the change itself does.
 */
export function runPick(before: Database, session: Session, phase: Pick, getPage: GetPage): Step {
  const { rest, onward, order, limit, found } = phase;
  const { table, checks } = onward;
  if (rest === null) {
    const picked = inOrder(found, order).slice(0, limit ?? undefined);
    const ranges = picked.reduceRight<KeyRange | null>((next, row) => {
      const key = keyOf(table, row);
      return { from: key, fromOpen: false, to: key, toOpen: false, next };
    }, null);
    return on(withSession(before, inPhase(session, { ...onward, rest: ranges })));
  }
  const { db, session: txnSession } = withTransaction(before, session, false);
  const leaf = rowsFrom(getPage, table, rest);
  if (leaf.kind === 'miss') return missed(db, leaf);
  if (leaf.kind === 'damage') return failed(db, txnSession, leaf.problem);
  for (const row of leaf.rows) {
    const wait = findRowLockConflict(db, txnSession.id, table, row.key);
    if (wait !== null) return waitsFor(db, txnSession.id, wait);
  }
  const more = leaf.rows.filter(({ deleted, values }) => !deleted && satisfies(values, checks));
  const all = [...found, ...more.map(({ values }) => values)];
  const isEnough = order.length === 0 && limit !== null && all.length >= limit;
  const next: Pick = { ...phase, found: all, rest: isEnough ? null : leaf.rest };
  return on(withSession(db, inPhase(txnSession, next)));
}
