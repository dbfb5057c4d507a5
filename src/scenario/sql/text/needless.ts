import type { SqlPiece } from './pieces.ts';

const SETTING =
  'foreign_key_checks|unique_checks|sql_mode|sql_notes|sql_log_bin|time_zone|character_set_\\w+|collation_connection|gtid_purged';
const SCOPE = '(?:session |global |@@(?:session\\.|global\\.)?)?';

/** What dumps and drivers say around their data. Here it is so anyway, or there is nothing that it would be about. */
const NEEDLESS = new RegExp(
  `^(?:${[
    'set (?:names|character set|charset) .+',
    `set ${SCOPE}autocommit ?= ?(?:1|on|true)`,
    `set ${SCOPE}(?:${SETTING}) ?=.+`,
    // What keeps such a setting, to put it back in the end.
    'set @\\w+ ?= ?@@.+',
    'alter table \\S+ (?:dis|en)able keys',
    'unlock tables?',
  ].join('|')})$`,
  'i',
);

/** Whether a statement among these asks for nothing. Tables that the same text locks and unlocks keep nobody out for long. */
export const isNeedless = ({ words }: SqlPiece, all: readonly SqlPiece[]): boolean =>
  NEEDLESS.test(words) ||
  (/^lock tables? /i.test(words) && all.some((piece) => /^unlock tables?$/i.test(piece.words)));

export const NOTHING_NEEDED =
  'Nothing has to be done for this here: text is Unicode, each statement commits unless BEGIN stands before it, and only rows are locked.';
