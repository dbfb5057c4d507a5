import { deflateSync, FlateErrorCode, Inflate, strFromU8, strToU8 } from 'fflate';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { fromBase64Url, toBase64Url } from './base64url.ts';
import { DICTIONARY } from './dictionary.ts';

/** How a link's text is packed: as it is, deflated, or deflated with the dictionary. */
type Codec = 'j' | 'z' | 'd';

interface Packing {
  readonly codec: Codec;
  pack(bytes: Uint8Array): Uint8Array;
  unpack(bytes: Uint8Array): Result<Uint8Array>;
}

const MAX_PACKED_CHARACTERS = 64 * 1024;
const MAX_UNPACKED_BYTES = 256 * 1024;
/** Packed bytes taken at a time: none of them can make more than a thousand bytes. */
const BITE = 256;

export const DAMAGED =
  'This link is damaged: some of its characters were changed. Copy it again from its source.';
export const CUT =
  'This link is cut off: its end is missing. Copy it again in full, or ask for a file instead.';
export const TOO_LARGE =
  'This link is too large to open. Ask the sender for a scenario file instead.';

const dictionary = strToU8(DICTIONARY);

const PACKINGS: readonly Packing[] = [
  { codec: 'j', pack: (bytes) => bytes, unpack: ok },
  {
    codec: 'z',
    pack: (bytes) => deflateSync(bytes, { level: 9 }),
    unpack: (bytes) => inflated(bytes, new Uint8Array(0)),
  },
  {
    codec: 'd',
    pack: (bytes) => deflateSync(bytes, { level: 9, dictionary }),
    unpack: (bytes) => inflated(bytes, dictionary),
  },
];

/** A text as "codec.characters", by whichever codec makes it shortest; null when `unpack` would not take it. */
export function pack(text: string): string | null {
  const bytes = strToU8(text);
  if (bytes.length > MAX_UNPACKED_BYTES) return null;
  const packed = PACKINGS.map(({ codec, pack }) => `${codec}.${toBase64Url(pack(bytes))}`);
  const shortest = packed.reduce((best, each) => (each.length < best.length ? each : best));
  return shortest.length > MAX_PACKED_CHARACTERS ? null : shortest;
}

/** The text that a codec's characters stand for. Never inflates further than the cap. */
export function unpack(codec: string, characters: string): Result<string> {
  const packing = PACKINGS.find((each) => each.codec === codec);
  if (packing === undefined) return err(DAMAGED);
  if (characters.length > MAX_PACKED_CHARACTERS) return err(TOO_LARGE);
  const bytes = fromBase64Url(characters);
  // Its characters were checked before, so what does not come out even has lost its end.
  if (bytes === null) return err(CUT);
  const unpacked = packing.unpack(bytes);
  return unpacked.ok ? ok(strFromU8(unpacked.value)) : unpacked;
}

function inflated(bytes: Uint8Array, dictionary: Uint8Array): Result<Uint8Array> {
  const parts: Uint8Array[] = [];
  let size = 0;
  const inflate = new Inflate({ dictionary }, (part) => {
    parts.push(part);
    size += part.length;
  });
  try {
    for (let i = 0; i < bytes.length; i += BITE) {
      inflate.push(bytes.subarray(i, i + BITE), i + BITE >= bytes.length);
      if (size > MAX_UNPACKED_BYTES) return err(TOO_LARGE);
    }
  } catch (error) {
    return err(isCut(error) ? CUT : DAMAGED);
  }
  return ok(joined(parts, size));
}

const isCut = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === FlateErrorCode.UnexpectedEOF;

function joined(parts: readonly Uint8Array[], size: number): Uint8Array {
  const result = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    result.set(part, at);
    at += part.length;
  }
  return result;
}
