import type { Database } from './database.ts';
import type { SessionId } from './ids.ts';
import { FIRST_CONSOLE_SESSION } from './statements/connections.ts';

/**
 * True if a session's statements follow the MySQL manual in the cases where older engine versions
 * deviate from it. Only console sessions do so. The built-in workload writes a row even if its
 * value is unchanged, so that measurements do not depend on which random values it generates.
 */
export const usesMysqlSemantics = ({ mysqlSemantics }: Database, id: SessionId): boolean =>
  mysqlSemantics && id >= FIRST_CONSOLE_SESSION;
