import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../sim/aurora/view/view.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** So many events back a change is looked for. */
const FARTHEST = 5_000;

type Update = Extract<Statement, { readonly kind: 'update' }>;

/** A row that was changed lately, on a page that a replica does not have: to read it there, a copy has to build the page. */
export interface LackedRow {
  readonly page: PageNo;
  readonly replica: ActorId;
  readonly where: Update['where'];
  readonly read: Act;
}

/** The page that a row is in which a change has put there. */
const pageOf = (note: AuroraNote): number | null =>
  note.type === 'mtr-closed'
    ? (note.records.find(({ delta }) => delta.kind === 'put-row')?.page ?? null)
    : null;

/** The newest first. `back`: what happened, the newest first. */
export function* lackedRows(
  replica: InstanceView,
  back: Iterable<AuroraEvent>,
): Iterable<LackedRow> {
  const isLacked = (no: PageNo | null): boolean =>
    no !== null && !replica.cache.some((cached) => cached.page === no);
  let left = FARTHEST;
  let page: PageNo | null = null;
  for (const { envelope, notes } of back) {
    if (left-- === 0) return;
    page = notes.map(pageOf).find(isLacked) ?? page;
    if (envelope.type !== 'QUERY') continue;
    const { statement } = envelope.message;
    if (page !== null && statement.kind === 'update') yield rowOf(statement, page, replica.id);
    page = null;
  }
}

function rowOf({ table, where }: Update, page: PageNo, replica: ActorId): LackedRow {
  const statement = { kind: 'select', table, columns: 'all', where, limit: null } as const;
  const text = printStatement(statement);
  const read: Act = {
    ...{ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint: replica },
    ...{ statements: [statement], text },
  };
  return { page, replica, where, read };
}
