import { Lazy } from '../../engine/lazy.ts';

/**
 * The rules for volume growth. They are loaded lazily because the first screen does not need them.
 */
export const lazyWriterGrowth = new Lazy<typeof import('./writer-growth.ts')>();
