/**
 * The cases of UNIQUE, CHECK and FOREIGN KEY, with MySQL's results. Each starts in the empty
 * database `shop`. `node scripts/drivers/constraints/run.ts` runs them on a real server.
 */
import { readFileSync } from 'node:fs';
import { parseRecordings } from '../locking/transcript.testkit.ts';

export const CASES_FILE = new URL('cases.txt', import.meta.url);

export const readCases = () => parseRecordings(readFileSync(CASES_FILE, 'utf8'));

/** The errors of a row that breaks a constraint, whose messages must match too. */
const ROW_ERRORS = [1062, 1451, 1452, 3819];
const OTHER_ERRORS = [1213, 1701, 1822, 1830, 3730, 3780];

/**
 * Formats a failure. Some MySQL types are checks here, so a case about a type compares only whether
 * the statement fails. So does an error for which Redoscope has no number.
 */
export function formatError(title: string, sql: string, number: number, message: string): string {
  if (title.startsWith('type:')) return 'refused';
  // In an ALTER TABLE, MySQL's message can name its temporary copy of the table.
  if (ROW_ERRORS.includes(number) && !sql.startsWith('ALTER'))
    return `error ${number}: ${message.replace(/\.$/, '')}`;
  return [...ROW_ERRORS, ...OTHER_ERRORS].includes(number) ? `error ${number}` : 'refused';
}
