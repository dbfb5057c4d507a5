import type { Page } from '../../database/pages/page.ts';
import { Lazy } from '../../engine/lazy.ts';

/**
 * The checksum code. It is loaded lazily because no checksum is computed until a page has been
 * corrupted.
 */
export const lazyChecksums = new Lazy<typeof import('./block-crc.ts')>();

/**
 * True if `block` has the same checksum as the page that was originally written. Pages are
 * immutable and corruption creates a new object, so checksums are computed only if the two are
 * different objects.
 */
export const checksumMatches = (block: Page, written: Page): boolean =>
  block === written ||
  lazyChecksums.module.pageChecksum(block) === lazyChecksums.module.pageChecksum(written);
