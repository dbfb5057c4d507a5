import type { ElementSize } from '../../kit/hooks/use-element-size.ts';
import { FRAMES_PER_SECOND } from './video-renderer.ts';

/** A container format and video codec. */
export interface VideoFormat {
  readonly extension: 'mp4' | 'webm';
  readonly codec: 'avc' | 'vp9' | 'vp8';
}

/**
 * The formats in order of preference. H.264 in MP4 plays in slide decks, messaging apps and all
 * browsers; the free codecs are fallbacks for browsers that cannot encode it.
 */
const PREFERRED_FORMATS: readonly VideoFormat[] = [
  { extension: 'mp4', codec: 'avc' },
  { extension: 'webm', codec: 'vp9' },
  { extension: 'webm', codec: 'vp8' },
];

/** High enough to keep thin lines and small text sharp. */
const BITS_PER_PIXEL = 0.04;

export const bitrateFor = ({ width, height }: ElementSize): number =>
  Math.round(width * height * FRAMES_PER_SECOND * BITS_PER_PIXEL);

/** Returns the first preferred format that this browser can encode at this size. */
export async function findSupportedVideoFormat(size: ElementSize): Promise<VideoFormat | null> {
  // Browsers expose `VideoEncoder` only in secure contexts.
  if (typeof VideoEncoder === 'undefined') return null;
  // WebKit on Linux crashes if encoder support is queried before its media library is initialized,
  // so force the initialization.
  document.createElement('video').canPlayType('video/webm');
  // Let Mediabunny choose: it avoids profiles that stall certain browsers, and runs a test encode
  // where reported support is unreliable.
  const { getFirstEncodableVideoCodec, Quality } = await import('mediabunny');
  const quality = new Quality({ bitrate: bitrateFor(size) });
  const found = await getFirstEncodableVideoCodec(
    PREFERRED_FORMATS.map(({ codec }) => codec),
    { ...size, quality, frameRate: FRAMES_PER_SECOND },
  );
  return PREFERRED_FORMATS.find(({ codec }) => codec === found) ?? null;
}
