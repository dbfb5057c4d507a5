/** Decides whether a code block holds SQL, as opposed to shell commands, a program or a result. */
import { unwrapCode } from '../read-code.ts';
import { scanSql } from '../scan-sql.ts';
import { Transcript } from '../transcript/transcript.ts';
import { startsWithVerb } from '../verb-spelling.ts';
import type { CodeBlock } from './code-blocks.ts';
import { withoutComments } from './outside-blocks.ts';

export interface BlockContent {
  /** `output` is a client's reply, which can show that an earlier statement failed. */
  readonly kind: 'sql' | 'output' | 'result' | 'other';
  readonly code: string;
}

const SQL_LABEL = /sql|mariadb|postgres|^$/i;
/** These start a statement too, or continue one from an earlier block. */
const OTHER_KEYWORDS =
  /^(?:call|kill|desc|rename|savepoint|release|lock|unlock|delimiter|from|values|where|and|or|order by|limit)\s/i;
/** Matches a line number, a quote marker or an unknown prompt. */
const LINE_PREFIX = /^[\s\d>.:;(]*(?:\w+> *)?/;
/** Matches a shell's `set -e`, and a longer name such as `create-react-app` or `start.sh`. */
const NOT_A_VERB = /^(?:set [-+]|[a-z]+(?:[-.:/_=]| +=))/i;

/** Matches a character that marks a line as a statement, a prompt or a comment. */
const SQL_SYMBOL = /[;='>]|^[-#/]/;
/** Matches a row, a rule or the row count of a result. */
const RESULT_LINE = /\||^[-+= ]+$|^\(\d+ rows?\)$/;

/** `transcript.ts` finds only the results that have a frame, or that follow a prompt. */
function isBareResult(code: string): boolean {
  const [header = '', ...rows] = code.match(/\S.*/g) ?? [];
  const isHeader = header.includes('|') && !SQL_SYMBOL.test(header) && !startsWithVerb(header);
  return isHeader && rows.length > 0 && rows.every((row) => RESULT_LINE.test(row.trim()));
}

function startsLikeSql(line: string): boolean {
  const words = line.replace(LINE_PREFIX, '');
  return (startsWithVerb(words) || OTHER_KEYWORDS.test(words)) && !NOT_A_VERB.test(words);
}

/** A mistyped statement counts as SQL, so that it is reported instead of skipped. */
function classify(code: string, label: string): BlockContent['kind'] {
  if (isBareResult(code)) return 'result';
  if (startsLikeSql(code)) return 'sql';
  const transcript = new Transcript(code);
  const { sql, dropped } = scanSql(code, 'standard', transcript);
  if (transcript.isConfirmed)
    return /[^\s;]/.test(sql) || dropped.some(({ reason }) => reason) ? 'sql' : 'output';
  const lines: readonly string[] = withoutComments(code).match(/[^\s;].*/g) ?? [];
  if (lines.length === 0) return 'output';
  const isMistyped = (line: string): boolean =>
    /;\s*$/.test(line) || (label !== '' && /^[A-Z]{3,}\b/.test(line));
  // A program can have a line of SQL in a string.
  const isSql = SQL_LABEL.test(label)
    ? lines.some((line) => startsLikeSql(line) || isMistyped(line))
    : startsLikeSql(lines[0] ?? '');
  return isSql ? 'sql' : 'other';
}

/** In some chats, the first statement can start on the line of the fence. */
export function readContent({ info, code: below }: CodeBlock): BlockContent {
  const first = info.replace(/^(?:my)?sql\s+/i, '');
  const isCode = /;|^\/\*|^\w+>/.test(first) || startsLikeSql(first);
  const label = isCode ? '' : (/^[{.\s]*([\w+#-]*)/.exec(info)?.[1] ?? '');
  const code = isCode ? `${first}\n${below}` : below;
  return { kind: classify(code, label), code: unwrapCode(code) };
}
