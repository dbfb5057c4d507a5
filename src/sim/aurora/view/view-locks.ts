import type { Database } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { get } from '../../database/sorted-map.ts';
import { FIRST_CONSOLE_SESSION, isConsoleSession } from '../../database/statements/connections.ts';
import { blockersOf } from '../../database/transactions/locks.ts';
import type { InstanceView } from './view.ts';

/** Follows a session's chain of lock waits to a lock that an idle console session holds. */
function findIdleHolder(db: Database, waiter: SessionId) {
  const chain = new Set([waiter]);
  for (const id of chain) {
    const wait = get(db.sessions, id)?.waiting?.wait;
    if (wait?.reason !== 'row-lock') continue;
    for (const holder of blockersOf(db, id, wait)) {
      if (isConsoleSession(holder) && get(db.sessions, holder)?.work === null)
        return { table: wait.table, key: wait.key, holder: holder - FIRST_CONSOLE_SESSION + 1 };
      chain.add(holder);
    }
  }
  return null;
}

export function blockingLockView(db: Database): Pick<InstanceView, 'blockingLock'> {
  const locks = db.waiting.flatMap((id) => (!isConsoleSession(id) && findIdleHolder(db, id)) || []);
  return locks[0] ? { blockingLock: { ...locks[0], waiters: locks.length } } : {};
}
