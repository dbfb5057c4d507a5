/** Notices a script that is written for several sessions, which a submission cannot open. */

const SESSION = 'session|connection|terminal|client|window|console|tab|transaction|conn|txn?|trx';
/** A name counts at the start of a line or a comment, and not in “the orders of client 1”. */
const NAME = new RegExp(
  String.raw`(?:^|--|#|/\*)[^\p{L}\r\n'"]{0,12}(?:(?:now|then|back|meanwhile|switch|run this|open|in|on|from|to|an?|the),? ){0,4}[*\x60]*(?:${[
    String.raw`(?:${SESSION})(?:[ #_-]*([1-9])|[ _-]([a-d]|one|two))\b`,
    String.raw`(?:[ts]|mysql)([1-9])(?= *(?:[>:\]]|\*/|$))`,
    String.raw`(second|another|other) (?:session|connection|terminal)\b`,
  ].join('|')})`,
  'gimu',
);

const NOTICE =
  'This text names several sessions, but all of it runs in one. For a second, choose “Open another session” in the ⋯ menu beside Run, and paste its part there.';

/** `sql` is the text's statements, in which the same words name a table or a column. */
export function findSessionNotice(text: string, sql: string): readonly string[] {
  const inSql = new Set(sql.match(NAME)?.map((match) => match.trim()));
  const names = new Set<string>();
  for (const [match, digit, letter, prompt, another] of text.matchAll(NAME)) {
    if (inSql.has(match.trim())) continue;
    names.add((digit ?? letter ?? prompt ?? '').toLowerCase());
    if (another || names.size > 1) return [NOTICE];
  }
  return [];
}
