import { runnableSessions } from '../../database/advance.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import type { Effect } from '../../engine/effect.ts';
import type { MysqlInstance } from './mysql.ts';

/** Sessions whose wait is over go on. */
export function wakeSessions({ db, checkpoint }: MysqlInstance, effects: Effect[]): void {
  for (const session of runnableSessions(db, checkpoint)) effects.push(scheduleSession(session));
}
