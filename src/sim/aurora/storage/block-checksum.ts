import type { Page } from '../../database/pages/page.ts';
import { Lazy } from '../../engine/lazy.ts';

/** No sum is added up before somebody has damaged a block. */
export const lazyChecksums = new Lazy<typeof import('./block-crc.ts')>();

/**
 * Whether a block still has the sum that it was written with. An image never changes, and a damaged copy is
 * another one: so only that has to be added up.
 */
export const checksumMatches = (block: Page, written: Page): boolean =>
  block === written ||
  lazyChecksums.module.pageChecksum(block) === lazyChecksums.module.pageChecksum(written);
