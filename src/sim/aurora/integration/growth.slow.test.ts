import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { DEFAULT_VOLUME, type VolumeSpec } from '../../database/volume.ts';
import { currentMembership } from '../control/repair-state.ts';
import type { Act } from '../intervention.ts';
import type { QueryReply } from '../messages/messages.ts';
import { getControlPlane } from '../view/view-actors.ts';
import { membersOf } from '../volume/membership.ts';
import { parseSegmentId, zoneOfHost } from '../volume/topology.ts';
import { onWriteRefused } from '../writer/writer-membership.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
} from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const NAMES = ['shop', 'blog', 'bank'] as const;

/** Three databases, each with an empty copy of the default table. */
const THREE_DATABASES: VolumeSpec = {
  databases: NAMES.map((name) => ({
    name,
    tables: (DEFAULT_VOLUME.databases[0]?.tables ?? []).map(({ create }) => ({ create, rows: [] })),
  })),
};

const insert = (database: string, from: number): Statement => ({
  kind: 'insert',
  table: { database, table: 'orders' },
  columns: null,
  rows: Array.from({ length: 6 }, (_, i) => [from + i, 'tea']),
  onDuplicate: [],
});

const count = (database: string): Statement => ({
  kind: 'select',
  table: { database, table: 'orders' },
  columns: 'count',
  where: [],
  limit: null,
});

/**
 * Creates a cluster in which three sessions each run `statements` inserts into their own database.
 * Returns the cluster and the replies that it collects.
 */
function clusterWithInserts(
  statements: number,
  overrides: ConfigOverrides = {},
  extraActs: readonly object[] = [],
) {
  const acts = NAMES.map((name, i) => {
    const all = Array.from({ length: statements }, (_, n) => insert(name, n * 6));
    return actAt(10, sqlAct(101 + i, all));
  });
  const cluster = new TestCluster(
    idleConfig({ groups: 1, maxGroups: 12, volume: THREE_DATABASES, cachePages: 60, ...overrides }),
    [...acts, ...(extraActs as typeof acts)],
  );
  const replies: QueryReply[] = [];
  cluster.watch(({ sent }) => {
    for (const { type, message } of sent) if (type === 'REPLY') replies.push(message);
  });
  return { trial: cluster, replies };
}

describe('a volume filled by three databases', () => {
  const { trial: cluster, replies } = clusterWithInserts(30);
  cluster.runTo(4_000);

  it('grows one protection group at a time without failing any statement', () => {
    expect(replies.filter(({ problem }) => problem !== null)).toEqual([]);
    expect(replies).toHaveLength(90);
    expect(cluster.notesOf('group-founded').map(({ group }) => group)).toEqual(
      Array.from({ length: cluster.writer.groups.length - 1 }, (_, i) => i + 1),
    );
    expect(cluster.writer.groups.length).toBeGreaterThan(2);
  });

  it('places each new group on six storage nodes, two per AZ', () => {
    for (const { hosts } of cluster.notesOf('growth-placed')) {
      expect(new Set(hosts).size).toBe(6);
      for (const zone of ['A', 'B', 'C'])
        expect(hosts.filter((host) => zoneOfHost(host) === zone)).toHaveLength(2);
    }
  });

  it('increments the geometry epoch for each new group, and the writer uses the latest epoch', () => {
    const epochs = cluster.notesOf('group-founded').map(({ epoch }) => epoch);
    expect(epochs).toEqual(epochs.map((_, i) => i + 2));
    for (const { epochs: presented } of cluster.writer.groups)
      expect(presented.geometry).toBe(epochs.at(-1));
  });

  it('stores pages of all three databases in one group and loses no rows', () => {
    const used = new Map<number, Set<string>>();
    for (const { records } of cluster.notesOf('mtr-closed'))
      for (const { group, delta } of records) {
        const owners = used.get(group) ?? new Set();
        used.set(group, owners);
        if (delta.kind === 'append-undo') owners.add(`${delta.entry.root}`);
      }
    expect(used.get(1)?.size).toBe(3);
    const reading = clusterWithInserts(
      30,
      {},
      NAMES.map((name, i) => actAt(4_000, sqlAct(111 + i, [count(name)]))),
    );
    reading.trial.runTo(4_100);
    const rows = reading.replies.slice(-3).map(({ result }) => result);
    expect(rows).toMatchObject(NAMES.map(() => ({ kind: 'rows', rows: [[180]] })));
  });

  it('announces new groups through the redo stream, so replicas can read from them', () => {
    const reading = clusterWithInserts(30, { replicas: 1, cachePages: 60 }, [
      actAt(4_000, sqlAct(111, [count('blog')], 'R1')),
    ]);
    reading.trial.runTo(4_200);
    const { groups } = reading.trial.replica('R1');
    expect(groups.length).toBe(reading.trial.writer.groups.length);
    expect(groups.at(1)?.epochs.geometry).toBe(groups.length);
    expect(reading.replies.at(-1)?.result).toMatchObject({ rows: [[180]] });
  });
});

