import { MYSQL_ERROR } from './mysql-errors.ts';

const MESSAGES: Readonly<Record<number, string>> = {
  [MYSQL_ERROR.duplicateKey]: 'Duplicate entry for the primary key',
  [MYSQL_ERROR.readOnly]:
    'The MySQL server is running with the --read-only option so it cannot execute this statement',
  [MYSQL_ERROR.cannotConnect]: 'Can’t connect to MySQL server',
  [MYSQL_ERROR.serverGone]: 'MySQL server has gone away',
  [MYSQL_ERROR.connectionLost]: 'Lost connection to MySQL server during query',
};

export const mysqlErrorMessage = (error: number): string => MESSAGES[error] ?? 'Unknown error';
