import { blanked } from './pieces.ts';

/** What word processors, chats, web pages and terminals do to SQL, taken back. Lines and columns stay where they can. */

/** Only around the whole: within a text it is part of that. */
const FENCE = /^\s*```(?:[\w-]*(?=[ \t]*\r?\n))?|```\s*$/g;
const PROMPT = /^[ \t]*(?:mysql|(?:MariaDB|MySQL) \[[^\]\n]*\])>/;
const GOES_ON = /^[ \t]*[-'"`]>/;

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

const SINGLE = String.raw`'(?:[^'\\]|\\.|'')*'`;
const PARTS = new RegExp(
  [
    // Texts in a row are one.
    String.raw`(?<texts>${SINGLE}(?:\s+${SINGLE})*)`,
    String.raw`"(?:[^"\\]|\\.)*"|\x60[^\x60]*\x60|--(?=\s|$)[^\n]*|#[^\n]*|/\*.*?\*/`,
    // Before a letter a curl is an apostrophe.
    String.raw`[‘’‚](?<single>(?:[^‘’']|[’'](?=\p{L}))*)[‘’']`,
    '[“”„](?<double>[^“”"]*)[“”"]',
    String.raw`(?<end>\\[gG])`,
    String.raw`(?<space>[^\S\n\r\t ]|\p{Default_Ignorable_Code_Point})`,
  ].join('|'),
  'gsu',
);

type Found = Partial<Record<'texts' | 'single' | 'double' | 'end' | 'space', string>>;

function plainPart(part: string, { texts, single, double, end, space }: Found): string {
  if (texts !== undefined) {
    const each = texts.match(new RegExp(SINGLE, 'gs')) ?? [];
    return `'${each.map((text) => text.slice(1, -1)).join('')}'`;
  }
  if (single !== undefined) return `'${single.replaceAll("'", "''")}'`;
  if (double !== undefined) return `"${double}"`;
  if (end !== undefined) return '; ';
  return space === undefined ? part : ' ';
}

/** A text as it would have been typed. What stands in straight quotes stays as it is. */
export const asTyped = (text: string): string =>
  typedAtPrompts(text.replace(FENCE, blanked)).replace(PARTS, (part, ...rest) =>
    plainPart(part, rest.at(-1) as Found),
  );
