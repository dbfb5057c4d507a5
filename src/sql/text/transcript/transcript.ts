/** Separates what a user typed into a database client from the prompts, banners and replies. */

import { matchAt, restOfLine } from '../match-at.ts';
import { dropProse } from '../prose.ts';
import type { Dropped } from '../sql-reading.ts';
import { startsWithVerb } from '../verb-spelling.ts';
import { LineSearch } from './line-search.ts';
import type { Reply } from './replies.ts';

export const PROMPT =
  /^\s*(?:(?:[TS]|mysql|[Tt]xn?|(?:[Ss]ession|[Cc]onn(?:ection)?|[Tt]erminal) ?)[1-9A-D]>(?!\s*[\d=])|(?:mysql|sqlite|SQL|(?:MariaDB|MySQL)\s\[[^\]]*\]|MySQL\s[^>]*\sSQL\s)>|\w+=[*!]?[#>](?=\s))/;
const CONTINUATION_PROMPT = /^\s*(?:(?:[-'"`]|\.\.\.)>|\w+[-(][*!]?[#>](?=\s))/;
/** Matches mysql's continuation prompt, but not the JSON operators that look like it. */
const ARROW_PROMPT = /^\s*->(?!>|\s*['"]\$)/;
/** Users can set their own prompt, so this is a guess that needs a verb after it. */
const OWN_PROMPT = /^\s*(?!\s|--|#|\/\*)(?:[^\s>'"]+|[^>'"]*[\])\d])>/;
const EXIT_COMMAND = /^\s*(?:exit|quit|\\q|notee)[\s;]*$/i;

const SUCCESS = /^(?:Query OK\b|Database changed$|Empty set(?:$|,| \(\d)|\d+ rows? in set\b)/;
/** Matches an error of mysql, MySQL Shell or psql, but not a label in a stored procedure. */
const ERROR = /^(?:psql:\S+ )?ERROR(?: \d+(?: \(|:)|:(?! ?(?:$|BEGIN|LOOP|REPEAT|WHILE)))/;
/** Matches a line that only a client can have written. */
const REPLY = new RegExp(
  String.raw`${SUCCESS.source}|${ERROR.source}|^(?:\+-[-+]+\+$|\*{3,} \d+\. row )`,
);
/** Matches the errors of other clients, which could be prose outside a transcript. */
const OTHER_ERROR =
  /^(?:Error(?: Code| near line \d+)?:|(?:Parse|Runtime) error\b|ERROR at line \d)/;
/** These errors answer a login or a stray semicolon, not a statement. */
const CLIENT_ERROR = /^ERROR(?: (?:1045|200[235])\b|: No query specified)/;
/** Matches a further line of a reply. In psql, it can repeat the statement that failed. */
const REPLY_DETAIL =
  /^(?:Records|Rows matched|LINE \d+|DETAIL|HINT|CONTEXT|QUERY|STATEMENT|NOTICE|WARNING):/;
/** psql replies to a statement by repeating its verb. */
const PSQL_TAG =
  /^(?:(?:INSERT \d+|UPDATE|DELETE) \d+|(?:CREATE|ALTER|DROP|TRUNCATE) [A-Z]+|BEGIN|START TRANSACTION|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET)$/;
/** psql's rows have no frame. They end with their count, an empty line or the next prompt. */
const PSQL_ROWS = new RegExp(
  String.raw`(?:(?!.*;\s*$).*\S.*(?:\r\n?|\n) *-{3,}(?:\+-+)* *$|-\[ RECORD .*)(?:(?<!^ *\(\d+ \S+\) *)(?:\r\n?|\n)(?!$|${PROMPT.source}).*)*`,
  'my',
);
/** The first and last lines of the replies that can quote SQL on a line of its own. */
const LONG_REPLIES = [
  [/^\|/, /\|\s*$/m],
  [/^\*+ \d+\. row /, /^\s*\d+\srows?\sin\sset/m],
  [/^ERROR .* near '/, /'\sat\sline\s\d/],
  // With --verbose, the client repeats each statement between two such lines.
  [/^-{14}$/, /-{14}\s+(?:Query OK|Empty set|ERROR|\+-|\*{3})/],
] as const;

/** Matches after the keywords that a verb can follow within one statement. */
const UNFINISHED = /(?<=\b(?:explain|show|for|key|on)\s+)/iy;
/** Elsewhere, these verbs cannot start a line in the middle of a supported statement. */
const VERBS =
  'select|insert|replace|update|delete|create|truncate|begin|start|commit|rollback|savepoint|show|explain|use';
const NEW_STATEMENT = new RegExp(String.raw`^\s*(?:${VERBS})\b`, 'i');
const ANY_VERB = new RegExp(
  String.raw`^[ ;(]*(?:${VERBS}|set|alter|drop|rename|desc|describe|release|lock|unlock|call|kill|with|delimiter)\b`,
  'i',
);
const UNMISTAKABLE_STATEMENT =
  /^(?:select .*\bfrom |(?:insert(?: ignore)?|replace) into |update \S+ set |delete from |create table \S|use \S+$)/i;
/** Matches a statement in the middle of a line, or the last line of a statement. */
const STATEMENT_PART =
  /\b(?:SELECT|FROM|WHERE|VALUES|SET|TABLE|BEGIN|COMMIT|ROLLBACK)\b|^where .*[=<>]|^(?:\(.*)?\) ?;/;
/** Matches a tutorial's instruction, which can start with the same verb as a statement. */
const SENTENCE = /^[^'"‘“#/—-]*(?: (?:the|your|this|these) |[.:]$)/;
/** Matches a sentence that ends with a statement, or that goes on after one. */
const QUOTING_SENTENCE =
  /^(?:(?!Explain|Insert|Create)\p{Lu}\p{Ll}[\p{Ll}’',: ]* `?(?:SELECT|INSERT|UPDATE|DELETE|DROP|TRUNCATE|BEGIN|COMMIT|ROLLBACK)\b|[^;'"]*; (?!select|delete|show|use)\p{Ll}+ [^;]*$)/u;
const TERMINATOR = /(?:[;；]|\\[gG])\s*(?:$|--|#|\/\*)/m;

/** The pattern of a terminal's color code, or of a character without width. */
export const INVISIBLE = String.raw`\x1b\[[\d;?]*[a-zA-Z]|\p{Default_Ignorable_Code_Point}`;

interface Skip {
  /** The number of characters that the user did not type. */
  readonly length: number;
  /** True if the previous statement has ended, even without a semicolon. */
  readonly endsStatement?: boolean;
  /** True if the client asks for a new statement, and so has printed all earlier replies. */
  readonly isPrompt?: boolean;
  /** Absent if only a prompt or a separator is skipped. */
  readonly dropped?: Dropped | undefined;
  readonly reply?: Reply | undefined;
  /** True if a statement on this line may be an example in prose, or a value in a result. */
  readonly mayBeQuoted?: boolean;
}

/** A mistyped statement counts too, so that it is reported instead of skipped. */
const resemblesSql = (words: string): boolean =>
  STATEMENT_PART.test(words) || (startsWithVerb(words) && !SENTENCE.test(words));

function findOwnPrompt(line: string): string | undefined {
  const prompt = OWN_PROMPT.exec(line)?.[0];
  if (!prompt || ANY_VERB.test(line.trim()) || startsWithVerb(line.trim())) return undefined;
  return ANY_VERB.test(line.slice(prompt.length).trim()) ? prompt : undefined;
}

export const startsLikeInput = (line: string): boolean =>
  PROMPT.test(line) || ANY_VERB.test(line) || findOwnPrompt(line) !== undefined;

/** Reads a text on the assumption that it is a transcript. */
export class Transcript {
  /** True once a prompt or a reply has been found outside quotes and comments. */
  isConfirmed = false;
  hasPrompt = false;
  #isPsql: boolean;
  /** True from a line of prose, or from a query in SQLite, to the next prompt or reply. */
  #mayQuote = false;
  readonly #text: string;
  readonly #statementEnd: LineSearch;
  readonly #longReplies: readonly (readonly [firstLine: RegExp, lastLine: LineSearch])[];

  constructor(text: string) {
    this.#text = text.replace(new RegExp(INVISIBLE, 'gu'), ({ length }) => ' '.repeat(length));
    this.#isPsql = /^(?:INSERT 0 \d|ERROR: {2})/m.test(this.#text);
    this.#statementEnd = new LineSearch(this.#text, TERMINATOR, [PROMPT, REPLY]);
    this.#longReplies = LONG_REPLIES.map(([firstLine, lastLine]) => [
      firstLine,
      new LineSearch(this.#text, lastLine, [PROMPT]),
    ]);
  }

  /** Returns what to skip from the start of a line that is outside quotes and comments. */
  skipAt(at: number, isInStatement: boolean): Skip {
    const line = restOfLine(this.#text, at);
    const prompt = this.#skipPrompt(line, at, isInStatement);
    const words = line.replace(/\s+/g, ' ').trim();
    const isReply = REPLY.test(words);
    this.isConfirmed ||= prompt !== null || isReply;
    if (prompt) return prompt;
    // Some transcripts omit the continuation prompts.
    if (isInStatement && !isReply) return { length: 0 };
    const output = this.#skipOutput(line, words, at);
    if (output) {
      this.#mayQuote = false;
      const dropped = { text: this.#text.slice(at, at + output.length) };
      return { ...output, endsStatement: true, dropped };
    }
    const ownPrompt = findOwnPrompt(line);
    if (ownPrompt) {
      this.isConfirmed = true;
      const dropped = { text: ownPrompt, reason: 'it looks like a prompt' };
      return { length: ownPrompt.length, isPrompt: true, dropped };
    }
    if (this.#isInput(words, at)) return { length: 0, mayBeQuoted: this.#mayQuote };
    if (/\p{L}/u.test(words)) this.#mayQuote = true;
    // A lone semicolon separates two code blocks.
    else if (words === ';') this.#mayQuote = false;
    const dropped =
      words === '' || words === ';' ? undefined : { ...dropProse(words), text: line.trim() };
    return { length: line.length, endsStatement: true, dropped };
  }

  #skipOutput(line: string, words: string, at: number): Skip | null {
    const length = this.#longReplyLength(words, at) || line.length;
    const reply = { line: words, isError: ERROR.test(words) || OTHER_ERROR.test(words) };
    const isSuccess = SUCCESS.test(words) || /^\*+ 1\. row /.test(words);
    if (reply.isError || isSuccess || (this.#isPsql && PSQL_TAG.test(words)))
      return { length, reply: CLIENT_ERROR.test(words) ? undefined : reply };
    if (REPLY.test(words) || REPLY_DETAIL.test(words) || length > line.length) return { length };
    const rows = this.#isPsql && matchAt(PSQL_ROWS, this.#text, at);
    return rows ? { length: rows.length, reply } : null;
  }

  #skipPrompt(line: string, at: number, isInStatement: boolean): Skip | null {
    const prompt = this.isConfirmed || !isInStatement ? PROMPT.exec(line)?.[0] : undefined;
    if (prompt === undefined) {
      const continuation = (this.isConfirmed ? CONTINUATION_PROMPT : ARROW_PROMPT).exec(line);
      return continuation && { length: continuation[0].length };
    }
    this.#isPsql = prompt.includes('=');
    this.hasPrompt = true;
    const input = line.slice(prompt.length);
    this.#mayQuote = /^\s*sqlite> *select\b/i.test(line);
    UNFINISHED.lastIndex = at;
    const { length } = EXIT_COMMAND.test(input) ? line : prompt;
    const endsStatement = NEW_STATEMENT.test(input) && !UNFINISHED.test(this.#text);
    return { length, endsStatement, isPrompt: true };
  }

  #longReplyLength(words: string, at: number): number {
    const [, lastLine] = this.#longReplies.find(([firstLine]) => firstLine.test(words)) ?? [];
    return lastLine && this.isConfirmed ? lastLine.lengthFrom(at) : 0;
  }

  /** A statement has no prompt if it was pasted into the client with others, or added afterward. */
  #isInput(words: string, at: number): boolean {
    if (/^(?:--|#|\/\*)/.test(words)) return true;
    // SQLite prints a row without a frame, so its first value can look like a verb.
    if (/^\w+\|/.test(words) || QUOTING_SENTENCE.test(words)) return false;
    if (TERMINATOR.test(words) && resemblesSql(words)) return true;
    if (!ANY_VERB.test(words) || SENTENCE.test(words)) return false;
    if (!this.isConfirmed || UNMISTAKABLE_STATEMENT.test(words)) return true;
    // With one capital, the word is a heading.
    if (/^(?:commit|rollback)$/i.test(words)) return !/^[A-Z][a-z]/.test(words);
    return this.#statementEnd.lengthFrom(at) > 0;
  }
}
