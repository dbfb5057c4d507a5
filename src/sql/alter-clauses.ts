import { betweenCommas, blanked, masked, type Span } from './text/pieces.ts';

/** An ALTER TABLE taken apart: the parser knows only some of its forms. */
interface Clauses {
  /** For each added column a statement that adds it alone, with every word at the place where it was typed. */
  readonly additions: readonly string[];
  /** The words of every other clause. */
  readonly others: readonly string[];
}

const HEAD = /^\s*alter\s+table\b\s*(?:(?:`+|[^\s`.]+)\s*\.\s*)?(?:`+|[^\s`]+)/i;
const ADD = /^\s*add\b\s*(?:column\b\s*)?/i;
const NO_COLUMN =
  /^\s*(index|key|unique|primary|foreign|fulltext|spatial|constraint|check|partition|if)(?=[\s(`]|$)/i;

/** Null for any other statement, and for one that ends after the table's name. */
export function alterClauses(text: string): Clauses | null {
  const mask = masked(text).trimEnd();
  const head = HEAD.exec(mask)?.[0].length;
  if (head === undefined || head === mask.length) return null;
  const additions: string[] = [];
  const others: string[] = [];
  for (const [from, to] of betweenCommas(mask, [head, mask.length])) {
    const verb = ADD.exec(mask.slice(from, to))?.[0] ?? '';
    const start = from + verb.length;
    for (const part of listed(mask, [start, to])) {
      const clause = mask.slice(...part);
      if (verb === '' || NO_COLUMN.test(clause))
        others.push(`${verb} ${clause}`.replace(/\s+/g, ' ').trim());
      else additions.push(only(text, [[0, head], [from, start], part]));
    }
  }
  return { additions, others };
}

/** The parts of a list in brackets; anything else is one part. */
function listed(mask: string, [from, to]: Span): readonly Span[] {
  const text = mask.slice(from, to).trimEnd();
  return /^\(.*\)$/s.test(text)
    ? betweenCommas(mask, [from + 1, from + text.length - 1])
    : [[from, to]];
}

const only = (text: string, spans: readonly Span[]): string =>
  spans.reduce(
    (result, [from, to]) =>
      result + blanked(text.slice(result.length, from)) + text.slice(from, to),
    '',
  );
