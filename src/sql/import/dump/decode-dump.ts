/** Reads the two parts of a dump's format that concern bytes: `SET NAMES` and `_binary` values. */
import {
  type DecodedFile,
  type DecodeOptions,
  decodeFileText,
  toByteString,
} from '../../../scenario/files/file-text.ts';
import { ok } from '../../../sim/engine/result.ts';
import { QUOTED } from '../../text/split-sql.ts';

/** The standard names of the MySQL character sets that are not Unicode. */
const MYSQL_ENCODINGS = new Map([
  ...'latin1 latin2 latin5 cp1250 cp1251 cp1256 cp1257 cp866 greek hebrew big5 gbk gb2312 gb18030 sjis'
    .split(' ')
    .map((name) => [name, name] as const),
  ...Object.entries({ cp932: 'sjis', ujis: 'euc-jp', eucjpms: 'euc-jp', euckr: 'euc-kr' }),
  ...Object.entries({ koi8r: 'koi8-r', koi8u: 'koi8-u', latin7: 'iso-8859-13' }),
  ...Object.entries({ macroman: 'macintosh', tis620: 'tis-620' }),
]);

/** Matches the characters whose second byte can be a backslash or a backtick. */
const WIDE_CHARACTER: Readonly<Record<string, RegExp>> = {
  sjis: /[\x81-\x9f\xe0-\xfc][@-\xfc]/g,
  ...Object.fromEntries(['big5', 'gbk', 'gb18030'].map((name) => [name, /[\x81-\xfe][@-\xfe]/g])),
};

/**
 * Matches a change of the client's character set, or a variable that saves it. mysqldump switches to
 * UTF-8 for each definition, and back for the rows. Quotes and comments match so as to be skipped.
 */
const CHARSET_CHANGE = new RegExp(
  [
    String.raw`${QUOTED}|(?:--(?=\s)|#)[^\r\n]*|/\*(?!!).*?(?:\*/|$)`,
    String.raw`(?<saved>@\w+)\s*:?=\s*@@(?:session\.)?character_set_client`,
    String.raw`\b(?:set\s+(?:names|charset|character\s+set)\s|character_set_client\s*:?=)\s*['"\x60]?(?<name>@?\w+)['"\x60]?`,
  ].join('|'),
  'gis',
);
const BINARY_LITERAL = /(?<=[(,=] ?)_binary ?'([^'\\]*(?:(?:\\.|'')[^'\\]*)*)'/gs;
const ESCAPED_BYTES: Readonly<Record<string, string>> = {
  0: '\0',
  b: '\b',
  n: '\n',
  r: '\r',
  t: '\t',
  Z: '\x1a',
};

const toBytes = (raw: string): Uint8Array =>
  new Uint8Array(raw.length).map((_, i) => raw.charCodeAt(i));

/** Rewrites `_binary '…'` as `X'…'` if decoding would change or refuse its bytes. */
const binaryLiteralsToHex = (raw: string): string =>
  raw.replace(BINARY_LITERAL, (literal, body: string) => {
    if (!/[\0\x80-\xff]/.test(body)) return literal;
    const bytes = body.replace(/\\(.)|''/gs, (_all, char = "'") => ESCAPED_BYTES[char] ?? char);
    return `X'${Array.from(toBytes(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('')}'`;
  });

/** The bytes from `start` on have this encoding, which is UTF-8 if it is undefined. */
interface Section {
  readonly start: number;
  readonly encoding: string | undefined;
}

/** Splits a file where its statements change the encoding. */
function listSections(raw: string): readonly Section[] {
  const sections: Section[] = [{ start: 0, encoding: undefined }];
  const variables = new Map<string, string | undefined>();
  const masked: Record<string, string> = {};
  const maskedFor = (encoding = ''): string => {
    const wide = WIDE_CHARACTER[encoding];
    masked[encoding] ??= wide ? raw.replace(wide, '??') : raw;
    return masked[encoding];
  };
  const pattern = new RegExp(CHARSET_CHANGE);
  for (;;) {
    const current = sections.at(-1)?.encoding;
    const match = pattern.exec(maskedFor(current));
    if (match === null) return sections;
    const { saved, name } = match.groups ?? {};
    if (saved) variables.set(saved.toLowerCase(), current);
    const encoding = name
      ? (variables.get(name.toLowerCase()) ?? MYSQL_ENCODINGS.get(name.toLowerCase()))
      : current;
    if (encoding !== current) sections.push({ start: pattern.lastIndex, encoding });
  }
}

/** Decodes SQL. A byte order mark or the user's choice of encoding overrides every `SET NAMES`. */
export function decodeDump(bytes: Uint8Array, options: DecodeOptions = {}): DecodedFile {
  const raw = binaryLiteralsToHex(toByteString(bytes));
  const sections = options.encoding || raw.startsWith('\xef\xbb\xbf') ? [] : listSections(raw);
  if (sections.length < 2) return decodeFileText(toBytes(raw), options);
  let text = '';
  for (const [i, { start, encoding }] of sections.entries()) {
    const next = sections[i + 1];
    const decode = (before: string, as = encoding) =>
      decodeFileText(toBytes(before + raw.slice(start, next?.start)), {
        encoding: as,
        isPartial: !next && options.isPartial === true,
      });
    let decoded = decode('');
    // The comments above the first SET NAMES may already be in its character set.
    if (!decoded.ok && i === 0) decoded = decode('', next?.encoding);
    // With the line ends before the section, the error has the right line number.
    if (!decoded.ok) return decode(raw.slice(0, start).replace(/[^\r\n]+/g, ' '));
    text += decoded.value;
  }
  return ok(text);
}
