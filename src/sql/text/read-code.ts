/** Reads text that has no Markdown: a script, or a client's transcript. */
import { type DashRule, scanSql } from './scan-sql.ts';
import type { SqlReading } from './sql-reading.ts';
import { Transcript } from './transcript/transcript.ts';

/** Per-line prefixes to strip: email quote markers and line numbers. */
const LINE_PREFIXES = [/^[ \t]*> ?/gm, /^[ \t]*\d+[.:]?(?:[^\S\r\n]|$)/gm];

export function stripLinePrefixes(text: string): string {
  const lines = text.match(/.+/g) ?? [];
  const prefix = LINE_PREFIXES.find((each) =>
    lines.every((line) => !line.trim() || line.search(each) === 0),
  );
  return prefix ? text.replace(prefix, '') : text;
}

/** Removes the backticks around text that is all inline code. One quoted name keeps its own. */
const withoutInlineCode = (text: string): string =>
  text
    .replace(/^(\s*)```(.*)```\s*$/s, '$1   $2')
    .replace(/^(\s*)`(?=[^`]*`\s*$)([^`]+\s[^`]+)`\s*$/, '$1 $2');

export const unwrapCode = (text: string): string => stripLinePrefixes(withoutInlineCode(text));

export function readCode(code: string, dashes: DashRule): SqlReading {
  const transcript = new Transcript(code);
  const input = scanSql(code, dashes, transcript);
  // Without a prompt or a reply, a line that is not SQL is a mistake to report.
  return transcript.isConfirmed ? input : scanSql(code, dashes);
}
