import { itemsDatabase, withPrebuiltPages } from '../sim/database/volume.ts';
import { millis, type Position, seconds } from '../sim/engine/time.ts';
import { TERABYTE } from './home-run.ts';
import PAGES from './prebuilt/terabyte-pages.json' with { type: 'json' };
import type { Run, Scenario } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';

const { config } = SIX_COPIES_PRESET;

/** These rows are enough to put a leaf page in nearly every protection group. */
const TABLES = [
  { database: 'shop', table: 'orders', rows: 400 },
  { database: 'billing', table: 'invoices', rows: 400 },
  { database: 'stock', table: 'parts', rows: 400 },
];

export const TERABYTE_PRESET: Scenario = {
  ...SIX_COPIES_PRESET,
  id: TERABYTE.id,
  title: 'A terabyte on 48 nodes',
  says: 'Three databases share 100 protection groups of 10 GB, and each write goes to its group’s six nodes. We chose the 48 nodes, the 30 s before a silent node is replaced, and the replica’s 150 ms eviction.',
  config: {
    ...config,
    groups: TERABYTE.groups,
    maxGroups: 128,
    pagesPerGroup: 16,
    hostsPerZone: 16,
    placement: 'scattered',
    // Every page starts in the writer's cache, so a write does not begin with a read from storage.
    cachePages: 512,
    // Otherwise, no read would ever reach a storage node.
    replicasStartCold: true,
    replicaEvictsAfterUs: millis(150),
    // A killed node stays in its groups for long enough to watch writes go on, or stop, without it.
    detection: { ...config.detection, segmentUs: seconds(30), checksNodes: true },
    workload: {
      ...config.workload,
      perSecond: 20,
      readPermille: 250,
      skewPermille: 0,
      tables: TABLES,
    },
    volume: withPrebuiltPages(PAGES, {
      databases: TABLES.map(({ database, table, rows }) => itemsDatabase(database, table, rows)),
    }),
  },
};

/** With this seed, the first write's acks arrive well apart. `terabyte-run.slow.test.ts` checks this. */
const SEED = 315;

/** One write has committed, and the second is about to start. */
export const TERABYTE_START_POSITION: Position = { timeUs: 45_100, n: 0 };

/**
 * With one connection, no commit could wait behind another. Links store their differences from the
 * preset, so the preset itself must keep its one.
 */
const SCENARIO: Scenario = {
  ...TERABYTE_PRESET,
  config: { ...TERABYTE_PRESET.config, connections: 4 },
};

/** Returns the run that the first screen shows at 1 TB. */
export const createTerabyteRun = (): Run => ({
  scenario: SCENARIO,
  seed: SEED,
  interventions: [],
});
