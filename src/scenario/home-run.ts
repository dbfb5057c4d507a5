import { millis, type Position, seconds } from '../sim/engine/time.ts';
import type { Run, Scenario } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';

const { config } = SIX_COPIES_PRESET;

/** The first screen's preset. It is here so that the page can render before the others have loaded. */
export const HOME_PRESET: Scenario = {
  ...SIX_COPIES_PRESET,
  id: 'one-row',
  title: 'One row',
  says: 'A client writes and reads one row. Two delays are our choices: a spare replaces a node after at least 30 s of silence, and the replica evicts a page after 150 ms, as a busy one might.',
  config: {
    ...config,
    hostsPerZone: 4,
    // Over half of the leaf pages start outside the buffer caches, including the row's.
    cachePages: 16,
    // Otherwise, storage would reconstruct the row's page only once.
    replicaEvictsAfterUs: millis(150),
    // A killed node stays in its group for long enough to watch writes go on, or stop, without it.
    detection: { ...config.detection, segmentUs: seconds(30) },
    workload: { ...config.workload, perSecond: 20, readPermille: 250, hotRowId: 1900 },
  },
};

/** The first screen recognizes a run of the 1 TB preset by these, without loading the preset. */
export const TERABYTE = { id: 'terabyte', groups: 100 } as const;

/**
 * With this seed, the first write's acks arrive well apart, and the replica reads the row's page from
 * storage right after it. `home-run.test.ts` checks this.
 */
const SEED = 576_739_151;

/** Four writes have filled the logs, and the fifth is about to start. */
export const HOME_START_POSITION: Position = { timeUs: 208_900, n: 0 };

/** Returns the run that the first screen shows to a visitor without a link. */
export const createHomeRun = (): Run => ({
  scenario: HOME_PRESET,
  seed: SEED,
  interventions: [],
});
