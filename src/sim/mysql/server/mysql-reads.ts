import { admitToCache } from '../../database/apply-mtr.ts';
import type { PageNo, SessionId } from '../../database/ids.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { PageReadReply, VolumeReadRequest, VolumeReadTarget } from '../messages.ts';
import type { MysqlRule } from './mysql.ts';
import { cloneInstance, type MysqlInstance, wakeSessions } from './mysql.ts';
import { scheduleFlush } from './mysql-flush.ts';

/** Returns an effect that reads from the instance's own volume. Mirrors never serve reads. */
export function requestVolumeRead({ setup }: MysqlInstance, target: VolumeReadTarget): Effect {
  const read: VolumeReadRequest = { type: 'READ_VOLUME', what: target };
  return send(setup.volume, read);
}

/**
 * Reads a page from the volume after a cache miss. Concurrent misses on the same page share one
 * read. `session` is null if no session is waiting, as for purge.
 */
export function fetchPage(
  mysql: Mutable<MysqlInstance>,
  page: PageNo,
  session: SessionId | null,
  effects: Effect[],
): void {
  const pending = mysql.pendingReads.find((each) => each.page === page);
  if (pending === undefined) {
    mysql.pendingReads = [...mysql.pendingReads, { page, sessions: [session] }];
    effects.push(requestVolumeRead(mysql, { kind: 'page', page }));
    return;
  }
  const joined = { page, sessions: [...pending.sessions, session] };
  mysql.pendingReads = mysql.pendingReads.map((each) => (each === pending ? joined : each));
}

/**
 * Caches a page that was read from the volume and resumes the sessions waiting for it. Only flushed
 * pages (page LSN at or below the checkpoint) can be evicted to make space.
 */
export const onPageRead: MysqlRule<PageReadReply> = (mysql, { message }) => {
  const { page } = message;
  const pending = mysql.pendingReads.find((each) => each.page === page.no);
  if (pending === undefined) return [mysql, []];
  const next = cloneInstance(mysql);
  next.pendingReads = mysql.pendingReads.filter((each) => each !== pending);
  next.db = admitToCache(mysql.db, page, mysql.checkpoint);
  const effects: Effect[] = [];
  for (const session of pending.sessions) {
    if (session !== null) effects.push(scheduleSession(session));
    else if (peekPage(next.db.cache, page.no) !== undefined)
      effects.push({ kind: 'arm', timer: 'purge', delay: 0, message: signal('PURGE') });
  }
  wakeSessions(next, effects);
  scheduleFlush(next, effects);
  return [next, effects];
};
