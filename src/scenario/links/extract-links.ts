/**
 * What mail, chat, editors and shells do to a link, taken back. Whoever reads a link reads it through here:
 * address bar, console API and command line.
 */

/** Put into long words so that they may be broken, and seen by nobody. */
const INVISIBLE_CHARS = /[\p{Default_Ignorable_Code_Point}\0]/gu;
/** More text than anybody looks for a link in. */
export const MAX_LINK_TEXT_LENGTH = 1024 * 1024;
/** Each program on the way may change what the one before has changed. */
const MAX_UNESCAPE_PASSES = 6;

/** A text without the escapes of addresses, markup, JSON and Markdown; `lines` says what becomes of those. */
function unescapeText(text: string, transformLines: (text: string) => string): string {
  let decoded = unwrapProofpointUrls(text);
  for (let i = 0; i < MAX_UNESCAPE_PASSES; i++) {
    const before = decoded;
    decoded = transformLines(decoded.replace(INVISIBLE_CHARS, ''))
      .replace(/(?:%[0-9a-f]{2})+/gi, tryDecodeUri)
      .replace(/&amp;/gi, '&')
      .replace(/&#(\d{1,6});/g, (_, code) => String.fromCharCode(Number(code)))
      .replace(/(?:&#x([0-9a-f]{1,4});|\\u([0-9a-f]{4}))/gi, (_, markup, json) =>
        String.fromCharCode(Number.parseInt(markup ?? json, 16)),
      )
      .replace(/(?:\\r)?\\n/g, '\n')
      .replace(/\\(?![a-z\d])/gi, '');
    if (decoded === before) break;
  }
  return decoded.replace(/[‐‑−]/g, '-');
}

/** The addresses that Proofpoint has put its own around, each in a spelling of its own. */
const unwrapProofpointUrls = (text: string): string =>
  text
    .replace(/https:\/\/urldefense\.[\w.]+\/v2\/url\?u=([\w.-]+)\S*/, (_, url: string) =>
      url.replaceAll('_', '/').replaceAll('-', '%'),
    )
    // A star stands for a sign that is listed at the end: in our links the first is the "#".
    .replace(/https:\/\/urldefense\.[\w.]+\/v3\/__(\S{1,70000}?)__;\S*/, (_, url: string) =>
      url.replace(/\*(?=v\d+\.|q=|ch=)/, '#'),
    );

function tryDecodeUri(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return escapes;
  }
}

/** The end of a line that mail or a shell has broken; the "=" of a parameter is its own. */
const SOFT_LINE_BREAK = /(?<!(?:\W|26)(?:t|play|part|simple|ch|q)\\?)=$|\\$/;

/** Lines as one, without the marks of quoted mail before them. An empty one ends what stands before it. */
function joinWrappedLines(text: string): string {
  const line = text
    .split(/\r\n?|\n/)
    .map((each) => each.trim().replace(/^[>\s]+/, '') || ' ')
    .map((each) => each.replace(SOFT_LINE_BREAK, ''))
    .join('');
  // An address bar joins lines by itself, and leaves the marks in.
  return /<\W{0,9}http/i.test(line) ? line : line.replace(/> ?(?=\S)/g, '');
}

/** Mail that escapes each "=" puts others where it breaks a line. */
const decodeQuotedPrintable = (text: string): string =>
  /(?:^|[&?])(?:t|play|part|simple|ch|q)=+3D/.test(text)
    ? text.replace(/=(?!3D)/g, '').replaceAll('=3D', '=')
    : text;

/** A text as it was before anybody forwarded it. */
export const unescapeAndJoinLines = (text: string): string => unescapeText(text, joinWrappedLines);

/** Where one of our links begins, be it damaged. Without its "#" it has to be whole. */
const LINK_START =
  /#\W{0,9}(?=v\d|v$|(?:ch|q)=|(?:t|play|simple)=|\d*\.?[djz]\.\w)|^\W{0,9}(?=v\d+\.[a-z]\.|ch=s)/i;

/** The first link in a text as this page writes it, "#v1.d.abc&t=12.850ms"; '' where there is none. */
function canonicalFragment(text: string): string {
  const start = LINK_START.exec(text);
  if (start === null) return '';
  const [rest = ''] =
    /^\S*/.exec(decodeQuotedPrintable(text.slice(start.index + start[0].length))) ?? [];
  const [step] = /^(?:ch=s\d\d(?:\.[a-z\d]+(?:-[a-z\d]+)*)?|q=[a-z\d]+)/i.exec(rest) ?? [];
  if (step !== undefined) return `#${step.toLowerCase()}`;
  // What no closing mark is, and yet no letter of a link, was changed on the way: it is kept, to be noticed.
  const [body = ''] = /^(?:(?!:~:)[\w!$%*+./:=@^~-])*[\w-]/.exec(rest) ?? [];
  const [, timeParam] = /[&?]t=+([^&?]*)/.exec(rest) ?? [];
  const [at = timeParam] = /^\d+(?:\.\d+)?(?:[muµμ]?s)(?:\.\d+)?/.exec(timeParam ?? '') ?? [];
  const flags = ['play', 'part', 'simple'].filter((name) =>
    new RegExp(`[&?]${name}=+1`).test(rest),
  );
  return [
    `#${body.replaceAll('=', '')}`,
    ...(at === undefined ? [] : [`t=${at}`]),
    ...flags.map((name) => `${name}=1`),
  ].join('&');
}

/**
 * The link in a text that somebody forwarded, as this page writes it. A text can often be read in more than one
 * way: the likeliest comes first. None where nothing in it is ours: "#top".
 */
export function findLinkCandidates(text: string): readonly string[] {
  if (text.length > MAX_LINK_TEXT_LENGTH) return [];
  const unjoined = unescapeText(text, (lines) => lines);
  const likeliest = canonicalFragment(unescapeAndJoinLines(text));
  const candidates = [
    likeliest,
    // What follows in the next line is no part of it.
    canonicalFragment(unjoined),
    // A space is no end of it.
    canonicalFragment(unjoined.replace(/[\s>]+/g, '')),
    // It stood in Markdown's underscores.
    likeliest.replace(/[.!]?_(?=&|$)/, ''),
  ];
  return [...new Set(candidates)].filter((each) => each !== '');
}
