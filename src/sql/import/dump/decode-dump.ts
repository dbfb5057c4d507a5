/** Reads the two parts of a dump's format that concern bytes: `SET NAMES` and `_binary` values. */
import {
  type DecodedFile,
  type DecodeOptions,
  decodeFileText,
  toByteString,
} from '../../../scenario/files/file-text.ts';

/** The standard names of the MySQL character sets that are not Unicode. */
const MYSQL_ENCODINGS = new Map([
  ...'latin1 latin2 latin5 cp1250 cp1251 cp1256 cp1257 cp866 greek hebrew big5 gbk gb2312 gb18030 sjis'
    .split(' ')
    .map((name) => [name, name] as const),
  ...Object.entries({ cp932: 'sjis', ujis: 'euc-jp', euckr: 'euc-kr', koi8r: 'koi8-r' }),
]);

const SET_NAMES = /^(?:\/\*!\d* )?set names ['"]?(\w+)/im;
const BINARY_LITERAL = /(?<=[(,=] ?)_binary ?'([^'\\]*(?:(?:\\.|'')[^'\\]*)*)'/gs;
const ESCAPED_BYTES: Readonly<Record<string, string>> = {
  0: '\0',
  b: '\b',
  n: '\n',
  r: '\r',
  t: '\t',
  Z: '\x1a',
};

const toBytes = (raw: string): Uint8Array => Uint8Array.from(raw, (char) => char.charCodeAt(0));

/** Rewrites `_binary '…'` as `X'…'` if decoding would change or refuse its bytes. */
const binaryLiteralsToHex = (raw: string): string =>
  raw.replace(BINARY_LITERAL, (literal, body: string) => {
    if (!/[\0\x80-\xff]/.test(body)) return literal;
    const bytes = body.replace(/\\(.)|''/gs, (_all, char = "'") => ESCAPED_BYTES[char] ?? char);
    return `X'${Array.from(toBytes(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('')}'`;
  });

/** Decodes SQL. The user's choice of encoding overrides the file's `SET NAMES`. */
export function decodeDump(bytes: Uint8Array, options: DecodeOptions = {}): DecodedFile {
  const raw = toByteString(bytes);
  const declared = MYSQL_ENCODINGS.get(SET_NAMES.exec(raw)?.[1]?.toLowerCase() ?? '');
  const rewritten = binaryLiteralsToHex(raw);
  return decodeFileText(rewritten === raw ? bytes : toBytes(rewritten), {
    ...options,
    encoding: options.encoding ?? declared,
  });
}
