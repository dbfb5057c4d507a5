import { hostIds } from '../../sim/aurora/volume/topology.ts';

/** The machines of the chapters' usual cluster. A picture that highlights them all dims none. */
export const ALL_MACHINES: readonly string[] = [...hostIds(4), 'W', 'R1', 'R2'];
