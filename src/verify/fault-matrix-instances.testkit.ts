import { expect } from 'vitest';
import { begin, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import { actAt, sqlAct, TestCluster, testConfig } from '../sim/aurora/integration/trial.testkit.ts';
import {
  BROKEN,
  cut,
  FAULT_END_MS,
  HOSTS,
  type Played,
  type Row,
  within,
} from './fault-matrix.testkit.ts';
import { waitsForReplicas } from './invariants/twin.ts';

/** When an instance had the volume open in the epoch after the first; in milliseconds. */
const openedMs = ({ cluster }: Played): number =>
  (cluster.notesOf('volume-opened')[0]?.atUs ?? 0) / 1_000;

/** Nobody but the writer of the newest epoch commits what the recovery did not find. */
function onlyNewest(played: Played): void {
  const [points] = played.cluster.notesOf('recovery-points');
  const late = played.commits.filter(({ by, lsn }) => by === 'W' && lsn > (points?.vdl ?? 0));
  expect(points?.instance).toBe('R1');
  expect(late).toEqual([]);
  expect(played.committed(openedMs(played), 800).length).toBeGreaterThan(20);
}

/** A long transaction on a replica, whose links are cut later: how far the floors of storage got. */
function floorsWhile(reading: boolean): readonly number[] {
  const open = sqlAct(101, [begin, selectOrders(1_000)], 'R1');
  const cluster = new TestCluster(
    testConfig({
      groups: 1,
      pagesPerGroup: 31,
      replicas: 1,
      backupEveryUs: 50_000,
      workload: { perSecond: 50, readPermille: 0 },
    }),
    [
      ...(reading ? [actAt(100, open)] : []),
      actAt(3_000, cut(['R1'], ['W'])),
      actAt(3_000, cut(['W'], ['R1'])),
    ],
  );
  const floor = (): number => cluster.segment('0/a').floor;
  return [cluster.runTo(2_900) && floor(), cluster.runTo(8_000) && floor()];
}

/** F9 to F12 and F15: what happens to instances and to the metadata service. */
export const INSTANCE_ROWS: readonly Row[] = [
  {
    id: 'F9',
    fault: 'the writer crashes, and whoever recovers crashes as well',
    done: (seed) => [
      actAt(BROKEN, { op: 'crash', target: 'W' }),
      actAt(250, { op: 'restore', target: 'W' }),
      actAt(251 + (seed % 3) * 50, { op: 'crash', target: 'W' }),
      actAt(380, { op: 'restore', target: 'W' }),
    ],
    writes: 'wait',
    reads: 'go on',
    readers: ['R1'],
    untilMs: 250,
    claims: {
      'replicas go on at the VDL that they had': ({ cluster }) => {
        const views = within(cluster.notesOf('read-view'), BROKEN + 20, 250);
        expect(views).toEqual([]);
      },
      'everything acknowledged is found by each recovery': ({ cluster, commits }) => {
        const found = cluster.notesOf('recovery-points');
        expect(found.length).toBeGreaterThan(0);
        for (const { atUs, vdl } of found)
          for (const commit of commits.filter((each) => each.atUs < atUs))
            expect(commit.lsn).toBeLessThanOrEqual(vdl);
      },
    },
  },
  {
    id: 'F10',
    fault: 'the writer is cut off from storage and lives on',
    done: () => [
      actAt(BROKEN, cut(['W'], HOSTS)),
      actAt(BROKEN, cut(HOSTS, ['W'])),
      actAt(300, { op: 'promote', target: 'R1' }),
      actAt(FAULT_END_MS, cut(['W'], HOSTS, false)),
      actAt(FAULT_END_MS, cut(HOSTS, ['W'], false)),
    ],
    writes: 'wait',
    reads: 'from caches',
    readers: ['W'],
    untilMs: 300,
    claims: {
      'it is fenced when another takes over, and commits nothing more': (played) => {
        expect(played.cluster.notesOf('fenced').map(({ instance }) => instance)).toEqual(['W']);
        onlyNewest(played);
      },
    },
  },
  {
    id: 'F11',
    fault: 'links fail one way, and two take themselves for the writer',
    changes: {
      connections: 24,
      detection: { ...testConfig().detection, endpointUs: 100_000 },
    },
    done: (seed) => {
      // It is heard by storage, and hears too little of it to know: of nobody, of one zone, of two.
      const silent = HOSTS.filter((host) => !['', 'B', 'BC'][seed % 3]?.includes(host[0] ?? ''));
      return [
        actAt(BROKEN, cut([...silent, 'R1', 'control'], ['W'])),
        actAt(BROKEN + 10, { op: 'promote', target: 'R1' }),
        actAt(FAULT_END_MS, cut([...silent, 'R1', 'control'], ['W'], false)),
      ];
    },
    readers: ['R1'],
    reads: 'go on',
    claims: {
      'only the newest epoch commits, and the other is shut out': (played) => {
        onlyNewest(played);
        expect(played.cluster.notesOf('fenced').map(({ instance }) => instance)).toEqual(['W']);
      },
      'one that hears nobody goes on issuing, in vain': ({ cluster }, seed) => {
        if (seed % 3 !== 0) return;
        expect(cluster.notesOf('refused').some(({ sender }) => sender === 'W')).toBe(true);
      },
    },
  },
  {
    id: 'F12',
    fault: 'one replica is slow and another dead',
    // With few undo pages writers would wait until nobody may need the versions in them.
    changes: { replicas: 2, groups: 4, pagesPerGroup: 16, workload: { perSecond: 100 } },
    done: () => [
      actAt(BROKEN, { op: 'slow', target: 'R1', on: true }),
      actAt(BROKEN, { op: 'crash', target: 'R2' }),
      actAt(FAULT_END_MS, { op: 'slow', target: 'R1', on: false }),
      actAt(FAULT_END_MS, { op: 'restore', target: 'R2' }),
    ],
    writes: 'go on',
    reads: 'go on',
    readers: ['W'],
    claims: {
      'no commit waits for them (I24)': ({ cluster }, seed) =>
        expect(waitsForReplicas(cluster.config, seed, 60_000)).toBeNull(),
    },
  },
  {
    id: 'F12',
    fault: 'a replica that reads for long is dead',
    done: () => [],
    isFinal: true,
    claims: {
      'it holds back collection until it is given up': (_, seed) => {
        if (seed > 1) return;
        const [free = 0] = floorsWhile(false);
        const [held = 0, after = 0] = floorsWhile(true);
        expect(held).toBeLessThan(free - 100);
        expect(after).toBeGreaterThan(free);
      },
    },
  },
  {
    id: 'F15',
    fault: 'the metadata service is down',
    done: () => [
      actAt(BROKEN, { op: 'control', on: false }),
      actAt(150, { op: 'replace', target: '0/f', reason: 'hot' }),
      actAt(160, { op: 'grow' }),
      actAt(FAULT_END_MS, { op: 'control', on: true }),
    ],
    writes: 'go on',
    reads: 'go on',
    claims: {
      'no membership changes and nothing grows meanwhile, and both do afterwards': ({
        cluster,
      }) => {
        expect(within(cluster.notesOf('membership'), 0, FAULT_END_MS)).toEqual([]);
        expect(within(cluster.notesOf('group-founded'), 0, FAULT_END_MS)).toEqual([]);
      },
    },
  },
  {
    id: 'F15',
    fault: 'the metadata service is down, and the writer crashes',
    done: () => [
      actAt(BROKEN, { op: 'control', on: false }),
      actAt(BROKEN, { op: 'crash', target: 'W' }),
      actAt(150, { op: 'restore', target: 'W' }),
      actAt(FAULT_END_MS, { op: 'control', on: true }),
    ],
    writes: 'wait',
    reads: 'go on',
    readers: ['R1'],
    claims: {
      'nobody opens the volume until it is back': (played) =>
        expect(openedMs(played)).toBeGreaterThan(FAULT_END_MS),
    },
  },
];
