import { seconds } from '../sim/engine/time.ts';
import { BASE_CONFIG, LIGHT_WORKLOAD } from './demonstrations/base-config.ts';
import type { Scenario } from './run.ts';

/** The preset of the first visit: the page shows it before it has the others. */
export const SIX_COPIES_PRESET: Scenario = {
  id: 'six-copies',
  title: 'Six copies',
  says: 'Every write goes to the six storage nodes of one protection group. Kill nodes to see when the write quorum (4 of 6) is lost.',
  config: {
    ...BASE_CONFIG,
    groups: 1,
    pagesPerGroup: 31,
    hostsPerZone: 2,
    replicas: 1,
    connections: 1,
    // One leaf fits in no cache: it has to be asked for, and is made from the log.
    cachePages: 20,
    workload: { ...LIGHT_WORKLOAD, readPermille: 0, skewPermille: 1_000 },
  },
  lengthUs: seconds(1),
};
