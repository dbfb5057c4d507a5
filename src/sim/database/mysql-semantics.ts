import type { Database } from './database.ts';
import type { SessionId } from './ids.ts';
import { FIRST_CONSOLE_SESSION, isConsoleSession } from './statements/connections.ts';

/**
 * True if a session's statements follow the MySQL manual in the cases where older engine versions
 * deviate from it. Only console sessions do so. The built-in workload writes a row even if its
 * value is unchanged, so that measurements do not depend on which random values it generates.
 */
export const usesMysqlSemantics = ({ mysqlSemantics }: Database, id: SessionId): boolean =>
  mysqlSemantics && id >= FIRST_CONSOLE_SESSION;

/** True for a console session under the engine rule “locks and keys are exact or refused”. */
export const refusesInexact = (db: Database, id: SessionId): boolean =>
  db.refusesInexact && isConsoleSession(id);
