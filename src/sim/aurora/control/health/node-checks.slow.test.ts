import { describe, expect, it } from 'vitest';
import { TERABYTE_PRESET } from '../../../../scenario/terabyte-run.ts';
import { millis, seconds } from '../../../engine/time.ts';
import { actAt, TestCluster } from '../../integration/test-cluster.testkit.ts';
import type { Intervention } from '../../intervention.ts';
import type { ClusterConfig } from '../../settings/config.ts';
import { buildClusterView } from '../../view/cluster-view.ts';
import { type HostId, hostOfSegment, type SegmentId } from '../../volume/topology.ts';

const { config } = TERABYTE_PRESET;
/** A node that dies before 200 ms is suspected at 1.3 s, and its copies take 0.8 s. */
const IDLE: ClusterConfig = {
  ...config,
  detection: { ...config.detection, segmentUs: seconds(1) },
  repairRoundUs: millis(100),
  segmentBytes: 1_000_000_000,
  workload: { ...config.workload, on: false },
};
const LOADED: ClusterConfig = { ...IDLE, workload: { ...config.workload, perSecond: 40 } };

const crashAt = (ms: number, target: HostId): Intervention => actAt(ms, { op: 'crash', target });
const hostOf = (segment: SegmentId): HostId => hostOfSegment(config, segment);
const groupsOf = ({ kernel }: TestCluster) => buildClusterView(kernel).groups;
const healthyCounts = (cluster: TestCluster) =>
  new Set(groupsOf(cluster).map(({ healthy }) => healthy));
const copiesOf = (cluster: TestCluster) =>
  groupsOf(cluster).flatMap(({ places }) =>
    places.flatMap(({ segment, replacement: copy }) =>
      copy?.source
        ? { of: hostOf(segment), from: hostOf(copy.source), to: copy.host, percent: copy.percent }
        : [],
    ),
  );

describe('a dead node', () => {
  it.each([
    ['without load', IDLE],
    ['under load', LOADED],
  ])('has all of its segments copied at once, between different nodes, %s', (_, settings) => {
    const cluster = new TestCluster(settings, [crashAt(50, 'B6')]).runTo(1_700);
    const suspected = cluster.notesOf('suspected');
    expect(suspected).toHaveLength(13);
    expect(new Set(suspected.map(({ atUs }) => atUs)).size).toBe(1);
    expect(suspected[0]?.atUs).toBeGreaterThan(millis(1_050));
    const copies = copiesOf(cluster);
    expect(new Set(copies.flatMap(({ of, from, to }) => [of, from, to])).size).toBe(1 + 2 * 13);
    expect(copies.every(({ percent }) => percent > 30 && percent < 70)).toBe(true);
    expect(healthyCounts(cluster.runTo(2_300))).toEqual(new Set([6]));
  });

  it('keeps its segments if it returns during the copies, and is not suspected again', () => {
    const acts = [crashAt(50, 'B6'), actAt(1_410, { op: 'restore', target: 'B6' })];
    const cluster = new TestCluster(IDLE, acts).runTo(3_500);
    const steps = cluster.notesOf('membership').map(({ step }) => step);
    expect(steps).toEqual([...Array(13).fill('added'), ...Array(13).fill('back')]);
    const { hosts } = buildClusterView(cluster.kernel);
    expect(hosts.flatMap(({ segments }) => segments)).toHaveLength(600);
  });

  it('is never suspected if it returns before the last check', () => {
    const acts = [crashAt(50, 'B6'), actAt(1_120, { op: 'restore', target: 'B6' })];
    expect(new TestCluster(IDLE, acts).runTo(3_000).notesOf('suspected')).toEqual([]);
  });

  it('gets no replacement and no new group, although it is empty after its repair', () => {
    const acts = [crashAt(50, 'B6'), crashAt(2_450, 'B7'), actAt(3_000, { op: 'grow' })];
    const cluster = new TestCluster(LOADED, acts).runTo(4_000);
    const placed = cluster.notesOf('growth-placed');
    expect(placed.map(({ hosts }) => new Set(hosts).size)).toEqual([6]);
    const targets = cluster.notesOf('host-chosen').map(({ segment }) => hostOf(segment));
    expect(targets.length).toBeGreaterThan(24);
    expect([...targets, ...placed[0]!.hosts]).not.toContain('B6');
    expect([...targets.slice(13), ...placed[0]!.hosts]).not.toContain('B7');
    expect(groupsOf(cluster)[100]?.healthy).toBe(6);
    expect(cluster.notesOf('commit-returned').at(-1)?.atUs).toBeGreaterThan(millis(3_900));
  });

  it.each([
    ['4/6', 5, 6],
    ['full-tail', 3, 6],
    ['3/4', 5, 4],
    ['2/3', 3, 3],
  ] as const)(
    'is replaced under %s, with %i nodes per zone',
    (quorumModel, hostsPerZone, copies) => {
      const volume = { groups: 24, quorumModel, hostsPerZone };
      const cluster = new TestCluster({ ...IDLE, ...volume }, [crashAt(50, 'B2')]);
      expect(healthyCounts(cluster.runTo(1_000))).toEqual(new Set([copies - 1, copies]));
      expect(healthyCounts(cluster.runTo(2_500))).toEqual(new Set([copies]));
    },
  );

  it('waits for its own return in a zone without a spare', () => {
    const acts = [crashAt(50, 'B2'), actAt(2_000, { op: 'restore', target: 'B2' })];
    const cluster = new TestCluster({ ...IDLE, groups: 24, hostsPerZone: 2 }, acts).runTo(3_000);
    expect(cluster.notesOf('no-host')).toHaveLength(24);
    expect(cluster.notesOf('membership')).toEqual([]);
    expect(healthyCounts(cluster)).toEqual(new Set([6]));
  });
});

describe('a lost zone', () => {
  it('and one more node leave a dozen groups at three copies, which are repaired together', () => {
    const acts = [actAt(50, { op: 'crash-zone', az: 'C' }), crashAt(60, 'B6')];
    // Without a write quorum, the writer learns of the new members only after five repair rounds.
    const cluster = new TestCluster(LOADED, acts).runTo(1_950);
    expect(groupsOf(cluster).filter(({ writesOk }) => !writesOk)).toHaveLength(13);
    const copies = copiesOf(cluster);
    expect(new Set(copies.map(({ from }) => from)).size).toBe(13);
    expect(new Set(copies.map(({ to }) => to)).size).toBe(13);
    expect(copies.filter(({ from, to }) => `${from}${to}`.includes('C'))).toEqual([]);
    expect(healthyCounts(cluster.runTo(3_000))).toEqual(new Set([4]));
    expect(cluster.notesOf('commit-returned').at(-1)?.atUs).toBeGreaterThan(millis(2_500));
  });

  it('starts no repair, neither while it is down nor when it returns', () => {
    const acts = [
      actAt(50, { op: 'crash-zone', az: 'C' }),
      actAt(2_590, { op: 'restore-zone', az: 'C' }),
    ];
    const cluster = new TestCluster(LOADED, acts).runTo(4_000);
    expect(cluster.notesOf('suspected')).toEqual([]);
    expect(healthyCounts(cluster)).toEqual(new Set([6]));
  });
});
