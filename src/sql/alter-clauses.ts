import {
  commaSeparatedSpans,
  maskQuotesAndComments,
  replaceWithSpaces,
  type TextSpan,
} from './text/split-sql.ts';

/**
 * An ALTER TABLE statement split into clauses, because the parser library supports only some of its
 * forms.
 */
interface AlterClauses {
  /**
   * One ALTER TABLE statement per added column. The other clauses are replaced with spaces, so that
   * error positions match the original text.
   */
  readonly additions: readonly string[];
  /** The text of each clause that does not add a column. */
  readonly others: readonly string[];
}

const ALTER_TABLE_PREFIX = /^\s*alter\s+table\b\s*(?:(?:`+|[^\s`.]+)\s*\.\s*)?(?:`+|[^\s`]+)/i;
const ADD_PREFIX = /^\s*add\b\s*(?:column\b\s*)?/i;
const NON_COLUMN_KEYWORD =
  /^\s*(index|key|unique|primary|foreign|fulltext|spatial|constraint|check|partition|if)(?=[\s(`]|$)/i;

/**
 * Splits an ALTER TABLE statement into clauses. Returns null if `text` is another kind of statement
 * or has nothing after the table name.
 */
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

/**
 * Returns the spans of the items in a parenthesized list. Any other text is returned as a single
 * span.
 */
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
