/**
 * The maximum number of bytes to read from a file. It exceeds the size of the largest valid
 * scenario in any encoding.
 */
export const MAX_FILE_BYTES = 4 * 1024 * 1024 + 1;

/** A file's text, with a warning if its encoding had to be guessed. */
interface DecodedFile {
  readonly text: string;
  readonly adjusted: readonly string[];
}

const NOT_UTF8_WARNING = 'The file is not UTF-8, so non-ASCII characters may be garbled.';

/**
 * Decodes a file in any encoding that an editor is likely to use: UTF-8, UTF-16, UTF-32 or
 * Windows-1252. The text must start with an ASCII character.
 */
export function decodeFileText(bytes: Uint8Array): DecodedFile {
  const [first, second] = bytes;
  // Detect UTF-16 by its byte-order mark, or by the zero byte in its first character.
  if (first === 0 || (first === 0xfe && second === 0xff))
    return { text: decodeWideText('utf-16be', bytes), adjusted: [] };
  if (second === 0 || (first === 0xff && second === 0xfe))
    return { text: decodeWideText('utf-16le', bytes), adjusted: [] };
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes), adjusted: [] };
  } catch {
    return { text: decodeWindows1252(bytes), adjusted: [NOT_UTF8_WARNING] };
  }
}

/**
 * Decodes UTF-16. Removing the NUL characters makes this work for most UTF-32 text too, where two
 * of every four bytes are zero.
 */
const decodeWideText = (encoding: string, bytes: Uint8Array): string =>
  new TextDecoder(encoding)
    .decode(bytes)
    .replaceAll('\0', '')
    .replace(/^\ufeff/, '');

/** The Windows-1252 characters for bytes 0x80 to 0x9F. */
const WINDOWS_1252_HIGH_CHARS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/**
 * Decodes Windows-1252. Some versions of Node treat it as Latin-1, which has control characters at
 * 0x80 to 0x9F, so those are remapped.
 */
const decodeWindows1252 = (bytes: Uint8Array): string =>
  new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\x80-\x9f]/g, (control) =>
      WINDOWS_1252_HIGH_CHARS.charAt(control.charCodeAt(0) - 0x80),
    );
