/**
 * Decides what an em dash means. Blogs and word processors print it for the `--` of a comment, but
 * also for a minus sign. A minus that is read as a comment would hide the rest of its line.
 */

const KEYWORDS =
  'select|distinct|from|where|and|or|not|as|set|values?|order|by|asc|desc|limit|offset|is|null|in|between|like|div|mod|interval|for|update|share|default';
const KEYWORD = String.raw`(?:${KEYWORDS})(?![\p{L}\w])`;
const WORD = String.raw`(?<![\p{L}\w])(?!${KEYWORD})[\p{L}\w]+`;
const NUMBER = String.raw`\.?\d[\d.]*(?![\p{L}\w])`;

const pattern = (...alternatives: readonly string[]) => new RegExp(alternatives.join('|'), 'iu');

/** A lookbehind is tried only at the end, whereas a plain pattern would be tried at every character. */
const ending = (...alternatives: readonly string[]) =>
  pattern(String.raw`$(?<=(?:${alternatives.join('|')})\s*)`);

const ENDS_WITH_OPERAND = ending(WORD, String.raw`[)'"\x60]`);
const ENDS_WITH_COLUMN = ending(String.raw`\p{L}\w*|\x60`);
/** A table's name, an alias, a limit and an inserted row look like operands, but are none. */
const ENDS_WITH_OTHER = ending(
  String.raw`\b(?:from|into|update|as|limit|offset)\s+[\p{L}\w.\x60]+`,
  String.raw`(?:\bvalues?|\)\s*,)\s*\((?:[^()]|\([^()]*\))*\)`,
);
/** A word cannot be subtracted from a string, or from a column that the rows are sorted by. */
const ENDS_WITHOUT_ARITHMETIC = ending(`['"]`, String.raw`\border\s+by\s[\p{L}\w\s.,\x60]+`);
const EXPECTS_OPERAND = ending(String.raw`[-+*/=<>(,]|\b(?:select|where|and|or|between|default)`);

/** Two words in a row, or the end of a sentence, cannot be part of an expression. */
const PROSE = pattern(String.raw`${WORD}[\s'’]+(?=\p{L})${WORD}`, String.raw`\p{L}[.!?]\s*$`, ':');
const STATEMENT_REST = /;\s*$|\b(?:FROM|WHERE)\b|\bwhere\b.*[=<>]|,\s*\w+\s*=/;
const STARTS_WITH_NUMBER = pattern(String.raw`^[\s(]*${NUMBER}`);
const NUMBER_AND_WORD = pattern(String.raw`^\s*${NUMBER}\s+${WORD}\s*$`);
const LISTED_NUMBER = pattern(String.raw`^\s*${NUMBER}\s*(?:[,);]|${KEYWORD})`);
const STARTS_WITH_CLAUSE = pattern(String.raw`^\s*(?!interval)${KEYWORD}`);

const STRING = /(?<!\p{L})['‘][^'’]*['’]|["“][^"”]*["”]|`[^`]*`/gu;
/** Matches a further comment, or whatever follows the statement. */
const LINE_REST = /(?:--\s|[#—]|\/\*|(?<=;)).*/;

type Meaning = 'minus' | 'comment' | 'unclear';

const isProse = (text: string): boolean =>
  PROSE.test(text.replace(/\binterval\s+\S+\s+\w+/gi, '0'));

/** A comment often follows a comma or a keyword, so a sign there must be attached to its number. */
const isSign = (before: string, after: string): boolean =>
  (/^\S/.test(after) || /[=<>]\s*$/.test(before)) &&
  STARTS_WITH_NUMBER.test(after) &&
  !isProse(after);

/** In `n — 50 rest`, the word could be an alias or a unit. */
const maySubtract = (before: string, after: string): boolean =>
  NUMBER_AND_WORD.test(after) && ENDS_WITH_COLUMN.test(before);

function classifyAfterOperand(before: string, after: string): Meaning {
  const continuesStatement = STATEMENT_REST.test(after);
  if (isProse(after) || STARTS_WITH_CLAUSE.test(after))
    return continuesStatement || maySubtract(before, after) ? 'unclear' : 'comment';
  if (continuesStatement || LISTED_NUMBER.test(after)) return 'minus';
  // After a constant, a lone number could also be a comment that gives the result.
  if (STARTS_WITH_NUMBER.test(after)) return ENDS_WITH_COLUMN.test(before) ? 'minus' : 'unclear';
  return after.trim() === '' || ENDS_WITHOUT_ARITHMETIC.test(before) ? 'comment' : 'unclear';
}

/**
 * `before` is the end of the statement so far, and `line` is the rest of the dash's line.
 * `canCalculate` is false where the statement can have no expression.
 */
export function classifyLongDash(before: string, line: string, canCalculate: boolean): Meaning {
  const after = line.replace(STRING, "''").replace(LINE_REST, '');
  if (EXPECTS_OPERAND.test(before)) return isSign(before, after) ? 'minus' : 'comment';
  const followsOperand =
    canCalculate && ENDS_WITH_OPERAND.test(before) && !ENDS_WITH_OTHER.test(before);
  return followsOperand ? classifyAfterOperand(before, after) : 'comment';
}