describe('volume growth', () => {
  it('stops at the group limit with an error message', () => {
    const { trial: cluster, replies } = clusterWithInserts(60, { maxGroups: 2 });
    cluster.runTo(6_000);
    const problems = replies.flatMap(({ problem }) => problem ?? []);
    expect(problems.length).toBeGreaterThan(0);
    for (const problem of problems)
      expect(problem).toContain('reached its limit of 2 protection groups');
  });

  it('blocks statements that need a new group while the control plane is down', () => {
    const { trial: cluster, replies } = clusterWithInserts(30, {}, [
      actAt(5, { op: 'control', on: false }),
      actAt(3_000, { op: 'control', on: true }),
    ]);
    cluster.runTo(2_900);
    expect(cluster.writer.groups.length).toBe(1);
    const early = replies.length;
    expect(early).toBeLessThan(60);
    cluster.runTo(7_000);
    expect(cluster.writer.groups.length).toBeGreaterThan(1);
    expect(replies).toHaveLength(90);
  });

  it('avoids storage nodes that do not respond', () => {
    const { trial: cluster } = clusterWithInserts(30, {}, [
      actAt(5, { op: 'crash', target: 'B3' }),
    ]);
    cluster.runTo(6_000);
    const members = cluster.writer.groups.at(1)?.members ?? [];
    expect(members.map((id) => parseSegmentId(id).host)).not.toContain('B3');
    expect(cluster.notesOf('growth-placed').length).toBeGreaterThan(0);
  });

  it.each([2, 4])(
    'continues while an AZ with %d nodes is down, and fills its segments when it is restored',
    (hostsPerZone) => {
      const outage = [
        actAt(5, { op: 'crash-zone', az: 'C' }),
        actAt(2_000, { op: 'restore-zone', az: 'C' }),
      ];
      const { trial: cluster, replies } = clusterWithInserts(30, { hostsPerZone }, outage);
      attachChecker(cluster);
      cluster.runTo(1_999);
      expect(replies.filter(({ problem }) => problem === null)).toHaveLength(90);
      expect(cluster.notesOf('group-founded')[0]).toMatchObject({ segments: 4 });
      cluster.runTo(6_000);
      for (const { members, points } of cluster.writer.groups)
        expect(members.map((id) => cluster.segment(id).scl)).toEqual(
          members.map(() => points.tail),
        );
    },
  );

  it('continues past a failed node that has no spare, and never creates a segment on a lost disk', () => {
    const { trial: cluster } = clusterWithInserts(30, { hostsPerZone: 2 }, [
      actAt(5, { op: 'crash', target: 'C1' }),
      actAt(1_000, { op: 'lose', target: 'C1' }),
      actAt(1_100, { op: 'restore', target: 'C1' }),
    ]);
    expect(cluster.runTo(999).notesOf('group-founded')[0]).toMatchObject({ segments: 5 });
    const late = cluster.writer.groups
      .at(1)
      ?.members.find((id) => parseSegmentId(id).host === 'C1');
    expect(cluster.runTo(4_000).stateOf(late ?? '')).toBe('absent');
  });

  it('picks another node if one is lost after it responds but before the others do', () => {
    const detection = { ...idleConfig().detection, on: true, segmentUs: 50_000 };
    const cluster = new TestCluster(idleConfig({ groups: 1, pagesPerGroup: 31, detection }), [
      actAt(10, { op: 'isolate', target: 'C3', on: true }),
      actAt(20, { op: 'grow' }),
      actAt(30, { op: 'lose', target: 'B3' }),
    ]).runTo(3_000);
    const requested = cluster.notesOf('growth-placed').map(({ hosts }) => hosts);
    expect(requested[0]).toEqual(expect.arrayContaining(['B3', 'C3']));
    expect(cluster.notesOf('group-founded')).toHaveLength(1);
    const { members = [] } = cluster.writer.groups.at(1) ?? {};
    expect(members.map((id) => parseSegmentId(id).host)).not.toContain('B3');
    expect(members.map((id) => cluster.stateOf(id))).toEqual(members.map(() => 'complete'));
  });

  it('can be requested manually, and a new segment goes down when its node crashes', () => {
    const cluster = new TestCluster(idleConfig({ maxGroups: 6 }), [
      actAt(10, { op: 'grow' }),
    ]).runTo(500);
    expect(cluster.notesOf('growth-asked')).toMatchObject([{ group: 4, by: null }]);
    const [member] = cluster.writer.groups.at(4)?.members ?? [];
    expect(cluster.stateOf(member!)).toBe('complete');
    const host = parseSegmentId(member!).host!;
    const crashed = new TestCluster(idleConfig({ maxGroups: 6 }), [
      actAt(10, { op: 'grow' }),
      actAt(600, { op: 'crash', target: host }),
    ]).runTo(700);
    expect(crashed.stateOf(member!)).toBe('down');
  });

  it('survives crash recovery of the writer', () => {
    const { trial: cluster, replies } = clusterWithInserts(30, { replicas: 0 }, [
      actAt(4_000, { op: 'crash', target: 'W' }),
      actAt(4_100, { op: 'restore', target: 'W' }),
      actAt(9_000, sqlAct(111, [count('bank')])),
    ]);
    cluster.runTo(3_900);
    const groups = cluster.writer.groups.length;
    expect(groups).toBeGreaterThan(1);
    cluster.runTo(10_000);
    expect(cluster.writer.groups.length).toBe(groups);
    expect(replies.at(-1)?.result).toMatchObject({ rows: [[180]] });
  });
});

