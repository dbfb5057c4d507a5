import { type Database, databaseWith, sessionOf, withSession } from '../database.ts';
import { sessionWith } from '../session.ts';

/**
 * The volume has this many groups from now on. Groups are only ever appended, so no page changes its
 * place. Sessions that waited for room may go on.
 */
export function onVolumeGrown(db: Database, groups: number): Database {
  if (groups <= db.layout.groups) return db;
  const layout = { groups, pagesPerGroup: db.layout.pagesPerGroup };
  return wakeFreePageWaiters(databaseWith(db, { layout }));
}

/** There is a free page again for whom it may concern. */
export function wakeFreePageWaiters(db: Database): Database {
  let next = db;
  for (const id of db.waiting) {
    const session = sessionOf(next, id);
    const { waiting } = session;
    if (waiting?.wait.reason !== 'volume-growth') continue;
    next = withSession(next, sessionWith(session, { waiting: { wait: waiting.wait, over: true } }));
  }
  return next;
}
