import type { Position } from '../sim/engine/time.ts';
import type { Run, Scenario } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';

const { config } = SIX_COPIES_PRESET;

/** The first screen's preset. It is here so that the page can render before the others have loaded. */
export const WRITES_AND_READS_PRESET: Scenario = {
  ...SIX_COPIES_PRESET,
  id: 'writes-and-reads',
  title: 'Writes and reads',
  says: 'Every write goes to six storage nodes. When the read replica needs a page that it has not cached, one of them reconstructs the page from its redo log.',
  config: {
    ...config,
    // Over half of the leaf pages start outside the buffer caches.
    cachePages: 16,
    workload: { ...config.workload, readPermille: 350, skewPermille: 600 },
  },
};

/**
 * With this seed, the first write's acks arrive well apart, and the replica reads a recently changed
 * page after the first write and again after the fourth. `home-run.test.ts` checks this.
 */
const SEED = 576_739_151;

/** Four writes have filled the logs, and the fifth is about to start. */
export const HOME_START_POSITION: Position = { timeUs: 10_700, n: 0 };

/** Returns the run that the first screen shows to a visitor without a link. */
export const createHomeRun = (): Run => ({
  scenario: WRITES_AND_READS_PRESET,
  seed: SEED,
  interventions: [],
});
