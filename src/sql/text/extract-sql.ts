import { hasUnclosedQuote, replaceWithSpaces } from './split-sql.ts';

/**
 * Matches a Markdown code fence at the start or end of the text. A fence elsewhere may be part of a
 * string literal.
 */
const CODE_FENCE = /^\s*```(?:[\w-]*(?=[ \t]*\r?\n))?|```\s*$/g;
const PROMPT = /^[ \t]*(?:(?:mysql|sqlite|SQL|(?:MariaDB|MySQL) \[[^\]\n]*\])>|\w+=[#>](?= ))/;
const CONTINUATION_PROMPT = /^[ \t]*(?:(?:[-'"`]|\.\.\.)>|\w+[-(][#>](?= ))/;
/**
 * Matches Markdown code blocks whose fences are on their own lines, possibly surrounded by prose.
 */
const FENCED_BLOCKS = /^[ \t]*```[\w-]*[ \t]*\r?\n(.*?)^[ \t]*```/gms;
/** Per-line prefixes to strip: email quote markers and line numbers. */
const LINE_PREFIXES = [/^[ \t]*>/, /^[ \t]*\d+[.:]?(?=\s|$)/];

/**
 * Returns only the code from Markdown text, such as a chat message. Text without code markup is
 * returned unchanged.
 */
function extractFencedCode(text: string): string {
  const blocks = [...text.matchAll(FENCED_BLOCKS)].map(([, block = '']) => block);
  const [before = ''] = text.split('```', 1);
  // An apostrophe between letters, as in prose, is not counted as an opening quote.
  const isInSql =
    /\/\*|;\s*$/m.test(before) || hasUnclosedQuote(before.replace(/(?<=\p{L})'(?=\p{L})/gu, ''));
  const isSingleBlock = blocks.length === 1 && /^\s*```.*```\s*$/s.test(text);
  if (blocks.length > 0 && !isSingleBlock && !isInSql) return blocks.join('\n;');
  return text.replace(CODE_FENCE, replaceWithSpaces).replace(/^(\s*)`([^`]+\s[^`]+)`\s*$/, '$1 $2');
}

function stripLinePrefixes(text: string): string {
  const lines = text.split('\n');
  const prefix = LINE_PREFIXES.find((each) =>
    lines.every((line) => !line.trim() || each.test(line)),
  );
  return prefix ? lines.map((line) => line.replace(prefix, replaceWithSpaces)).join('\n') : text;
}

/**
 * Extracts the typed input from a terminal transcript, dropping the prompts and the server's
 * output.
 */
function extractPromptInput(text: string): string {
  const lines = text.split('\n');
  if (!PROMPT.test(lines.find((line) => line.trim() !== '') ?? '')) return text;
  let isUnterminated = false;
  return lines
    .map((line) => {
      const prompt = (PROMPT.exec(line) ?? CONTINUATION_PROMPT.exec(line))?.[0];
      if (prompt === undefined && !isUnterminated) return '';
      // Some transcripts omit the continuation prompt, so keep lines until the statement is
      // terminated.
      isUnterminated = !/(?:;|\\[gG])\s*$/.test(line);
      return replaceWithSpaces(prompt ?? '') + line.slice(prompt?.length ?? 0);
    })
    .join('\n');
}

/** Strips the code fences, line prefixes and terminal prompts around pasted SQL. */
export const extractPastedSql = (text: string): string =>
  extractPromptInput(stripLinePrefixes(extractFencedCode(text)));
