/**
 * The one reader of typed, pasted and dropped SQL. It strips the markup around the SQL, and then
 * `scan-sql.ts` resolves comments, line ends and typography, and skips what `transcript.ts`
 * recognizes as a client's prompts and output. All later code sees only statements and quotes.
 */
import { type DashRule, scanSql } from './scan-sql.ts';
import { hasUnclosedQuote, QUOTED, replaceWithSpaces } from './split-sql.ts';
import { Transcript } from './transcript.ts';

/** The limit for typed or pasted text. A dropped file can be longer. */
export const MAX_SQL_LENGTH = 4_000;

/**
 * Matches a Markdown code fence at the start or end of the text. A fence elsewhere may be part of a
 * string literal.
 */
const CODE_FENCE = /^\s*```(?:[\w-]*(?=[ \t]*[\r\n]))?|```\s*$/g;
/** Matches a Markdown code block. A selection may have left out the last closing fence. */
const FENCED_BLOCKS =
  /^[ \t]*```[ \t]*(?:[\w-]+(?: +\w+=[^\r\n]*)?[ \t]*)?(?:\r?\n|\r)(.*?)(?:^[ \t]*```|(?<=;)```[ \t]*$|(?!.))/gms;
/** Matches the lines of a statement amid prose. */
const UNFENCED_STATEMENT = new RegExp(
  String.raw`^[ \t;]*(?=${[
    String.raw`(?:begin|start transaction|commit|rollback(?: to .*)?|use \S+);`,
    String.raw`(?:select|set|savepoint|truncate|(?:create|alter|drop) (?:table|database))\s.*;\s*(?:$|--)`,
    String.raw`create table (?:if not exists )?\S+\s*\(`,
    String.raw`(?:insert(?: ignore)?|replace) into \S+\s*(?:\(|values|set\s)`,
    String.raw`update \S+\s+set\s+\S+ ?=`,
    String.raw`delete from \S+\s*(?:;|where\s)`,
  ].join('|')})(?![^'"\n]* the )(?:${QUOTED}|[^;])*(?:;.*)?`,
  'gim',
);
/** Matches what a user adds below a block to finish its last statement. */
const CONTINUATION =
  /^\s*(?:;\s*$|(?:where|and)\s+\S+?\s*(?:[=<>!]|\b(?:in\s*\(|between \S+ and|like '|is (?:not )?null)))/i;
/** An apostrophe between letters opens no string, except after a character set. */
const APOSTROPHE = /'(?<=\p{L}')(?<!\b(?:N|_\w+)')(?=\p{L})/gu;
/** Per-line prefixes to strip: email quote markers and line numbers. */
const LINE_PREFIXES = [/^[ \t]*> ?/gm, /^[ \t]*\d+[.:]?(?:[^\S\r\n]|$)/gm];

/** Joins the code blocks, and any statements that stand around them. */
function joinBlocks(text: string): string {
  const pieces = text.split(FENCED_BLOCKS).flatMap((part, i) => {
    if (i % 2 === 1) return `;\n${part}`;
    if (i > 0 && CONTINUATION.test(part) && !/[.:]\s*$/.test(part)) return `${part}\n`;
    return (part.match(UNFENCED_STATEMENT) ?? []).map((statement) => `;\n${statement}\n`);
  });
  return pieces.join('').slice(';\n'.length);
}

/**
 * Returns only the code from Markdown text, such as a chat message. Text without code markup is
 * returned unchanged.
 */
function extractFencedCode(text: string): string {
  const blocks = [...text.matchAll(FENCED_BLOCKS)].filter(([, code]) => code?.trim());
  const before = text.slice(0, blocks[0]?.index ?? 0);
  const isInSql =
    /\/\*|;\s*$/m.test(before) ||
    hasUnclosedQuote(scanSql(before.replace(APOSTROPHE, '').replaceAll('```', ''), 'mysql'));
  const isSingleBlock = blocks.length === 1 && /^\s*```.*```\s*$/s.test(text);
  if (blocks.length > 0 && !isSingleBlock && !isInSql) return joinBlocks(text);
  return text
    .replace(CODE_FENCE, replaceWithSpaces)
    .replace(/^(\s*)`(?=[^`]*`\s*$)([^`]+\s[^`]+)`\s*$/, '$1 $2');
}

function stripLinePrefixes(text: string): string {
  const lines = text.match(/.+/g) ?? [];
  const prefix = LINE_PREFIXES.find((each) =>
    lines.every((line) => !line.trim() || line.search(each) === 0),
  );
  return prefix ? text.replace(prefix, '') : text;
}

/**
 * Returns the statements in the text as plain SQL without comments. Text in straight quotes keeps
 * its value, and line and column numbers are preserved where possible.
 */
export function readSql(text: string, dashes: DashRule): string {
  const code = stripLinePrefixes(extractFencedCode(text));
  const transcript = new Transcript(code);
  const input = scanSql(code, dashes, transcript);
  // Without a prompt or a reply, a line that is not SQL is a mistake to report.
  return transcript.isConfirmed ? input : scanSql(code, dashes);
}
