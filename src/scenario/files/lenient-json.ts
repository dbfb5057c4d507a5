import { err, ok, type Result } from '../../sim/engine/result.ts';

const STRING_PATTERN = String.raw`"(?:[^"\\\n]|\\.)*"`;
// Both patterns also match string literals, so that text inside a string is skipped. The `?` makes
// the closing quote optional, so an unterminated string matches to the end of its line. Otherwise
// the search would restart from every quote inside that string.
const COMMENTS = new RegExp(String.raw`${STRING_PATTERN}?|//[^\n]*|/\*[^]*?(?:\*/|$)`, 'g');
const TRAILING_COMMAS = new RegExp(String.raw`${STRING_PATTERN}?|,(?=\s*[\]}])`, 'g');

const blankUnlessString = (part: string): string =>
  part.startsWith('"') ? part : part.replace(/[^\n]/g, ' ');

/**
 * Parses JSON that may contain comments and trailing commas. On failure, the error gives the
 * approximate location, such as "line 3".
 */
export function parseLenientJson(text: string): Result<unknown> {
  const strictJson = text
    .replace(COMMENTS, blankUnlessString)
    .replace(TRAILING_COMMAS, blankUnlessString);
  try {
    return ok(JSON.parse(strictJson));
  } catch {
    return err(
      `line ${strictJson.slice(0, findErrorOffset(strictJson)).trimEnd().split('\n').length}`,
    );
  }
}

/** A JSON string cannot span lines, so a fence at either end of a line is never inside one. */
const CODE_FENCE = /^[ \t]*(?:```|~~~)[^{\n]*|```[ \t]*$/m;

/** Parses a file that is either JSON, or Markdown with a code block that names `format`. */
export function parseJsonFile(text: string, format: string): Result<unknown> {
  const whole = parseLenientJson(text);
  if (whole.ok) return whole;
  const parts = text.split(CODE_FENCE);
  const index = parts.findIndex((part, i) => i % 2 === 1 && part.includes(format));
  if (index < 0) return whole;
  // The earlier line breaks stay, so that an error names the right line of the file.
  return parseLenientJson(
    parts
      .slice(0, index)
      .join('')
      .replace(/[^\n]+/g, '') + parts[index],
  );
}

const TOKEN = new RegExp(
  String.raw`\s*(?:([{}[\],:])|(${STRING_PATTERN})|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)`,
  'y',
);
/**
 * The tokens that may follow each token. `t` is a string, `v` is any other scalar, and `^` is the
 * start of the input.
 */
const ALLOWED_NEXT_TOKENS: Readonly<Record<string, string>> = {
  '^': '{[',
  '{': 't}',
  '[': 'tv{[]',
  ',': 'tv{[',
  ':': 'tv{[',
  t: ',:}]',
  v: ',}]',
  '}': ',}]',
  ']': ',}]',
};

/**
 * Returns the offset of the first syntax error. The errors from `JSON.parse` cannot be used,
 * because browsers report the position differently or not at all.
 */
function findErrorOffset(text: string): number {
  let [previous, offset] = ['^', 0];
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(text); match; match = TOKEN.exec(text)) {
    const kind = match[1] ?? (match[2] ? 't' : 'v');
    if (!ALLOWED_NEXT_TOKENS[previous]?.includes(kind)) return offset;
    [previous, offset] = [kind, TOKEN.lastIndex];
  }
  return offset + (/^\s*\S?/.exec(text.slice(offset))?.[0].length ?? 0);
}
