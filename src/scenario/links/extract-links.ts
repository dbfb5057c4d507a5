/**
 * Recovers links from text that email clients, chat apps, editors or shells have escaped or
 * wrapped. The address bar, the console API and the command line all read links through this
 * module.
 */

/**
 * Invisible characters, such as the soft hyphens and zero-width spaces that apps insert to break
 * long words.
 */
const INVISIBLE_CHARS = /[\p{Default_Ignorable_Code_Point}\0]/gu;
/** The longest text, in characters, that is searched for a link. */
export const MAX_LINK_TEXT_LENGTH = 1024 * 1024;
/** Escapes can be nested, because each program that forwards a link may escape it again. */
const MAX_UNESCAPE_PASSES = 6;

const URL_ESCAPES = /(?:%[0-9a-f]{2})+/gi;

/** A practice problem's seed is free text. In a fragment that stands alone, it can contain spaces. */
const SEED_IN_FRAGMENT = /(?<=[&?;]seed(?:=|%3D))[^&]+/gi;
/** In other text, a space ends the link, unless another group of digits follows, as in a student ID. */
const SEED_IN_TEXT = /(?<=[&?;]seed(?:=|%3D))[^&\s]+(?: \d+\b)*/gi;
const FULLWIDTH_OFFSET = 0xfee0;

/**
 * Replaces the characters that would end a seed with their fullwidth forms. No amount of unescaping
 * changes those, and the seed's Unicode normalization restores them.
 */
