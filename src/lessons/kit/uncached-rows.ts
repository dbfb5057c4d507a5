import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act, SqlAct } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../sim/aurora/view/view.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { statementAct } from '../captions/stepper/word-acts.ts';

/** The maximum number of past events to search for updated rows. */
const MAX_LOOKBACK_EVENTS = 5_000;

type UpdateStatement = Extract<Statement, { readonly kind: 'update' }>;

/**
 * A recently updated row on a page that a replica has not cached. Reading it on that replica makes
 * a segment reconstruct the page.
 */
export interface UncachedRow {
  readonly page: PageNo;
  readonly replica: ActorId;
  readonly where: UpdateStatement['where'];
  readonly readAct: Act;
}

/** Returns the page to which an MTR wrote a row, or null if `note` reports no such write. */
const writtenRowPage = (note: AuroraNote): number | null =>
  note.type === 'mtr-closed'
    ? (note.records.find(({ delta }) => delta.kind === 'put-row')?.page ?? null)
    : null;

/** Yields recently updated rows whose pages `replica` has not cached, newest first. */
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
      yield {
        page,
        replica: replica.id,
        where: statement.where,
        readAct: selectAct(statement, replica.id),
      };
    page = null;
  }
}

export function selectAct(
  { table, where }: Pick<UpdateStatement, 'table' | 'where'>,
  replica: ActorId,
): SqlAct {
  const statement = { kind: 'select', table, columns: 'all', where, limit: null } as const;
  return statementAct(statement, replica);
}
