/** Finds the engine of a run that a program stored before `run()` had one. */
import type { StoredFields } from './restore.ts';

/** Engine 2's `run()` listed exactly these settings. A scenario that is written by hand lists few. */
const SETTINGS_OF_ENGINE_2 = `allocationLimit backupEveryUs builtPages cachePages connections copyMbps detection
  duplicatePpm groups hostsPerZone latencyPermille lossPpm maxGroups mutations pagesPerGroup pgclRule quorumModel
  replicaBehindUs replicas scrubEveryUs segmentBytes source tailPpm tailUs volume workload`;

/** Returns the engine of a configuration that names none, or undefined if it is not from such a run. */
export const restoreEngine = (config: StoredFields): number | undefined =>
  Object.keys(config).sort().join(' ') === SETTINGS_OF_ENGINE_2.replace(/\s+/g, ' ')
    ? 2
    : undefined;
