import type { ElementSize } from '../hooks/use-element-size.ts';
import { FRAMES_PER_SECOND } from './video-renderer.ts';

/** A kind of file, and how its pictures are packed. */
export interface VideoFormat {
  readonly extension: 'mp4' | 'webm';
  readonly codec: 'avc' | 'vp9' | 'vp8';
}

/** Slides, messengers and all browsers play the first; free codecs are everywhere where there is no other. */
const PREFERRED_FORMATS: readonly VideoFormat[] = [
  { extension: 'mp4', codec: 'avc' },
  { extension: 'webm', codec: 'vp9' },
  { extension: 'webm', codec: 'vp8' },
];

/** Hairlines and small type stay sharp. */
const BITS_PER_PIXEL = 0.04;

export const bitrateFor = ({ width, height }: ElementSize): number =>
  Math.round(width * height * FRAMES_PER_SECOND * BITS_PER_PIXEL);

/** The first format that this browser can make in that size; null where it can make none. */
export async function findSupportedVideoFormat({
  width,
  height,
}: ElementSize): Promise<VideoFormat | null> {
  // Browsers keep it from pages that came over an open connection.
  if (typeof VideoEncoder === 'undefined') return null;
  // WebKit on Linux crashes when it is asked about encoders before anything has started its media library.
  document.createElement('video').canPlayType('video/webm');
  // It knows on which profiles a browser stalls, and whose word to try before it is believed.
  const { getFirstEncodableVideoCodec, Quality } = await import('mediabunny');
  const quality = new Quality({ bitrate: bitrateFor({ width, height }) });
  const found = await getFirstEncodableVideoCodec(
    PREFERRED_FORMATS.map(({ codec }) => codec),
    { width, height, quality, frameRate: FRAMES_PER_SECOND },
  );
  return PREFERRED_FORMATS.find(({ codec }) => codec === found) ?? null;
}
