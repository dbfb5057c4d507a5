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

const MESSAGES: Readonly<Record<number, string>> = {
  [MYSQL_ERROR.duplicateKey]: 'Duplicate entry for the primary key',
  [MYSQL_ERROR.readOnly]:
    'The MySQL server is running with the --read-only option so it cannot execute this statement',
  [MYSQL_ERROR.cannotConnect]: 'Can’t connect to MySQL server',
  [MYSQL_ERROR.serverGone]: 'MySQL server has gone away',
  [MYSQL_ERROR.connectionLost]: 'Lost connection to MySQL server during query',
};

/** Returns MySQL's message for an error number. */
export const mysqlErrorMessage = (error: number): string => MESSAGES[error] ?? 'Unknown error';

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
