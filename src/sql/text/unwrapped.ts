import { blanked, hasOpenQuote } from './pieces.ts';

/** Only around the whole: within a text it is part of that. */
const FENCE = /^\s*```(?:[\w-]*(?=[ \t]*\r?\n))?|```\s*$/g;
const PROMPT = /^[ \t]*(?:(?:mysql|sqlite|SQL|(?:MariaDB|MySQL) \[[^\]\n]*\])>|\w+=[#>](?= ))/;
const GOES_ON = /^[ \t]*(?:(?:[-'"`]|\.\.\.)>|\w+[-(][#>](?= ))/;
/** Fences on lines of their own, with prose before them. */
const BLOCKS = /^[ \t]*```[\w-]*[ \t]*\r?\n(.*?)^[ \t]*```/gms;
/** What stands before each line in a mail, or in a listing. */
const MARGINS = [/^[ \t]*>/, /^[ \t]*\d+[.:]?(?=\s|$)/];

/** Of a chat's answer only what stands in fences. */
function inFences(text: string): string {
  const blocks = [...text.matchAll(BLOCKS)].map(([, block = '']) => block);
  const [before = ''] = text.split('```', 1);
  // In prose a quote between letters opens nothing.
  const isInSql =
    /\/\*|;\s*$/m.test(before) || hasOpenQuote(before.replace(/(?<=\p{L})'(?=\p{L})/gu, ''));
  const isAlone = blocks.length === 1 && /^\s*```.*```\s*$/s.test(text);
  if (blocks.length > 0 && !isAlone && !isInSql) return blocks.join('\n;');
  return text.replace(FENCE, blanked).replace(/^(\s*)`([^`]+\s[^`]+)`\s*$/, '$1 $2');
}

function withoutMargin(text: string): string {
  const lines = text.split('\n');
  const margin = MARGINS.find((each) => lines.every((line) => !line.trim() || each.test(line)));
  return margin ? lines.map((line) => line.replace(margin, blanked)).join('\n') : text;
}

/** Of a terminal's text only what was typed there: its answers are left out. */
function typedAtPrompts(text: string): string {
  const lines = text.split('\n');
  if (!PROMPT.test(lines.find((line) => line.trim() !== '') ?? '')) return text;
  let isOpen = false;
  return lines
    .map((line) => {
      const prompt = (PROMPT.exec(line) ?? GOES_ON.exec(line))?.[0];
      if (prompt === undefined && !isOpen) return '';
      // Some leave the arrows out of what they quote.
      isOpen = !/(?:;|\\[gG])\s*$/.test(line);
      return blanked(prompt ?? '') + line.slice(prompt?.length ?? 0);
    })
    .join('\n');
}

/** A text without what chats, mail, listings and terminals put around SQL. */
export const unwrapped = (text: string): string => typedAtPrompts(withoutMargin(inFences(text)));
