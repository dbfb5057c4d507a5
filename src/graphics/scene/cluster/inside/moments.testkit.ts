/** Real runs in which a storage node takes each of its eight steps, and serves a read. */
import type { ClusterSource } from '../../../../analysis/cluster/options.ts';
import {
  advancePageReadLifecycle,
  type PageReadLifecycle,
} from '../../../../analysis/requests/read/page-read-lifecycle.ts';
import {
  advanceWriteLifecycle,
  type WriteLifecycle,
} from '../../../../analysis/requests/write/write-lifecycle.ts';
import {
  insertOrder,
  insertOrders,
  readOneOrder,
  readOrderRange,
  updateOrder,
} from '../../../../lessons/chapters/setup/lesson-acts.ts';
import { SIX_COPIES_PRESET } from '../../../../scenario/six-copies.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import { actAt, TestCluster } from '../../../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';

/** B1 holds this segment, and is the nearest node to the replica. */
const SEGMENT = '0/c';

const SCRIPT = [
  actAt(1, updateOrder(1960, 'lamp')),
  actAt(5, updateOrder(1980, 'rug')),
  actAt(9, updateOrder(2000, 'vase')),
  actAt(15, readOneOrder(1980, 'R1')),
  actAt(20, { op: 'drop-next', target: SEGMENT }),
  actAt(
    21,
    insertOrders([
      [8, 'rug'],
      [9, 'radio'],
    ]),
  ),
  actAt(200, insertOrders(Array.from({ length: 10 }, (_, k) => [21 + k, 'mug']))),
  actAt(250, readOrderRange(1, 2000, 'cluster')),
  actAt(1_500, { op: 'corrupt', target: SEGMENT, page: 25 }),
  actAt(1_501, insertOrder(41, 'lamp')),
];

/** Starts the scripted run. `until` plays to the next matching note, and returns that moment. */
export function startRun(
  acts: readonly Intervention[] = [],
  overrides: Partial<ClusterConfig> = {},
) {
  const { config } = SIX_COPIES_PRESET;
  const idle = { ...config, workload: { ...config.workload, on: false } };
  const maintenance = { backupEveryUs: 200_000, scrubEveryUs: 500_000 };
  const cluster = new TestCluster({ ...idle, ...maintenance, ...overrides }, [...SCRIPT, ...acts]);
  const events: AuroraEvent[] = [];
  let write: WriteLifecycle | null = null;
  let page: PageReadLifecycle | null = null;
  cluster.watch((event) => {
    events.push(event);
    write = advanceWriteLifecycle(write, event);
    page = advancePageReadLifecycle(page, event);
  });
  /** The result is valid until the run continues. */
  const now = (): ClusterSource => {
    const view = buildClusterView(cluster.kernel);
    const [group] = view.groups;
    if (!group) throw new Error('the volume has no protection group');
    return {
      view,
      group,
      write,
      page,
      eventsNewestFirst: () => events.toReversed(),
      inspect: (read) => read(cluster.kernel),
    };
  };
  const until = (type: AuroraNote['type'], actor = SEGMENT): ClusterSource => {
    const start = events.length;
    const matches = (note: AuroraNote) => note.type === type && Object.values(note).includes(actor);
    const isReached = () => events.length > start && (events.at(-1)?.notes.some(matches) ?? false);
    if (!cluster.runUntil(isReached, 5)) throw new Error(`no ${type} note of ${actor}`);
    return now();
  };
  return { cluster, now, until };
}
