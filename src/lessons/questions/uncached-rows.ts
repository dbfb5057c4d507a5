import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../sim/aurora/view/view.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** So many events back a change is looked for. */
const MAX_LOOKBACK_EVENTS = 5_000;

type UpdateStatement = Extract<Statement, { readonly kind: 'update' }>;

/** A row that was changed lately, on a page that a replica does not have: to read it there, a copy has to build the page. */
export interface UncachedRow {
  readonly page: PageNo;
  readonly replica: ActorId;
  readonly where: UpdateStatement['where'];
  readonly readAct: Act;
}

/** The page that a row is in which a change has put there. */
const writtenRowPage = (note: AuroraNote): number | null =>
  note.type === 'mtr-closed'
    ? (note.records.find(({ delta }) => delta.kind === 'put-row')?.page ?? null)
    : null;

/** The newest first. `eventsNewestFirst`: what happened, the newest first. */
export function* findUncachedRows(
  replica: InstanceView,
  eventsNewestFirst: Iterable<AuroraEvent>,
): Iterable<UncachedRow> {
  const isUncached = (no: PageNo | null): boolean =>
    no !== null && !replica.cache.some((cached) => cached.page === no);
  let remaining = MAX_LOOKBACK_EVENTS;
  let page: PageNo | null = null;
  for (const { envelope, notes } of eventsNewestFirst) {
    if (remaining-- === 0) return;
    page = notes.map(writtenRowPage).find(isUncached) ?? page;
    if (envelope.type !== 'QUERY') continue;
    const { statement } = envelope.message;
    if (page !== null && statement.kind === 'update')
      yield toUncachedRow(statement, page, replica.id);
    page = null;
  }
}

function toUncachedRow(
  { table, where }: UpdateStatement,
  page: PageNo,
  replica: ActorId,
): UncachedRow {
  const statement = { kind: 'select', table, columns: 'all', where, limit: null } as const;
  const text = printStatement(statement);
  const readAct: Act = {
    ...{ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint: replica },
    ...{ statements: [statement], text },
  };
  return { page, replica, where, readAct };
}
