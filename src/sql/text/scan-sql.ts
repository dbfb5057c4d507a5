/** Reduces text to plain SQL in one pass, because quotes, comments and prompts can hide each other. */
import { classifyLongDash } from './long-dash.ts';
import { dropStatement, type Part, previewOf, sqlOf } from './script-parts.ts';
import { maskQuotes, QUOTED, replaceWithSpaces } from './split-sql.ts';
import type { SqlReading } from './sql-reading.ts';
import { dropIneffective, type Exchange, type ScannedStatement } from './transcript/replies.ts';
import { INVISIBLE, type Transcript } from './transcript/transcript.ts';

/**
 * How to read a `--` without a space after it in the middle of a statement: as two minus signs, like
 * MySQL, or as a comment, like other databases.
 */
export type DashRule = 'mysql' | 'standard';

/** The user's answer to a long dash that could mean either. */
export type DashAnswer = 'minus' | 'comment';

/** The MySQL release whose behavior Redoscope follows, 8.0.33, as a comment writes it. */
const SERVER_VERSION = 80_033;

/**
 * ASCII equivalents of typographic symbols, HTML entities and the full-width punctuation of Chinese
 * keyboards.
 */
const SYMBOLS: Readonly<Record<string, string>> = {
  ...{ '≥': '>=', '≤': '<=', '≠': '!=', '×': '*' },
  ...{ '&gt;': '>', '&lt;': '<', '&nbsp;': ' ', '，': ',', '（': '(', '）': ')' },
};

/** Typographic and full-width hyphens, en dashes and minus signs. */
const SHORT_DASH = String.raw`[\u2010-\u2013\u2212\ufe63\uff0d]`;
/** The em dash and its look-alikes. */
const LONG_DASH = String.raw`[\u2014\u2015\u2e3a\ufe58]`;

const sticky = (...alternatives: readonly string[]) => new RegExp(alternatives.join('|'), 'muy');

