import type { ExportFigure } from '../scene/drawing/export-figure.ts';
import { paintItems } from './canvas-painter.ts';
import { createSpriteCache } from './sprites.ts';

/**
 * Renders a figure as a PNG with `scale` image pixels per scene unit, and embeds `metadata` as text
 * chunks.
 */
export async function renderPng(
  { width, height, background, parts }: ExportFigure,
  scale: number,
  metadata: Readonly<Record<string, string>>,
): Promise<Blob> {
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(width * scale);
  canvas.height = Math.round(height * scale);
  const context = canvas.getContext('2d');
  if (!context) throw new Error('This browser cannot draw on a canvas.');
  if (background) {
    context.fillStyle = background;
    context.fillRect(0, 0, canvas.width, canvas.height);
  }
  const sprites = createSpriteCache();
  for (const { x, y, w, h, items } of parts) {
    context.save();
    context.setTransform(scale, 0, 0, scale, x * scale, y * scale);
    context.beginPath();
    context.rect(0, 0, w, h);
    context.clip();
    paintItems(context, items, sprites);
    context.restore();
  }
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (!blob) throw new Error('This picture is too large for this browser.');
  const bytes = addPngTextChunks(new Uint8Array(await blob.arrayBuffer()), metadata);
  return new Blob([bytes], { type: 'image/png' });
}

/**
 * The length of the PNG signature plus the fixed-size IHDR chunk. Text chunks are inserted after
 * them.
 */
const PNG_HEADER_BYTES = 8 + 25;

/**
 * Returns a copy of the PNG with added text chunks: `tEXt` for printable ASCII, and `iTXt` for
 * anything else.
 */
export function addPngTextChunks(
  png: Uint8Array<ArrayBuffer>,
  texts: Readonly<Record<string, string>>,
): Uint8Array<ArrayBuffer> {
  const chunks = Object.entries(texts).map(([keyword, text]) => encodeTextChunk(keyword, text));
  const parts = [png.subarray(0, PNG_HEADER_BYTES), ...chunks, png.subarray(PNG_HEADER_BYTES)];
  const output = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    output.set(part, offset);
    offset += part.length;
  }
  return output;
}

const encoder = new TextEncoder();

function encodeTextChunk(keyword: string, text: string): Uint8Array {
  const isAscii = /^[\x20-\x7e]*$/.test(text);
  const body = isAscii
    ? encoder.encode(`tEXt${keyword}\0${text}`)
    : // Uncompressed, with an empty language tag and translated keyword.
      encoder.encode(`iTXt${keyword}\0\0\0\0\0${text}`);
  const chunk = new Uint8Array(body.length + 8);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, body.length - 4);
  chunk.set(body, 4);
  view.setUint32(body.length + 4, crc32(body));
  return chunk;
}

/**
 * Computes the PNG checksum (CRC-32, ISO 3309). The inputs are short, so no lookup table is needed.
 */
function crc32(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  }
  return (crc ^ 0xffffffff) >>> 0;
}
