import { hasUnclosedQuote, replaceWithSpaces } from './split-sql.ts';

/** Only around the whole: within a text it is part of that. */
const CODE_FENCE = /^\s*```(?:[\w-]*(?=[ \t]*\r?\n))?|```\s*$/g;
const PROMPT = /^[ \t]*(?:(?:mysql|sqlite|SQL|(?:MariaDB|MySQL) \[[^\]\n]*\])>|\w+=[#>](?= ))/;
const CONTINUATION_PROMPT = /^[ \t]*(?:(?:[-'"`]|\.\.\.)>|\w+[-(][#>](?= ))/;
/** Fences on lines of their own, with prose before them. */
const FENCED_BLOCKS = /^[ \t]*```[\w-]*[ \t]*\r?\n(.*?)^[ \t]*```/gms;
/** What stands before each line in a mail, or in a listing. */
const LINE_PREFIXES = [/^[ \t]*>/, /^[ \t]*\d+[.:]?(?=\s|$)/];

/** Of a chat's answer only what stands in fences. */
function extractFencedCode(text: string): string {
  const blocks = [...text.matchAll(FENCED_BLOCKS)].map(([, block = '']) => block);
  const [before = ''] = text.split('```', 1);
  // In prose a quote between letters opens nothing.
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

/** Of a terminal's text only what was typed there: its answers are left out. */
function extractPromptInput(text: string): string {
  const lines = text.split('\n');
  if (!PROMPT.test(lines.find((line) => line.trim() !== '') ?? '')) return text;
  let isUnterminated = false;
  return lines
    .map((line) => {
      const prompt = (PROMPT.exec(line) ?? CONTINUATION_PROMPT.exec(line))?.[0];
      if (prompt === undefined && !isUnterminated) return '';
      // Some leave the arrows out of what they quote.
      isUnterminated = !/(?:;|\\[gG])\s*$/.test(line);
      return replaceWithSpaces(prompt ?? '') + line.slice(prompt?.length ?? 0);
    })
    .join('\n');
}

/** A text without what chats, mail, listings and terminals put around SQL. */
export const extractPastedSql = (text: string): string =>
  extractPromptInput(stripLinePrefixes(extractFencedCode(text)));
