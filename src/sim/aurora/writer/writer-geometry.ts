import { Later } from '../../engine/later.ts';

/** The volume of the first picture never grows, so these rules load later. */
export const writerGrowth = new Later<typeof import('./writer-growth.ts')>();
