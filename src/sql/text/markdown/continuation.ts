/** Finds the rest of a code block's last statement in the text below the block. */
import { maskQuotes } from '../split-sql.ts';

/** Matches a line that starts a clause, even as a list item or as inline code, and captures it. */
const CLAUSE_START =
  /^[ \t>]*(?:(?:[-*+•]|\d+[.)]) +)?(`+|\*\*|)((?:where|and|or|order by|limit)\b.*)/i;
const COMPARISON = /[=<>]|\b(?:in\s*\(|between \S+ and|like '|is (?:not )?null)/i;

/** Returns the line's clause without its markup, or null if the line is a sentence. */
function readClause(line: string): string | null {
  const [, markup = '', rest] = CLAUSE_START.exec(line) ?? [];
  if (rest === undefined) return null;
  const clause = (markup ? rest.replace(/[`*]+[^`*]*$/, '') : rest).trimEnd();
  if (/[:?]$|`where /i.test(clause)) return null;
  const isSql = /^[A-Z][a-z]/.test(clause)
    ? COMPARISON.test(clause) && !/[.!]$/.test(clause)
    : COMPARISON.test(clause) || /^(?:[A-Z]|where|order by|limit \d|\w+ not )/.test(clause);
  return isSql ? clause.replace(/[.!]$/, '') : null;
}

/** A condition goes on to its semicolon, or to the first line that cannot be part of it. */
function readNextPart(line: string, previous: string): string | null {
  if (maskQuotes(previous).includes(';')) return null;
  const isOpen = /(?:[(,=<>]|\b(?:where|and|or|not|in))\s*$/i.test(previous);
  return readClause(line) ?? (isOpen || /^\s*(?:[);=<>]|-- )/.test(line) ? line : null);
}

export interface Continuation {
  readonly sql: string;
  /** True if it is a plain condition right below the block. */
  readonly isAdjacent: boolean;
  /** The text without the continuation. A line that has more than its clause stays. */
  readonly rest: string;
}

/** `isProse` tells the lines of prose from those of the statements that stand in the text. */
export function findContinuation(
  text: string,
  isProse: (line: string) => boolean,
): Continuation | null {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => readClause(line) !== null && isProse(line));
  const first = lines[start];
  if (first === undefined) return null;
  const parts = [readClause(first) ?? ''];
  let end = start + 1;
  for (let at = end; at < lines.length; at++) {
    const line = lines[at] ?? '';
    if (line.trim() === '') continue;
    const next = readNextPart(line, parts.at(-1) ?? '');
    if (next === null) break;
    parts.push(next);
    end = at + 1;
  }
  const sql = parts.join('\n');
  return {
    sql,
    isAdjacent: text.trimStart().startsWith(parts[0] ?? '') && COMPARISON.test(sql),
    rest: lines
      .filter((line, at) => at < start || at >= end || !sql.includes(line.trim()))
      .join('\n'),
  };
}
