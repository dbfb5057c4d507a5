import type { Act } from '../../sim/aurora/intervention.ts';
import { SIX_NODE_VOLUME } from '../../sim/aurora/script-builders.ts';
import { createItemsTable, orderItemName, type VolumeSpec } from '../../sim/database/volume.ts';
import { seconds } from '../../sim/engine/time.ts';
import {
  type DemonstrationScript,
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  selectAllOrdersStatement,
  sqlAct,
  steadyWorkload,
  type TimedActs,
  userSessionId,
} from './demonstration.ts';

const tableSpec = (database: string, table: string, rows: number) => ({
  create: createItemsTable(database, table),
  rows: Array.from({ length: rows }, (_, i) => [1000 + 10 * i, orderItemName(i)] as const),
});

const THREE_DATABASE_VOLUME: VolumeSpec = {
  databases: [
    { name: 'shop', tables: [tableSpec('shop', 'orders', 24)] },
    { name: 'blog', tables: [tableSpec('blog', 'posts', 16)] },
    { name: 'bank', tables: [tableSpec('bank', 'accounts', 16)] },
  ],
};

/**
 * Returns an act that inserts `count` rows into a table on the given session, one statement per
 * row.
 */
const insertRowsAct = (
  session: number,
  database: string,
  table: string,
  firstId: number,
  count = 40,
): Act =>
  sqlAct(
    session,
    'cluster',
    ...Array.from({ length: count }, (_, i) => ({
      ...({ kind: 'insert', table: { database, table }, columns: null } as const),
      rows: [[firstId + i, orderItemName(i)]],
      onDuplicate: [],
    })),
  );

/** Demonstrations of volume growth, page repair and point-in-time restore. */
export const VOLUME_DEMO_SCRIPTS: readonly DemonstrationScript[] = [
  {
    id: 'growth',
    title: 'The volume grows',
    says: 'Inserts into three databases fill a small volume. Watch the control plane add protection groups while writes continue.',
    config: {
      ...NO_FAILURE_DETECTION,
      groups: 2,
      pagesPerGroup: 12,
      maxGroups: 16,
      volume: THREE_DATABASE_VOLUME,
      cachePages: 48,
    },
    acts: [20, 300, 600, 900].flatMap(
      (ms, i): TimedActs => [
        [ms, insertRowsAct(userSessionId(1), 'shop', 'orders', 5_000 + 100 * i)],
        [ms, insertRowsAct(userSessionId(2), 'blog', 'posts', 5_000 + 100 * i)],
        [ms, insertRowsAct(userSessionId(3), 'bank', 'accounts', 5_000 + 100 * i)],
      ],
    ),
    openAtMs: 20,
    lengthUs: seconds(3),
  },
  {
    id: 'damaged-page',
    title: 'A corrupt page',
    says: 'A page is corrupted on the disk of one storage node. Watch the node detect the checksum mismatch and fetch a good copy from a peer.',
    config: {
      ...NO_FAILURE_DETECTION,
      ...SIX_NODE_VOLUME,
      maxGroups: 1,
      scrubEveryUs: 500_000,
      workload: steadyWorkload(100),
    },
    acts: [[200, { op: 'corrupt', target: '0/c', page: 4 }]],
    openAtMs: 200,
    lengthUs: seconds(3),
  },
  {
    id: 'restore',
    title: 'Point-in-time restore',
    says: 'An unwanted INSERT commits at 1 s. A new volume is then restored from the continuous backup as of 0.9 s, and a query shows that the new volume does not contain the row.',
    config: {
      ...NO_FAILURE_DETECTION,
      backupEveryUs: 200_000,
      copyMbps: 100_000,
      workload: steadyWorkload(200),
    },
    acts: [
      [1_000, sqlAct(userSessionId(1), 'cluster', insertOrderStatement(7, 'regretted'))],
      [2_000, { op: 'restore-volume', toUs: 900_000 }],
      [4_000, sqlAct(userSessionId(2), 'restored', selectAllOrdersStatement())],
    ],
    openAtMs: 1_000,
    lengthUs: seconds(5),
  },
];
