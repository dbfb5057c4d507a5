import { err, ok, type Result } from '../../sim/engine/result.ts';

const STRING_PATTERN = String.raw`"(?:[^"\\\n]|\\.)*"`;
// A text that is not closed ends with its line: else it would be searched anew from each quote in it.
const COMMENTS = new RegExp(String.raw`${STRING_PATTERN}?|//[^\n]*|/\*[^]*?(?:\*/|$)`, 'g');
const TRAILING_COMMAS = new RegExp(String.raw`${STRING_PATTERN}?|,(?=\s*[\]}])`, 'g');

const blankUnlessString = (part: string): string =>
  part.startsWith('"') ? part : part.replace(/[^\n]/g, ' ');

/** JSON as people edit it, with comments and a comma after the last. Where it is none, its line if that can be told. */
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

const TOKEN = new RegExp(
  String.raw`\s*(?:([{}[\],:])|(${STRING_PATTERN})|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)`,
  'y',
);
/** What may follow what: `v` is a value but a text, `t` a text, and `^` the beginning. */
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

/** Browsers do not agree on how they tell the place of an error, and not all of them do. */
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
