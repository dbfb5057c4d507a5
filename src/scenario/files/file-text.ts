/**
 * Turns a file's bytes into text. The encoding is never guessed, because a wrong guess garbles the
 * user's data. The library supplies the browser's own decoder, and replaces Node's, which departs
 * from the Encoding Standard in EUC-KR, EUC-JP, Shift JIS and Big5.
 */
import { getBOMEncoding, labelToName, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { err, ok, type Result } from '../../sim/engine/result.ts';

export interface DecodeOptions {
  /** Applies unless the file has a byte order mark. The default is UTF-8. */
  readonly encoding?: string | undefined;
  /** True if the bytes are only the start of the file, so that they may end inside a character. */
  readonly isPartial?: boolean;
}

/** A failure has a `cause` if the file is binary, or if another encoding may fit it. */
export type DecodedFile = Result<string> & { readonly cause?: 'binary' | 'encoding' };

/** The first bytes of files that are often taken for text, and what to tell the user. */
const SIGNATURES: readonly (readonly [start: RegExp, message: string])[] = [
  [
    /^PK.{0,40}tfplan/s,
    'This is a binary Terraform plan. Convert it with "terraform show -json FILE".',
  ],
  [/^PK\cC\cD/, 'This is a workbook (.xlsx or .ods) or a ZIP archive. Open it and save it as CSV.'],
  [/^\xd0\xcf\cQ\xe0/, 'This is an Excel workbook (.xls). Open it and save it as CSV.'],
  [/^%PDF-/, 'This is a PDF document, not a text file.'],
];

/** Returns a string with one character per byte, so that regular expressions can match bytes. */
export const toByteString = (bytes: Uint8Array): string =>
  new TextDecoder('utf-16le').decode(Uint16Array.from(bytes));

/** Returns a message unless the Encoding Standard has a decoder of this name. */
export function findEncodingProblem(encoding: string): string | null {
  return [null, 'replacement'].includes(labelToName(encoding))
    ? `"${encoding}" is not a supported encoding. Use a name such as windows-1252, shift_jis or utf-16le.`
    : null;
}

const lineAt = (text: string, index: number): number =>
  text.slice(0, index).split(/\r\n?|\n/).length;

/** Says why the bytes are not text in this encoding. */
function diagnose(bytes: Uint8Array, encoding: string): DecodedFile {
  const start = toByteString(bytes.subarray(0, 64));
  const format = SIGNATURES.find(([signature]) => signature.test(start))?.[1];
  if (format) return { ...err(format), cause: 'binary' };
  const marked = new TextDecoder(encoding).decode(bytes);
  if (marked.includes('\0')) {
    const problem = `The file is not text: line ${lineAt(marked, marked.indexOf('\0'))} has a NUL. If it is UTF-16 or UTF-32, save it as UTF-8.`;
    return { ...err(problem), cause: 'binary' };
  }
  const name = labelToName(encoding);
  const place = `line ${lineAt(marked, marked.indexOf('\ufffd'))} has bytes that are invalid`;
  return getBOMEncoding(bytes)
    ? err(`The file is marked as ${name}, but ${place} in it. Save it again as UTF-8.`)
    : { ...err(`The file is not ${name}: ${place} in it.`), cause: 'encoding' };
}

export function decodeFileText(bytes: Uint8Array, options: DecodeOptions = {}): DecodedFile {
  const encoding = getBOMEncoding(bytes) ?? options.encoding ?? 'utf-8';
  const decoder = new TextDecoder(encoding, { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes, { stream: options.isPartial ?? false });
  } catch {
    return diagnose(bytes, encoding);
  }
  return text.includes('\0') ? diagnose(bytes, encoding) : ok(text);
}
