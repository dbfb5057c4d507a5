/** Reads the bytes of a file that may hold a run. */
import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';
import { ok } from '../../sim/engine/result.ts';
import { isExportedFile, maxBytesToRead } from './file.ts';
import { type DecodedFile, type DecodeOptions, decodeFileText, toByteString } from './file-text.ts';

/** Returns how many bytes to read of a file that begins with `start`. */
export const maxBytesAfter = (start: Uint8Array, encoding?: string): number =>
  maxBytesToRead(legacyHookDecode(start, encoding));

/** Also accepts the pictures, videos and traces that Redoscope exports, whose link is ASCII. */
export function decodeRunFile(bytes: Uint8Array, options: DecodeOptions = {}): DecodedFile {
  const decoded = decodeFileText(bytes, options);
  if (decoded.cause !== 'binary') return decoded;
  const raw = toByteString(bytes);
  return isExportedFile(raw) ? ok(raw) : decoded;
}
