import { runnableSessions } from '../../database/advance.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import type { Effect } from '../../engine/effect.ts';
import type { MysqlInstance } from './mysql.ts';

/** Schedules the sessions that are no longer blocked. */
export function wakeSessions({ db, checkpoint }: MysqlInstance, effects: Effect[]): void {
  for (const session of runnableSessions(db, checkpoint)) effects.push(scheduleSession(session));
}
