/**
 * Finds the cached pages that one session used during an event. A cache hit emits no note, so this
 * compares the instance's state before and after the event.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Replica } from '../../../sim/aurora/replica/replica.ts';
import type { Writer } from '../../../sim/aurora/writer/writer.ts';
import type { PageNo, SessionId } from '../../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { advanceRead, isReadStatement, startRead } from '../../../sim/database/reads/read.ts';
import { forEachEntry, get } from '../../../sim/database/sorted-map.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';

export interface RunningStatement {
  readonly session: SessionId;
  readonly statement: Statement;
}

const readsCatalog = (statement: Statement): boolean =>
  'table' in statement || (isReadStatement(statement) && statement.kind !== 'values');

/** The writer runs one session per event, so every page that the LRU order renewed is its own. */
export function pagesUsedOnWriter(
  { envelope }: AuroraEvent,
  { session, statement }: RunningStatement,
  { db: before }: Writer,
  { db: after }: Writer,
): readonly PageNo[] {
  const { type, message } = envelope;
  const runsSession = type === 'QUERY' || type === 'FORWARD' || type === 'RUN';
  if (!runsSession || message.session !== session || after.cache === before.cache) return [];
  const used: PageNo[] = [];
  forEachEntry(after.cache.pages, (page, entry) => {
    if (entry.used > before.cache.uses) used.push(page);
  });
  // The most recently used page is not renewed if it is read first, as the catalog is.
  const isCatalogNewest = get(before.cache.pages, CATALOG_PAGE)?.used === before.cache.uses;
  const hadStarted = (get(before.sessions, session)?.work?.phase.kind ?? 'start') !== 'start';
  if (isCatalogNewest && !hadStarted && readsCatalog(statement)) used.push(CATALOG_PAGE);
  return used;
}

/** A replica can resume several sessions in one event, so this repeats the session's step alone. */
export function pagesUsedOnReplica(
  { timeUs }: AuroraEvent,
  { session, statement }: RunningStatement,
  before: Replica,
  after: Replica,
): readonly PageNo[] {
  const [earlier, now] = [before, after].map(({ sessions }) =>
    sessions.find(({ id }) => id === session),
  );
  if (!now || now === earlier || after.hits === before.hits || !isReadStatement(statement))
    return [];
  const used: PageNo[] = [];
  const getPage = (no: PageNo) => {
    const page = peekPage(after.cache, no);
    if (page) used.push(no);
    return page;
  };
  const work = earlier?.work ?? startRead(statement, now.database, { atUs: timeUs, lastId: 0 });
  const ownTxn = now.txn?.writerTxn ?? null;
  advanceRead(work, getPage, { lsn: now.view, ownTxn, history: after.history });
  return used;
}
