import { runnableSessions } from '../../database/advance.ts';
import { scheduleSession } from '../../database/turn.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mysql } from './mysql.ts';

/** Sessions whose wait is over go on. */
export function wake({ db, checkpoint }: Mysql, effects: Effect[]): void {
  for (const session of runnableSessions(db, checkpoint)) effects.push(scheduleSession(session));
}