export const widenDelimiters = (seed: string): string =>
  seed.replace(/[&?#<>"|\]\\=~]/g, (char) =>
    String.fromCharCode(char.charCodeAt(0) + FULLWIDTH_OFFSET),
  );

/** Escapes inside a seed stand for its own characters, and must not end it. */
const unescapeSeed = (seed: string): string =>
  seed.replace(/^.*?(?=%26(?:answer|step|task|present|hall|embed)\b|$)/is, (own) =>
    own
      .replace(URL_ESCAPES, (escapes) => widenDelimiters(tryDecodeUri(escapes)))
      .replace(/\p{Zs}/gu, '+'),
  );

/**
 * Removes URL, HTML, JSON and Markdown escapes from text. Each pass first applies `transformLines`
 * to handle line breaks.
 */
function unescapeText(text: string, transformLines: (text: string) => string): string {
  let decoded = unwrapProofpointUrls(text);
  const seedPattern = /^#.*$/.test(text) ? SEED_IN_FRAGMENT : SEED_IN_TEXT;
  for (let i = 0; i < MAX_UNESCAPE_PASSES; i++) {
    const before = decoded;
    decoded = transformLines(decoded.replace(INVISIBLE_CHARS, ''))
      .replace(seedPattern, unescapeSeed)
      .replace(URL_ESCAPES, tryDecodeUri)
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

/**
 * Extracts the original URL from a Proofpoint URL Defense wrapper. Versions 2 and 3 use different
 * encodings.
 */
const unwrapProofpointUrls = (text: string): string =>
  text
    .replace(/https:\/\/urldefense\.[\w.]+\/v2\/url\?u=([\w.-]+)\S*/, (_, url: string) =>
      url.replaceAll('_', '/').replaceAll('-', '%'),
    )
    // Proofpoint's version 3 replaces each special character with "*" and lists the originals at
    // the end of the URL. In a Redoscope link the first such character is "#", so restore it.
    .replace(/https:\/\/urldefense\.[\w.]+\/v3\/__(\S{1,70000}?)__;\S*/, (_, url: string) =>
      url.replace(/\*(?=v\d+\.|q=|ch=|tour=)/, '#'),
    );

function tryDecodeUri(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return escapes;
  }
}

/**
 * Matches the trailing "=" or backslash that email or a shell adds when wrapping a line, but not
 * the "=" after a parameter name.
 */
const SOFT_LINE_BREAK =
  /(?<!(?:\W|26)(?:t|play|part|simple|tour|m|own|seed|task|answers?|step|log|silent|ask|example|ch|q)\\?)=$|\\$/;

/**
 * Joins wrapped lines and strips email quote markers (">"). An empty line becomes a space, which
 * terminates a link.
 */
function joinWrappedLines(text: string): string {
  const line = text
    .split(/\r\n?|\n/)
    .map((each) => each.trim().replace(/^[>\s]+/, '') || ' ')
    .map((each) => each.replace(SOFT_LINE_BREAK, ''))
    .join('');
  // Address bars join pasted lines but keep the quote markers, so remove those too.
  return /<\W{0,9}http/i.test(line) ? line : line.replace(/> ?(?=\S)/g, '');
}

/**
 * Decodes quoted-printable text, in which "=" is written as "=3D" and any other "=" is a soft line
 * break.
 */
const decodeQuotedPrintable = (text: string): string =>
  /(?:^|[&?])(?:t|play|part|simple|tour|m|own|ch|q)=+3D/.test(text)
    ? text.replace(/=(?!3D)/g, '').replaceAll('=3D', '=')
    : text;

/** Reverses the escaping and line wrapping that forwarding added to the text. */
export const unescapeAndJoinLines = (text: string): string => unescapeText(text, joinWrappedLines);

/**
 * Matches the start of a link, even a damaged one. Without a leading "#", the prefix must be intact
 * and at the start of the text.
 */
const LINK_START =
  /#\W{0,9}(?=v\d|v$|(?:ch|q|tour)=|(?:t|play|simple)=|\d*\.?[djz]\.\w)|^\W{0,9}(?=v\d+\.[a-z]\.|ch=s|tour=\d)/i;

/** Returns a practice link's parameters. Invalid values are kept, so that parsing can report them. */
function practiceParams(link: string): string {
  if (!/^q=practice-/i.test(link)) return '';
  const params = [
    // Parsing the seed drops its trailing punctuation.
    ...link.matchAll(/[&?](seed)=+(#?(?:(?!:~:)[^&?#<>\]"|])*)/gi),
    ...link.matchAll(/[&?](task|answer|step)=+((?:[^&?#:<>()[\]"'|]*[\p{L}\p{N}])?)/giu),
  ];
  // A Markdown link can repeat its address, so keep one value for each name.
  const values = new Map(params.map(([, name, value]) => [name, value]));
  return [...values].map(([name, value]) => `&${name}=${value}`).join('');
}

/** Returns the parameters of a link to an edited log. None of them ends in punctuation. */
function logParams(link: string): string {
  if (!/^q=(?:log|vdl)\b/i.test(link)) return '';
  const params = link.matchAll(/[&?](step|example|log|silent|ask|answer)=+((?:[\w.-]*[a-z\d])?)/gi);
  const values = new Map([...params].map(([, name, value]) => [name, value]));
  return [...values].map(([name, value]) => `&${name}=${value}`).join('');
}

/**
 * Returns the first link in the text in canonical form, such as "#v1.d.abc&t=12.850ms", or '' if
 * there is none.
 */
function canonicalFragment(text: string): string {
  const start = LINK_START.exec(text);
  if (start === null) return '';
  const [rest = ''] =
    /^\S*/.exec(decodeQuotedPrintable(text.slice(start.index + start[0].length))) ?? [];
  const [, chapter] = /^ch=(\d\d?)\b/i.exec(rest) ?? [];
  if (chapter !== undefined) return `#ch=s${chapter.padStart(2, '0')}`;
  if (/^q=talk(?![\w-])/i.test(rest)) return ['#q=talk', ...tourParams(rest)].join('&');
  const [step] =
    /^(?:ch=s\d\d(?:\.[a-z\d]+(?:-[a-z\d]+)*)?|q=[a-z\d]+(?:-[a-z]+)?)/i.exec(rest) ?? [];
  if (step !== undefined) return `#${step}${practiceParams(rest)}${logParams(rest)}`.toLowerCase();
  return canonicalPackedFragment(rest);
}

/** Returns the canonical form of a link that holds a run or a tour. */
function canonicalPackedFragment(rest: string): string {
  // Trailing punctuation is dropped, but other stray characters indicate corruption. They are kept,
  // so that decoding reports the link as damaged.
  const [body = ''] = /^(?:(?!:~:)[\w!$%*+./:=@^~-])*[\w-]/.exec(rest) ?? [];
  if (/^tour=/i.test(rest)) return canonicalTourFragment(body, rest);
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

const tourParams = (rest: string): readonly string[] =>
  [...rest.matchAll(/[&?](m=+\d+|own=+[\w-]+|answers=+(?:[a-z]\.)?[\w-]*)/g)].map(([, each = '']) =>
    each.replace(/=+/, '='),
  );

const canonicalTourFragment = (body: string, rest: string): string =>
  [`#tour=${body.slice('tour'.length).replaceAll('=', '')}`, ...tourParams(rest)].join('&');

/**
 * Returns the possible readings of a link in forwarded text, in canonical form and with the most
 * likely first. Returns an empty list if the text has no Redoscope link, as with "#top".
 */
export function findLinkCandidates(text: string): readonly string[] {
  if (text.length > MAX_LINK_TEXT_LENGTH) return [];
  const unjoined = unescapeText(text, (lines) => lines);
  const likeliest = canonicalFragment(unescapeAndJoinLines(text));
  const candidates = [
    likeliest,
    // Assume that the link ends at the first line break.
    canonicalFragment(unjoined),
    // Assume that the link continues past whitespace.
    canonicalFragment(unjoined.replace(/[\s>]+/g, '')),
    // Assume that a trailing underscore closes Markdown italics.
    likeliest.replace(/[.!]?_(?=&|$)/, ''),
  ];
  return [...new Set(candidates)].filter((each) => each !== '');
}
