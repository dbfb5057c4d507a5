import type { Database } from './database.ts';
import type { SessionId } from './ids.ts';
import { FIRST_CONSOLE_SESSION } from './statements/connections.ts';

/**
 * Whether a session's statements do what MySQL's manual says, where older engines did otherwise. The built-in workload
 * is left as it was: its updates write even what is there already, so that no figure depends on which item is drawn.
 */
export const usesMysqlSemantics = ({ byManual }: Database, id: SessionId): boolean =>
  byManual && id >= FIRST_CONSOLE_SESSION;
