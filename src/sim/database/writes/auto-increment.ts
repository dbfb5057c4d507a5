/**
 * Moves the AUTO_INCREMENT counter as InnoDB does, so that a failed or skipped row leaves the same
 * gap. The first row that needs a value reserves one for each row of the statement. A row with a
 * larger key of its own raises the counter only when it is written.
 */

import { listTables } from '../constraints/requirements.ts';
import { type Database, withPhase, withSession } from '../database.ts';
import { systemDraft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { catalogBodyOf } from '../pages/page.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { PhaseOf, Session } from '../session.ts';
import { toStoredValue } from '../statements/typed-value.ts';
import {
  enterPhase,
  miniTransactionStep,
  pageMissStep,
  type StatementStep,
} from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';
import { refuseLockedGap } from '../transactions/refused-waits.ts';

type InsertPhase = PhaseOf<'insert'>;

/** Logs the counter outside the transaction, so that no value is reused after a rollback or crash. */
export function logCounter(
  db: Database,
  session: Session,
  next: number,
  phase: InsertPhase,
): StatementStep {
  // A refused statement must not use up a value.
  const refusal = refuseLockedGap(db, session.id, phase.table, next - 1);
  if (refusal) return failStatement(db, session, refusal);
  const drafts = [systemDraft(CATALOG_PAGE, { kind: 'count-to', root: phase.table.root, next })];
  return miniTransactionStep(db, withSession(db, withPhase(session, phase)), session, drafts);
}

/** Another session may have moved the counter since the statement began. */
function readCounter({ table }: InsertPhase, getPage: GetPage): number | undefined {
  const page = getPage(CATALOG_PAGE);
  return (
    page && (listTables(catalogBodyOf(page)).find(({ root }) => root === table.root)?.next ?? 1)
  );
}

/** Gives the current row its key, and reserves values first if none is left. */
export function assignKey(
  db: Database,
  session: Session,
  phase: InsertPhase & Required<Pick<InsertPhase, 'ids'>>,
  getPage: GetPage,
): StatementStep {
  const { table, rows, next: at, ids } = phase;
  if (ids.next >= ids.end) {
    const next = readCounter(phase, getPage);
    if (next === undefined) return pageMissStep(db, CATALOG_PAGE);
    const end = next + rows.length - ids.rowsTried;
    return logCounter(db, session, end, { ...phase, ids: { ...ids, next, end } });
  }
  const column = table.columns[table.key];
  const key = column && toStoredValue(column, ids.next);
  if (key?.ok === false) return failStatement(db, session, key.problem);
  const row = (rows[at] ?? []).with(table.key, ids.next);
  return enterPhase(db, session, {
    ...phase,
    rows: rows.with(at, row),
    ids: { ...ids, assignedAt: at },
  });
}

/** Returns the step that raises the counter above the current row's key, or null if it is above it. */
export function raiseCounter(db: Database, session: Session, phase: InsertPhase, getPage: GetPage) {
  const { table, rows, next: at, ids } = phase;
  if (!ids || ids.assignedAt === at) return null;
  const [key, next] = [Number(rows[at]?.[table.key]), readCounter(phase, getPage)];
  if (next === undefined) return pageMissStep(db, CATALOG_PAGE);
  return key < next ? null : logCounter(db, session, key + 1, phase);
}

/** Returns the phase's AUTO_INCREMENT fields after its current row. The next row reuses an unused key. */
export function idsAfterRow(
  phase: InsertPhase,
  isInserted: boolean,
): Pick<InsertPhase, 'ids' | 'firstId'> {
  const { table, rows, next: at, ids, firstId } = phase;
  if (!ids) return { firstId };
  const key = Number(rows[at]?.[table.key]);
  const rowsTried = ids.rowsTried + Number(ids.end > 0 && key !== 0);
  if (!isInserted) return { firstId, ids: { ...ids, rowsTried } };
  return {
    firstId: firstId ?? (ids.assignedAt === at ? key : null),
    ids: { ...ids, rowsTried, next: Math.max(ids.next, key + 1) },
  };
}
