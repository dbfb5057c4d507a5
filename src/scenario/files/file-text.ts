/** More than any scenario, in whatever encoding: nobody has to read on from there. */
export const MAX_FILE_BYTES = 4 * 1024 * 1024 + 1;

/** A file's text, and what had to be guessed for it, one sentence each. */
interface DecodedFile {
  readonly text: string;
  readonly adjusted: readonly string[];
}

const NOT_UTF8_WARNING = 'The file is not UTF-8, so non-ASCII characters may be garbled.';

/** Reads a file as somebody's editor has saved it. It has to begin with a character of ASCII. */
export function decodeFileText(bytes: Uint8Array): DecodedFile {
  const [first, second] = bytes;
  // By its byte-order mark, or by the empty half of its first character.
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

/** Of four bytes a character, two are empty. */
const decodeWideText = (encoding: string, bytes: Uint8Array): string =>
  new TextDecoder(encoding)
    .decode(bytes)
    .replaceAll('\0', '')
    .replace(/^\ufeff/, '');

/** What Windows-1252 has from 0x80 on. */
const WINDOWS_1252_HIGH_CHARS = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/** Some versions of Node take Windows-1252 for Latin-1, which has control characters there. */
const decodeWindows1252 = (bytes: Uint8Array): string =>
  new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\x80-\x9f]/g, (control) =>
      WINDOWS_1252_HIGH_CHARS.charAt(control.charCodeAt(0) - 0x80),
    );
