/** Separates what a user typed into a database client from the prompts, banners and replies. */
import { LineSearch } from './line-search.ts';
import { startsWithVerb } from './verb-spelling.ts';

const PROMPT =
  /^\s*(?:(?:mysql|sqlite|SQL|(?:MariaDB|MySQL)\s\[[^\]]*\]|MySQL\s[^>]*\sSQL\s)>|\w+=\*?[#>](?=\s))/;
const CONTINUATION_PROMPT = /^\s*(?:(?:[-'"`]|\.\.\.)>|\w+[-(]\*?[#>](?=\s))/;
/** Matches mysql's continuation prompt, but not the JSON operators that look like it. */
const ARROW_PROMPT = /^\s*->(?!>|\s*['"]\$)/;
const EXIT_COMMAND = /^\s*(?:exit|quit|\\q|notee)[\s;]*$/i;

/** Matches a line that only the mysql client can have written. */
const REPLY =
  /^(?:Query OK\b|Database changed$|Empty set(?:$|,| \(\d)|\d+ rows? in set\b|ERROR \d+ \(|\+-[-+]+\+$|\*{3,} \d+\. row )/;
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
const TERMINATOR = /(?:[;；]|\\[gG])\s*(?:$|--|#|\/\*)/m;

/** The pattern of a terminal's color code, or of a character without width. */
export const INVISIBLE = String.raw`\x1b\[[\d;?]*[a-zA-Z]|\p{Default_Ignorable_Code_Point}`;

interface Skip {
  /** The number of characters that the user did not type. */
  readonly length: number;
  /** True if the previous statement has ended, even without a semicolon. */
  readonly endsStatement?: boolean;
}

function lineAt(text: string, at: number): string {
  const line = /.*/y;
  line.lastIndex = at;
  return line.exec(text)?.[0] ?? '';
}

/** A mistyped statement counts too, so that it is reported instead of skipped. */
const resemblesSql = (words: string): boolean =>
  STATEMENT_PART.test(words) || (startsWithVerb(words) && !SENTENCE.test(words));

/** Reads a text on the assumption that it is a transcript. */
export class Transcript {
  /** True once a prompt or a reply has been found outside quotes and comments. */
  isConfirmed = false;
  /** psql replies to COMMIT and ROLLBACK by repeating them. */
  #isPsql = false;
  readonly #text: string;
  readonly #statementEnd: LineSearch;
  readonly #longReplies: readonly (readonly [firstLine: RegExp, lastLine: LineSearch])[];

  constructor(text: string) {
    this.#text = text.replace(new RegExp(INVISIBLE, 'gu'), ({ length }) => ' '.repeat(length));
    this.#statementEnd = new LineSearch(this.#text, TERMINATOR, [PROMPT, REPLY]);
    this.#longReplies = LONG_REPLIES.map(([firstLine, lastLine]) => [
      firstLine,
      new LineSearch(this.#text, lastLine, [PROMPT]),
    ]);
  }

  /** Returns what to skip from the start of a line that is outside quotes and comments. */
  skipAt(at: number, isInStatement: boolean): Skip {
    const line = lineAt(this.#text, at);
    const prompt = this.#skipPrompt(line, at, isInStatement);
    const words = line.replace(/\s+/g, ' ').trim();
    const isReply = REPLY.test(words);
    this.isConfirmed ||= prompt !== null || isReply;
    if (prompt) return prompt;
    // Some transcripts omit the continuation prompts.
    if (isInStatement && !isReply) return { length: 0 };
    const length = this.#longReplyLength(words, at);
    if (length > 0) return { length, endsStatement: true };
    return { length: !isReply && this.#isInput(words, at) ? 0 : line.length, endsStatement: true };
  }

  #skipPrompt(line: string, at: number, isInStatement: boolean): Skip | null {
    const prompt = this.isConfirmed || !isInStatement ? PROMPT.exec(line)?.[0] : undefined;
    if (prompt === undefined) {
      const continuation = (this.isConfirmed ? CONTINUATION_PROMPT : ARROW_PROMPT).exec(line);
      return continuation && { length: continuation[0].length };
    }
    this.#isPsql = prompt.includes('=');
    const input = line.slice(prompt.length);
    UNFINISHED.lastIndex = at;
    const { length } = EXIT_COMMAND.test(input) ? line : prompt;
    return { length, endsStatement: NEW_STATEMENT.test(input) && !UNFINISHED.test(this.#text) };
  }

  #longReplyLength(words: string, at: number): number {
    const [, lastLine] = this.#longReplies.find(([firstLine]) => firstLine.test(words)) ?? [];
    return lastLine && this.isConfirmed ? lastLine.lengthFrom(at) : 0;
  }

  /** A statement has no prompt if it was pasted into the client with others, or added afterward. */
  #isInput(words: string, at: number): boolean {
    if (/^(?:--|#|\/\*)/.test(words)) return true;
    // SQLite prints a row without a frame, so its first value can look like a verb.
    if (/^\w+\|/.test(words)) return false;
    if (TERMINATOR.test(words) && resemblesSql(words)) return true;
    // A statement after an unknown prompt is kept, so that it is reported.
    if (ANY_VERB.test(/^(?:\S+|[^>]*[\])\d])>(.*)/.exec(words)?.[1] ?? '')) return true;
    if (!ANY_VERB.test(words) || SENTENCE.test(words)) return false;
    if (!this.isConfirmed || UNMISTAKABLE_STATEMENT.test(words)) return true;
    if (/^(?:commit|rollback)$/i.test(words)) return !this.#isPsql;
    return this.#statementEnd.lengthFrom(at) > 0;
  }
}