describe('a growth with a count', () => {
  const config = (overrides: ConfigOverrides = {}) =>
    idleConfig({
      groups: 1,
      pagesPerGroup: 31,
      replicas: 1,
      workload: { on: true, perSecond: 50 },
      ...overrides,
    });
  const grow = (ms: number, count: number) => actAt(ms, { op: 'grow', count });
  const groupsOf = (cluster: TestCluster) => getControlPlane(cluster.kernel).context.repair.groups;

  it('starts a group every 100 ms', () => {
    const cluster = new TestCluster(config(), [grow(10, 3)]);
    const counts = [9, 109, 209, 309, 1_000].map((ms) => groupsOf(cluster.runTo(ms)));
    expect(counts).toEqual([1, 2, 3, 4, 4]);
  });

  it('queues behind another growth, whereas a plain request is ignored', () => {
    const plain = actAt(10, { op: 'grow' });
    const acts = [plain, grow(10, 2), plain, grow(50, 3)];
    expect(groupsOf(new TestCluster(config(), acts).runTo(1_000))).toBe(7);
  });

  it('ends at the limit, and is refused there', () => {
    const cluster = new TestCluster(config({ maxGroups: 3 }), [grow(10, 8), grow(500, 8)]);
    expect(groupsOf(cluster.runTo(499))).toBe(3);
    expect(cluster.notesOf('growth-refused')).toEqual([]);
    expect(cluster.runTo(1_500).notesOf('growth-refused')).toHaveLength(1);
  });

  // At 110.1 ms a group is being created, and at 150 ms none is.
  describe.each([110.1, 150])('that is interrupted at %d ms', (ms) => {
    it.each<[string, Act[], Act[]]>([
      ['a node', [{ op: 'crash', target: 'B1' }], []],
      ['a zone', [{ op: 'crash-zone', az: 'C' }], []],
      ['the writer', [{ op: 'crash', target: 'W' }], [{ op: 'restore', target: 'W' }]],
      ['the control plane', [{ op: 'control', on: false }], [{ op: 'control', on: true }]],
      [
        'two zones',
        [
          { op: 'crash-zone', az: 'B' },
          { op: 'crash-zone', az: 'C' },
        ],
        [{ op: 'restore-zone', az: 'B' }],
      ],
    ])('adds every group after the kill of %s', (_, kills, restarts) => {
      const cluster = new TestCluster(config(), [
        grow(10, 4),
        ...kills.map((act) => actAt(ms, act)),
        ...restarts.map((act) => actAt(700, act)),
      ]);
      const checker = attachChecker(cluster);
      cluster.runTo(3_000);
      expect(cluster.notesOf('group-founded').map(({ group }) => group)).toEqual([1, 2, 3, 4]);
      expect(cluster.writer.groups).toHaveLength(5);
      expect(checker.violations).toEqual([]);
    });
  });
});

describe('a protection group created during a failover', () => {
  const steps = Array.from({ length: 14 }, (_, i) => i / 20);

  it.each(steps)(
    'has the new volume epoch when growth is requested %d ms after the promotion',
    (ms) => {
      const cluster = new TestCluster(idleConfig({ groups: 1, pagesPerGroup: 31, replicas: 1 }), [
        actAt(10, { op: 'promote', target: 'R1' }),
        actAt(10 + ms, { op: 'grow' }),
      ]);
      const isFounded = (): boolean => cluster.notesOf('group-founded').length > 0;
      expect(cluster.runUntil(isFounded, 1)).toBe(true);
      const { volumeEpoch, repair } = getControlPlane(cluster.kernel).context;
      const members = membersOf(currentMembership(repair, 1));
      const behind = members.filter((id) => cluster.segment(id).epochs.volume < volumeEpoch);
      expect(behind).toEqual([]);
    },
  );
});

describe('a writer whose write is rejected', () => {
  it('requests the new geometry from the control plane only if its geometry epoch is stale', () => {
    const { writer } = new TestCluster(idleConfig()).runTo(50);
    const refusal = (geometry: number) => ({
      type: 'REFUSED',
      segment: '0/a',
      group: 0,
      reason: 'stale-geometry-epoch',
      epochs: { volume: 1, membership: 1, geometry },
    });
    const requested = (geometry: number) => {
      const [, effects] = onWriteRefused(writer, { message: refusal(geometry) } as never);
      return effects.flatMap((each) => (each.kind === 'send' ? [each.message.type] : []));
    };
    expect(requested(1)).toEqual([]);
    expect(requested(2)).toEqual(['ASK_MEMBERSHIP', 'ASK_GEOMETRY']);
  });
});
