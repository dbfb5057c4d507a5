import { type Database, databaseWith, sessionOf, withSession } from '../database.ts';
import { sessionWith } from '../session.ts';

/**
 * Records that the volume has grown to `groups` protection groups, and wakes the sessions that are
 * waiting for a free page. Groups are only appended, so existing pages do not move.
 */
export function onVolumeGrown(db: Database, groups: number): Database {
  if (groups <= db.layout.groups) return db;
  const layout = { groups, pagesPerGroup: db.layout.pagesPerGroup };
  return wakeFreePageWaiters(databaseWith(db, { layout }));
}

/** Wakes every session that is waiting for a free page. */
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
