import {
  commaSeparatedSpans,
  maskQuotesAndComments,
  replaceWithSpaces,
  type TextSpan,
} from './text/split-sql.ts';

/** An ALTER TABLE taken apart: the parser knows only some of its forms. */
interface AlterClauses {
  /** For each added column a statement that adds it alone, with every word at the place where it was typed. */
  readonly additions: readonly string[];
  /** The words of every other clause. */
  readonly others: readonly string[];
}

const ALTER_TABLE_PREFIX = /^\s*alter\s+table\b\s*(?:(?:`+|[^\s`.]+)\s*\.\s*)?(?:`+|[^\s`]+)/i;
const ADD_PREFIX = /^\s*add\b\s*(?:column\b\s*)?/i;
const NON_COLUMN_KEYWORD =
  /^\s*(index|key|unique|primary|foreign|fulltext|spatial|constraint|check|partition|if)(?=[\s(`]|$)/i;

/** Null for any other statement, and for one that ends after the table's name. */
export function splitAlterClauses(text: string): AlterClauses | null {
  const mask = maskQuotesAndComments(text).trimEnd();
  const prefixLength = ALTER_TABLE_PREFIX.exec(mask)?.[0].length;
  if (prefixLength === undefined || prefixLength === mask.length) return null;
  const additions: string[] = [];
  const others: string[] = [];
  for (const [from, to] of commaSeparatedSpans(mask, [prefixLength, mask.length])) {
    const verb = ADD_PREFIX.exec(mask.slice(from, to))?.[0] ?? '';
    const start = from + verb.length;
    for (const part of splitParenthesizedList(mask, [start, to])) {
      const clause = mask.slice(...part);
      if (verb === '' || NON_COLUMN_KEYWORD.test(clause))
        others.push(`${verb} ${clause}`.replace(/\s+/g, ' ').trim());
      else additions.push(blankOutsideSpans(text, [[0, prefixLength], [from, start], part]));
    }
  }
  return { additions, others };
}

/** The parts of a list in brackets; anything else is one part. */
function splitParenthesizedList(mask: string, [from, to]: TextSpan): readonly TextSpan[] {
  const text = mask.slice(from, to).trimEnd();
  return /^\(.*\)$/s.test(text)
    ? commaSeparatedSpans(mask, [from + 1, from + text.length - 1])
    : [[from, to]];
}

const blankOutsideSpans = (text: string, spans: readonly TextSpan[]): string =>
  spans.reduce(
    (result, [from, to]) =>
      result + replaceWithSpaces(text.slice(result.length, from)) + text.slice(from, to),
    '',
  );
