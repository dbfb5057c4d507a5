import { err, ok, type Result } from '../../sim/engine/result.ts';

const TEXT = String.raw`"(?:[^"\\\n]|\\.)*"`;
// A text that is not closed ends with its line: else it would be searched anew from each quote in it.
const COMMENTS = new RegExp(String.raw`${TEXT}?|//[^\n]*|/\*[^]*?(?:\*/|$)`, 'g');
const LAST_COMMAS = new RegExp(String.raw`${TEXT}?|,(?=\s*[\]}])`, 'g');

const blank = (part: string): string => (part.startsWith('"') ? part : part.replace(/[^\n]/g, ' '));

/** JSON as people edit it, with comments and a comma after the last. Where it is none, its line if that can be told. */
export function lenientJson(text: string): Result<unknown> {
  const strictJson = text.replace(COMMENTS, blank).replace(LAST_COMMAS, blank);
  try {
    return ok(JSON.parse(strictJson));
  } catch {
    return err(
      `line ${strictJson.slice(0, readableUpTo(strictJson)).trimEnd().split('\n').length}`,
    );
  }
}

const TOKEN = new RegExp(
  String.raw`\s*(?:([{}[\],:])|(${TEXT})|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)`,
  'y',
);
/** What may follow what: `v` is a value but a text, `t` a text, and `^` the beginning. */
const FOLLOWS: Readonly<Record<string, string>> = {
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
function readableUpTo(text: string): number {
  let [before, at] = ['^', 0];
  TOKEN.lastIndex = 0;
  for (let found = TOKEN.exec(text); found; found = TOKEN.exec(text)) {
    const kind = found[1] ?? (found[2] ? 't' : 'v');
    if (!FOLLOWS[before]?.includes(kind)) return at;
    [before, at] = [kind, TOKEN.lastIndex];
  }
  return at + (/^\s*\S?/.exec(text.slice(at))?.[0].length ?? 0);
}
