import { Lazy } from '../../engine/lazy.ts';

/** The volume of the first picture never grows, so these rules load later. */
export const lazyWriterGrowth = new Lazy<typeof import('./writer-growth.ts')>();
