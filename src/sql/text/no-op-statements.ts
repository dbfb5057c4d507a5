import type { Statement } from '../../sim/database/statements/statement.ts';
import { type StatementText, splitAtTopLevelCommas } from './split-sql.ts';

const IGNORED_SETTINGS =
  'unique_checks|sql_notes|sql_log_bin|character_set_\\w+|collation_connection|gtid_purged';
const SCOPE = '(?:session |global |@@(?:session\\.|global\\.)?)?';

/**
 * Matches the settings that dumps and drivers commonly assign. They can be ignored because they
 * match Redoscope's behavior or control a feature that it lacks.
 */
const NO_OP_ASSIGNMENT = new RegExp(
  `^(?:${[
    '(?:names|character set|charset) .+',
    `${SCOPE}autocommit ?= ?(?:1|on|true)`,
    `${SCOPE}sql_safe_updates ?= ?(?:0|off|false)`,
    `${SCOPE}time_zone ?= ?(?:['"](?:\\+0?0:00|utc)['"]|@\\w+)`,
    // SQL modes that change how statements are interpreted cannot be ignored.
    `${SCOPE}sql_mode ?=(?!.*(?:ansi|pipes|backslash|precedence|pad_char)).+`,
    `${SCOPE}(?:${IGNORED_SETTINGS}) ?=.+`,
    // Dumps save a setting in a user variable so that they can restore it at the end.
    '@\\w+ ?= ?@@.+',
  ].join('|')})$`,
  'i',
);

export const isNoOpSet = (sql: string): boolean =>
  /^set /i.test(sql) &&
  splitAtTopLevelCommas(sql.slice('set '.length)).every((each) => NO_OP_ASSIGNMENT.test(each));

/**
 * True if the statement can be skipped. `all` is the script that contains it. LOCK TABLES is
 * skipped only if the script also has UNLOCK TABLES, because the lock would then be held only
 * briefly.
 */
export const isNoOpStatement = (
  { normalized }: StatementText,
  all: readonly StatementText[],
): boolean =>
  isNoOpSet(normalized) ||
  (/^set sql_safe_updates ?=/i.test(normalized) &&
    normalized === all.at(-1)?.normalized &&
    all.length > 1) ||
  /^(?:alter table \S+ (?:dis|en)able keys|unlock tables?)$/i.test(normalized) ||
  (/^lock tables? /i.test(normalized) &&
    all.some((piece) => /^unlock tables?$/i.test(piece.normalized)));

export const NO_OP_STATEMENT_MESSAGE =
  'This statement is not needed in Redoscope: text is always Unicode, autocommit is on outside BEGIN, and only rows are locked.';

/** True if the script has the SQL mode in which a 0 is a key, and not a request for the next one. */
export const keepsZeroKeys = (sql: string): boolean =>
  /sql_mode\s*=\s*['"][\w,]*no_auto_value_on_zero/i.test(sql);

export const findZeroKeyProblem = (sql: string, statements: readonly Statement[]): string | null =>
  keepsZeroKeys(sql) &&
  statements.some((each) => each.kind === 'insert' && each.rows.some(([first]) => first === 0))
    ? 'NO_AUTO_VALUE_ON_ZERO in typed SQL is not supported in Redoscope: import the script as a file, or remove that mode.'
    : null;
