import { seconds } from '../sim/engine/time.ts';
import { BASE_CONFIG, LIGHT_WORKLOAD } from './demonstrations/base-config.ts';
import type { Scenario } from './run.ts';

/**
 * The base of the first screen's preset and of most lessons. It is in its own file so that the page
 * can render before the other presets have loaded.
 */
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
    // The cache is too small to hold every leaf page, so a page has to be read from storage, where
    // it is reconstructed from the log.
    cachePages: 20,
    workload: { ...LIGHT_WORKLOAD, readPermille: 0, skewPermille: 1_000 },
  },
  lengthUs: seconds(1),
};
