import type { QueryReply } from '../messages/messages.ts';

/** The errors that the application can receive (MySQL 8.0 error message reference). */
export const MYSQL_ERROR = {
  duplicateKey: 1062,
  unknown: 1105,
  readOnly: 1290,
  cannotConnect: 2003,
  serverGone: 2006,
  connectionLost: 2013,
} as const;

/**
 * Returns the error number that a MySQL driver would report for a reply, or null if the statement
 * succeeded. A connection that died before the statement gives 2006, and one that died during it
 * gives 2013.
 */
export function errorNumberOf({ problem, code, refused, lost }: QueryReply): number | null {
  if (problem === null) return null;
  if (refused === 'read-only') return MYSQL_ERROR.readOnly;
  if (refused !== null) return MYSQL_ERROR.serverGone;
  if (lost) return MYSQL_ERROR.connectionLost;
  return code === 'duplicate-key' ? MYSQL_ERROR.duplicateKey : MYSQL_ERROR.unknown;
}
