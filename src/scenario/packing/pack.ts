/**
 * Compresses a link's JSON payload into URL-safe text, and decompresses it again. Packing tries
 * three codecs (none, DEFLATE, and DEFLATE with the preset dictionary in `dictionary.ts`), encodes
 * each result as base64url, and keeps the shortest. Links are untrusted input, so unpacking limits
 * both the packed and the decompressed size.
 */
import { deflateSync, FlateErrorCode, Inflate, strFromU8, strToU8 } from 'fflate';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { fromBase64Url, toBase64Url } from './base64url.ts';
import { DEFLATE_DICTIONARY } from './dictionary.ts';

interface Codec {
  /** "j" is uncompressed JSON, "z" is DEFLATE, and "d" is DEFLATE with the preset dictionary. */
  readonly id: 'j' | 'z' | 'd';
  pack(bytes: Uint8Array): Uint8Array;
  unpack(bytes: Uint8Array): Result<Uint8Array>;
}

const MAX_PACKED_CHARACTERS = 64 * 1024;
const MAX_UNPACKED_BYTES = 256 * 1024;
/**
 * Input is inflated in small chunks so that the size limit can be checked between them. One input
 * byte can expand to about 1,000 bytes.
 */
const INFLATE_CHUNK_BYTES = 256;

export const LINK_DAMAGED_MESSAGE =
  'This link is damaged: some of its characters were changed. Copy it again from its source.';
const CUT_OFF = 'This link is cut off: its end is missing. Copy it again in full';
export const LINK_TRUNCATED_MESSAGE = `${CUT_OFF}, or ask for a file instead.`;
/** A file cannot stand in for a tour's moment. */
export const MOMENT_TRUNCATED_MESSAGE = `${CUT_OFF}.`;
export const LINK_TOO_LARGE_MESSAGE =
  'This link is too large to open. Ask the sender for a scenario file instead.';

const dictionary = strToU8(DEFLATE_DICTIONARY);

const CODECS: readonly Codec[] = [
  { id: 'j', pack: (bytes) => bytes, unpack: ok },
  {
    id: 'z',
    pack: (bytes) => deflateSync(bytes, { level: 9 }),
    unpack: (bytes) => inflateWithLimit(bytes, new Uint8Array(0)),
  },
  {
    id: 'd',
    pack: (bytes) => deflateSync(bytes, { level: 9, dictionary }),
    unpack: (bytes) => inflateWithLimit(bytes, dictionary),
  },
];

/**
 * Packs text as "<codec>.<base64url>", using the codec with the shortest output. Returns null if it
 * exceeds the size limits of `unpackLinkText`.
 */
export function packLinkText(text: string): string | null {
  const bytes = strToU8(text);
  if (bytes.length > MAX_UNPACKED_BYTES) return null;
  const packed = CODECS.map(({ id, pack }) => `${id}.${toBase64Url(pack(bytes))}`);
  const shortest = packed.reduce((best, each) => (each.length < best.length ? each : best));
  return shortest.length > MAX_PACKED_CHARACTERS ? null : shortest;
}

/**
 * Decodes and decompresses packed text. Stops with an error as soon as the output exceeds the size
 * limit.
 */
export function unpackLinkText(codecId: string, characters: string): Result<string> {
  const codec = CODECS.find((each) => each.id === codecId);
  if (codec === undefined) return err(LINK_DAMAGED_MESSAGE);
  if (characters.length > MAX_PACKED_CHARACTERS) return err(LINK_TOO_LARGE_MESSAGE);
  const bytes = fromBase64Url(characters);
  // The caller has already validated the alphabet, so invalid base64url means that the link was
  // truncated.
  if (bytes === null) return err(LINK_TRUNCATED_MESSAGE);
  const unpacked = codec.unpack(bytes);
  return unpacked.ok ? ok(strFromU8(unpacked.value)) : unpacked;
}

function inflateWithLimit(bytes: Uint8Array, dictionary: Uint8Array): Result<Uint8Array> {
  const parts: Uint8Array[] = [];
  let size = 0;
  const inflate = new Inflate({ dictionary }, (part) => {
    parts.push(part);
    size += part.length;
  });
  try {
    for (let i = 0; i < bytes.length; i += INFLATE_CHUNK_BYTES) {
      inflate.push(
        bytes.subarray(i, i + INFLATE_CHUNK_BYTES),
        i + INFLATE_CHUNK_BYTES >= bytes.length,
      );
      if (size > MAX_UNPACKED_BYTES) return err(LINK_TOO_LARGE_MESSAGE);
    }
  } catch (error) {
    return err(isUnexpectedEof(error) ? LINK_TRUNCATED_MESSAGE : LINK_DAMAGED_MESSAGE);
  }
  return ok(concatBytes(parts, size));
}

const isUnexpectedEof = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === FlateErrorCode.UnexpectedEOF;

function concatBytes(parts: readonly Uint8Array[], size: number): Uint8Array {
  const result = new Uint8Array(size);
  let offset = 0;
  for (const part of parts) {
    result.set(part, offset);
    offset += part.length;
  }
  return result;
}