const LINE_END = /\r\n|[\n\r\u2028\u2029]/y;
const TERMINATOR = /[;；]|\\[gG]/y;
const LONE_TERMINATOR = /^;$/my;
const CANCELLATION = /(?:\\c|\^C)(?=\s*$)/my;
/** The mysql client needs no semicolon after its own commands. */
const CLIENT_COMMAND =
  /(?:(?:use|source)[^\S\r\n]+(?:`[^`]+`|[\p{L}\w$./]+)|status)(?=[^\S\r\n]*(?:[\r\n]|--\s|#))/iuy;
/** This also matches a divider of hyphens, and the dash that a word processor makes of two. */
const COMMENT = sticky(String.raw`(?:(?:(?:-|${SHORT_DASH}){2}|-{4,})(?=\s|$)|#).*`);
const LONG_DASH_LINE = sticky(`${LONG_DASH}.*`);
/** No statement starts with a minus sign, so any dash there stands for `--`. */
const LEADING_DASH_LINE = sticky(`(?:${SHORT_DASH}|${LONG_DASH}).*`);
const BLOCK_COMMENT = /\/\*(?!!).*?\*\//sy;
/** Chats and tutorials label their code blocks, and a selection often includes the label. */
const LEADING_LABEL = /(?:(?:(?:my)?sql|copy(?: code)?|edit)[ \t]*)+$/imy;
const TRAILING_LABEL = /Code language: [\w ()]+\)/y;
const DASHES = /--.*/y;
/** Even by the standard rule, `--` next to an operand is arithmetic. */
const DETACHED_DASHES = /(?<![\w)])--(?![\d(.]).*/y;
const EXECUTABLE_START = /\/\*!(\d{5})?/y;
/** Matches a comment for a newer release, which may contain ordinary comments. */
const NESTING_COMMENT = /\/\*(?:\/\*(?:(?!\*\/).)*\*\/|(?!\/\*).)*?\*\//sy;

/** This is long enough to reach the first expression after a list of columns. */
const HEAD_LENGTH = 4_000;
/** This many tokens reach back to the start of an inserted row. */
const TAIL_TOKENS = 200;
const TABLE_DEFINITION = /\b(?:create|alter)\s+table\b/i;
const EXPRESSION_START = /\b(?:values?|set|where|select)\b/i;
const LISTED_NAME = String.raw`[(,]\s*(?!(?:unique|key|index|check)\b)[\p{L}\w]+`;
/** MySQL allows these in an unquoted name, so they keep their form outside expressions. */
const NAME_SYMBOL = new RegExp(
  [
    '[×≥≤≠]',
    String.raw`(?:${SHORT_DASH}|[’\u00ad])(?<=[\p{L}\w].)(?<!\b(?:default|comment).)(?=[\p{L}\w])`,
    String.raw`${LONG_DASH}(?<=${LISTED_NAME}.)(?=[\p{L}\w])`,
    String.raw`（(?<=${LISTED_NAME}.)[^（）\s]+）`,
  ].join('|'),
  'iuy',
);
const ASSIGNED_NAME = /(?<=(?:\bset\s|,)\s*[\p{L}\w]*)[^\s=,()]{1,64}\s*=/iuy;
/** Matches the rest of a word that has typographic punctuation, and captures its start. */
const PUNCTUATED_WORD = /(?=[，；“‘])(?<=(\p{L}[\p{L}\w]{0,63}))[\p{L}\w，；“”‘’]{1,64}/uy;
/** Matches inside a word that stands between a comma or a parenthesis and a column's type. */
const COLUMN_NAME = /(?<=[(,]\s*[\p{L}\w]+)[^\s,()（）]+\s+(?!(?:asc|desc)\b)[a-z]/iuy;

/** While a quote is open, the mysql client starts each line with that quote as its prompt. */
const quotePrompt = (quote: string): string => String.raw`^[^\S\r\n]*${quote}>(?:[^\S\r\n]|$)`;
const PROMPTED_QUOTE = sticky(
  ...["'", '"'].map((q) => String.raw`${q}(?:${quotePrompt(q)}|[^${q}\\]|\\[^])*${q}`),
  `\`(?:${quotePrompt('`')}|[^\`])*\``,
);

/** The other tokens, each with its plain form. The first match applies. */
const TOKENS: readonly (readonly [RegExp, (token: string) => string])[] = [
  // A DELIMITER can be any text, even the start of a comment.
  [
    sticky('(?:DELIMITER|delimiter) +#+$', QUOTED, '[ \\t]+', String.raw`[\w(),.=][\w(),.= ]*`),
    String,
  ],
  // A name in an Asian script can contain a joiner.
  [/(?<=\p{Lo})\p{Join_Control}(?=\p{Lo})/uy, String],
  // A curly quote followed by a letter is an apostrophe, not a closing quote.
  [
    /[‘’‚](?:[^‘’']|[’'](?=\p{L}))*[‘’']/uy,
    (text) => `'${text.slice(1, -1).replaceAll("'", "''")}'`,
  ],
  [/[“”„][^“”"]*[“”"]/y, (text) => `"${text.slice(1, -1)}"`],
  [sticky(SHORT_DASH), () => '-'],
  [sticky(...Object.keys(SYMBOLS)), (symbol) => SYMBOLS[symbol] ?? symbol],
  [sticky('\\s', INVISIBLE), () => ' '],
  [/./suy, String],
];

/** A text field turns a carriage return into a line feed, which would change a string's value. */
const escapeCarriageReturns = (sql: string): string =>
  /^['"]/.test(sql)
    ? sql.replace(/\\?\r|\\./gs, (each) => (each.endsWith('\r') ? '\\r' : each))
    : sql;

const asCode = (sql: string): Part =>
  sql.includes('\r') ? { sql, shown: escapeCarriageReturns(sql) } : { sql };
const asComment = (text: string): Part => ({ sql: replaceWithSpaces(text), shown: text });
const asDashComment = (text: string): Part => ({
  sql: replaceWithSpaces(text),
  shown: `-- ${text.slice(1).trim()}`,
});
const asMarkup = (text: string): Part => ({ sql: replaceWithSpaces(text), shown: ' ' });
const asLabel = (text: string): Part => ({ ...asMarkup(text), dropped: { text, isLabel: true } });

class Scanner {
  readonly #text: string;
  readonly #dashes: DashRule;
  readonly #transcript: Transcript | undefined;
  readonly #answer: DashAnswer | undefined;
  readonly #parts: Part[] = [];
  readonly #punctuatedNames = new Set<string>();
  /** Searching for the end of each unclosed comment would take quadratic time. */
  readonly #lastCommentEnd: number;
  #at = 0;
  /** The indexes in `#parts` at which the open statement and the open executable comment start. */
  #statementStart: number | null = null;
  #executableStart: number | null = null;
  /** The open statement's first characters, with quoted text masked. */
  #head = '';
  #mayBeQuoted = false;
  #exchange: Exchange<ScannedStatement> = { statements: [], replies: [] };
  readonly #exchanges = [this.#exchange];

  constructor(text: string, dashes: DashRule, transcript?: Transcript, answer?: DashAnswer) {
    this.#text = text;
    this.#lastCommentEnd = text.lastIndexOf('*/');
    this.#dashes = dashes;
    this.#answer = answer;
    this.#transcript = transcript;
  }

  scan(): SqlReading {
    this.#startLine();
    while (this.#at < this.#text.length) {
      if (this.#take(LINE_END, () => asCode('\n'))) this.#startLine();
      else if (!(this.#takeNameSymbol() || this.#takeComment() || this.#takeStatementEnd()))
        this.#takeToken();
    }
    this.#endStatement();
    const [parts, transcript] = [this.#parts, this.#transcript];
    if (transcript?.isConfirmed) dropIneffective(parts, this.#exchanges, transcript.hasPrompt);
    return {
      sql: sqlOf(parts),
      preview: () => previewOf(parts),
      dropped: parts.flatMap(({ dropped }) => dropped ?? []),
      unclearDashes: parts.flatMap(({ unclearDash }) => unclearDash ?? []),
    };
  }

  #startExchange(): void {
    this.#exchange = { statements: [], replies: [] };
    this.#exchanges.push(this.#exchange);
  }

  #endStatement(from = this.#statementStart): void {
    if (from === null) return;
    if (this.#exchange.replies.length > 0) this.#startExchange();
    const to = this.#parts.length;
    this.#exchange.statements.push({ from, to, mayBeQuoted: this.#mayBeQuoted });
    this.#statementStart = null;
  }

  /** Ends a statement from a later line. The preview shows the semicolon at the statement's end. */
  #endEarlierStatement(): void {
    const isOpen = this.#statementStart !== null;
    const last = isOpen
      ? this.#parts.findLastIndex((part) => part.sql.trim() || part.unclearDash)
      : -1;
    const part = this.#parts[last];
    // On the line of an unclear dash, a semicolon would decide what the dash means.
    const end = part?.unclearDash ? '\n;' : ';';
    if (part) this.#parts[last] = { ...part, shown: (part.shown ?? part.sql) + end };
    this.#parts.push({ sql: ';', shown: '' });
    this.#endStatement();
  }

  #peek(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    return pattern.exec(this.#text);
  }

  #take(pattern: RegExp, convert: (token: string) => Part = asComment): boolean {
    const token = this.#peek(pattern)?.[0];
    if (token === undefined) return false;
    this.#parts.push(convert(token));
    this.#at += token.length;
    return true;
  }

  #startLine(): void {
    const isInStatement = this.#statementStart !== null;
    const skip = this.#transcript?.skipAt(this.#at, isInStatement);
    if (!isInStatement) this.#mayBeQuoted = skip?.mayBeQuoted === true;
    if (!skip?.length) return;
    const isEnd = isInStatement && skip.endsStatement;
    if (isEnd) this.#endEarlierStatement();
    const blank = replaceWithSpaces(this.#text.slice(this.#at, this.#at + skip.length));
    // The indentation of a continued statement shows where the next one starts.
    const shown = isInStatement && !isEnd ? ' ' : '';
    this.#parts.push({ sql: blank.slice(isEnd ? 1 : 0), shown, dropped: skip.dropped });
    this.#at += skip.length;
    if (skip.reply) this.#exchange.replies.push(skip.reply);
    if (!skip.isPrompt) return;
    this.#startExchange();
    this.#mayBeQuoted = false;
  }

  #canCalculate(): boolean {
    return !TABLE_DEFINITION.test(this.#head) && EXPRESSION_START.test(this.#head);
  }

  #takeNameSymbol(): boolean {
    if (this.#statementStart === null) return false;
    if (!this.#peek(NAME_SYMBOL)) return this.#takePunctuatedName();
    return (
      (!this.#canCalculate() || this.#peek(ASSIGNED_NAME) !== null) &&
      this.#take(NAME_SYMBOL, asCode)
    );
  }

  /** Punctuation separates two words, unless the text has defined them as one column's name. */
  #takePunctuatedName(): boolean {
    const [rest, start] = this.#peek(PUNCTUATED_WORD) ?? [];
    if (!rest) return false;
    const name = `${start}${rest}`.toLowerCase();
    if (TABLE_DEFINITION.test(this.#head) && this.#peek(COLUMN_NAME))
      this.#punctuatedNames.add(name);
    return this.#punctuatedNames.has(name) && this.#take(PUNCTUATED_WORD, asCode);
  }

  #takeComment(): boolean {
    if (this.#at < this.#lastCommentEnd && this.#take(BLOCK_COMMENT)) return true;
    if (this.#take(COMMENT) || this.#takeExecutableMarker()) return true;
    if (this.#takeDash()) return true;
    if (this.#statementStart === null && this.#take(LEADING_LABEL, asLabel)) return true;
    if (this.#take(TRAILING_LABEL, asLabel)) return true;
    if (!this.#text.startsWith('--', this.#at)) return false;
    // Neither the start of a statement nor a table definition has arithmetic.
    if (this.#statementStart === null || TABLE_DEFINITION.test(this.#head))
      return this.#take(DASHES);
    return this.#dashes === 'standard' && this.#take(DETACHED_DASHES);
  }

  /** Takes a typographic dash that may start a comment. */
  #takeDash(): boolean {
    const start = this.#statementStart;
    if (start === null) return this.#take(LEADING_DASH_LINE, asDashComment);
    const line = this.#peek(LONG_DASH_LINE)?.[0];
    if (!line) return false;
    const tail = this.#parts.slice(Math.max(start, this.#parts.length - TAIL_TOKENS));
    // The parentheses in a string must not count, but a string must differ from a quoted name.
    const before = tail.map(({ sql }) => (/^['"]/.test(sql) ? "''" : sql)).join('');
    const meaning = classifyLongDash(before, line.slice(1), this.#canCalculate());
    const answer = meaning === 'unclear' ? this.#answer : meaning;
    if (answer === 'minus') return this.#take(/./y, () => asCode('-'));
    if (answer === 'comment') return this.#take(LONG_DASH_LINE, asDashComment);
    const unclearDash = `${/\S*\s*$/.exec(sqlOf(tail))?.[0]}${line}`;
    return this.#take(LONG_DASH_LINE, (text) => ({ ...asComment(text), unclearDash }));
  }

  /**
   * MySQL runs the contents of a comment that starts with `/*!`, unless it names a newer version.
   * The opening marker stays until the comment is closed, so that an unclosed one is an error.
   */
  #takeExecutableMarker(): boolean {
    const start = this.#executableStart;
    if (start !== null) {
      if (!this.#take(/\*\//y, asMarkup)) return false;
      this.#parts[start] = asMarkup(this.#parts[start]?.sql ?? '');
      this.#executableStart = null;
      return true;
    }
    const marker = this.#peek(EXECUTABLE_START);
    if (!marker) return false;
    if (Number(marker[1]) > SERVER_VERSION) return this.#take(NESTING_COMMENT);
    this.#executableStart = this.#parts.length;
    return this.#take(EXECUTABLE_START, asCode);
  }

  #takeStatementEnd(): boolean {
    const start = this.#statementStart;
    if (
      start === null &&
      this.#take(CLIENT_COMMAND, (text) => asCode(`${text.replace(/\s/, ' ')};`))
    )
      this.#endStatement(this.#parts.length - 1);
    else if (this.#transcript?.isConfirmed && this.#take(CANCELLATION, asMarkup)) {
      const [to, reason] = [this.#parts.length, 'it was canceled in the transcript'];
      if (start !== null) dropStatement(this.#parts, { from: start, to }, reason);
      this.#statementStart = null;
    } else if (this.#peek(LONE_TERMINATOR)) {
      this.#endEarlierStatement();
      this.#at++;
    } else if (this.#take(TERMINATOR, ({ length }) => asCode(';'.padEnd(length))))
      this.#endStatement();
    else return false;
    return true;
  }

  #takeToken(): void {
    const isTaken =
      (this.#transcript?.isConfirmed &&
        this.#take(PROMPTED_QUOTE, (text) => asCode(removeQuotePrompts(text)))) ||
      // The parser library treats every `--` as a comment, so two minus signs need a space.
      this.#take(/-(?=-)/y, (shown) => ({ sql: '- ', shown }));
    if (!isTaken)
      TOKENS.some(([pattern, convert]) => this.#take(pattern, (text) => asCode(convert(text))));
    const token = this.#parts.at(-1)?.sql ?? '';
    if (!token.trim()) return;
    if (this.#statementStart === null)
      [this.#statementStart, this.#head] = [this.#parts.length - 1, ''];
    if (this.#head.length < HEAD_LENGTH)
      this.#head += `${maskQuotes(token).slice(0, HEAD_LENGTH)} `;
  }
}

const removeQuotePrompts = (quoted: string): string =>
  quoted.replace(new RegExp(`(?<=[\r\n])${quotePrompt(quoted.charAt(0))}`, 'gm'), '');

/** Replaces comments, and whatever `transcript` skips, with spaces. */
export const scanSql = (
  text: string,
  dashes: DashRule,
  transcript?: Transcript,
  answer?: DashAnswer,
): SqlReading => new Scanner(text, dashes, transcript, answer).scan();
