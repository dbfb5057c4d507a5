import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { addPngTextChunks } from './png.ts';

/** A minimal PNG with a single pixel. */
const PIXEL = new Uint8Array(
  Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
);

function chunksOf(png: Uint8Array): readonly { type: string; body: string; sound: boolean }[] {
  const bytes = Buffer.from(png);
  const chunks = [];
  for (let at = 8; at < bytes.length;) {
    const length = bytes.readUInt32BE(at);
    const end = at + 8 + length;
    // Verify against Node's own CRC-32 implementation.
    const sound = crc32(bytes.subarray(at + 4, end)) === bytes.readUInt32BE(end);
    const body = bytes.subarray(at + 8, end).toString('utf8');
    chunks.push({ type: bytes.toString('latin1', at + 4, at + 8), body, sound });
    at = end + 4;
  }
  return chunks;
}

describe('addPngTextChunks', () => {
  const png = addPngTextChunks(PIXEL, {
    Source: 'https://example.test/#v1',
    Title: 'Zwölf Kopien',
  });
  it('inserts chunks with valid checksums after the header and keeps the existing chunks', () => {
    const chunks = chunksOf(png);
    expect(chunks.map(({ type }) => type)).toEqual(['IHDR', 'tEXt', 'iTXt', 'IDAT', 'IEND']);
    expect(chunks.every(({ sound }) => sound)).toBe(true);
  });
  it('uses tEXt for ASCII text and UTF-8 iTXt for other text', () => {
    const [, ascii, utf8] = chunksOf(png);
    expect(ascii?.body).toBe('Source\0https://example.test/#v1');
    expect(utf8?.body).toBe('Title\0\0\0\0\0Zwölf Kopien');
  });
});
