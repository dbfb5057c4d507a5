import { describe, expect, it } from 'vitest';
import { LostCommitCounter } from '../../analysis/writes/lost-commit-counter.ts';
import { createWorld } from '../../scenario/open.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { sandboxCaption } from './sandbox-caption.ts';

const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const COMBINATIONS = Array.from({ length: 64 }, (_, bits) =>
  HOSTS.filter((_host, k) => bits & (1 << k)),
);

type QuorumSettings = Partial<ClusterConfig>;
type TimedAct = readonly [
  atMs: number,
  op: 'crash' | 'restore' | 'isolate' | `${'crash' | 'restore' | 'isolate' | 'connect'}-zone`,
  target: string,
];

function actOf(op: TimedAct[1], target: string): Act {
  if (op === 'isolate') return { op, target, on: true };
  const az = target as Az;
  if (op === 'isolate-zone' || op === 'connect-zone')
    return { op: 'isolate-zone', az, on: op === 'isolate-zone' };
  return op === 'crash' || op === 'restore' ? { op, target } : { op, az };
}

/** Starts the sandbox's default run with the given acts and quorum settings. */
function startRun(acts: readonly TimedAct[], settings: QuorumSettings = {}) {
  const { scenario, seed } = createSixCopiesRun();
  const interventions = acts.map(([atMs, op, target], k) => ({
    at: { timeUs: atMs * 1_000 + k, n: 0 },
    act: actOf(op, target),
  }));
  const config = { ...scenario.config, ...settings };
  const world = createWorld({ scenario: { ...scenario, config }, seed, interventions });
  const lostCommits = new LostCommitCounter();
  return {
    /** Runs until `atMs` and returns the number of commits acknowledged during the call. */
    runTo(atMs: number): number {
      let commitCount = 0;
      while (world.position.timeUs < atMs * 1_000) {
        const event = world.step();
        if (event === null) break;
        lostCommits.read(event);
        commitCount += event.notes.filter(({ type }) => type === 'commit-returned').length;
      }
      return commitCount;
    },
    caption() {
      const view = buildClusterView(world);
      const [group] = view.groups;
      if (!group) throw new Error('the volume has no protection group');
      const applied = interventions.filter(({ at }) => at.timeUs <= world.position.timeUs);
      const diagnosis = diagnose(view, world.network, lostCommits.count(world));
      const context = { view, group, interventions: applied, diagnosis };
      return sandboxCaption(context);
    },
  };
}

describe('the sandbox caption', () => {
  it.each(COMBINATIONS.map((downHosts) => [downHosts]))(
    'predicts whether writes continue with %j down',
    (downHosts) => {
      const run = startRun(downHosts.map((host) => [3, 'crash', host]));
      run.runTo(7);
      const { id, claim } = run.caption();
      const continues = id === 'cluster.healthy' || claim.canWrite;
      expect(continues).toBe(downHosts.length <= 2);
      expect(run.runTo(25) > 0).toBe(continues);
    },
  );

  it.each([1, 2, 3, 6])('describes %d partitioned nodes as partitioned, not down', (count) => {
    const run = startRun(HOSTS.slice(0, count).map((host) => [3, 'isolate', host]));
    run.runTo(7);
    expect(run.caption().claim.partitioned).toEqual(HOSTS.slice(0, count));
    expect(run.runTo(25) > 0).toBe(run.caption().claim.canWrite);
  });

  it.each<
    [name: string, settings: QuorumSettings, downHosts: readonly string[], expected: boolean]
  >([
    ['6 of 6', { quorumModel: '6/6' }, ['B1'], false],
    ['3 of 6', { mutations: ['three-writes'] }, ['A1', 'A2', 'B1'], true],
    ['3 of 6', { mutations: ['three-writes'] }, ['A1', 'A2', 'B1', 'B2'], false],
    ['2 of 3', { quorumModel: '2/3' }, ['A1'], true],
    ['2 of 3', { quorumModel: '2/3' }, ['A1', 'B1'], false],
  ])(
    'predicts whether writes continue with a quorum of %s',
    (_name, settings, downHosts, expected) => {
      const run = startRun(
        downHosts.map((host) => [3, 'crash', host]),
        settings,
      );
      run.runTo(9);
      expect(run.caption().claim.canWrite).toBe(expected);
      expect(run.runTo(30) > 0).toBe(expected);
    },
  );

  it('describes a zone outage, the restart, and the full recovery', () => {
    const run = startRun([
      [3, 'crash-zone', 'C'],
      [7, 'restore-zone', 'C'],
    ]);
    run.runTo(6);
    expect(run.caption()).toMatchObject({ id: 'cluster.zone-down', claim: { zoneDown: 'C' } });
    run.runTo(30);
    expect(run.caption()).toMatchObject({
      id: 'cluster.restarting',
      claim: { restartingNodes: ['C1', 'C2'] },
    });
    run.runTo(1_000);
    expect(run.caption().id).toBe('cluster.all-back');
  });

  it('describes a zone partition and the reconnection', () => {
    const run = startRun([
      [3, 'isolate-zone', 'C'],
      [7, 'connect-zone', 'C'],
    ]);
    run.runTo(6);
    expect(run.caption()).toMatchObject({
      id: 'cluster.partitioned',
      claim: { partitioned: ['C1', 'C2'], canWrite: true },
    });
    run.runTo(1_000);
    expect(run.caption().id).toBe('cluster.all-back');
  });

  it('explains that the writer was in the zone that failed, before and after the failover', () => {
    const run = startRun([[3, 'crash-zone', 'A']]);
    run.runTo(10);
    expect(run.caption()).toMatchObject({
      id: 'cluster.writer-away',
      claim: { zoneDown: 'A', notDown: ['R1'] },
    });
    run.runTo(20_000);
    expect(run.caption().claim).toMatchObject({ zoneDown: 'A', writer: 'R1' });
  });

  it('names the replica in a zone that failed', () => {
    const run = startRun([[3, 'crash-zone', 'B']]);
    run.runTo(10);
    expect(run.caption().claim).toMatchObject({ zoneDown: 'B', down: ['R1'] });
  });

  it.each([
    [1, 1],
    [2, { min: 2 }],
  ])(
    'says what killing one of %d replicas means, even with a node down',
    (replicas, liveInstances) => {
      const run = startRun(
        [
          [3, 'crash', 'C1'],
          [4, 'crash', 'R1'],
        ],
        { replicas },
      );
      run.runTo(10);
      expect(run.caption()).toMatchObject({
        id: 'cluster.replica-away',
        claim: { down: ['R1'], liveInstances },
      });
      expect(run.runTo(25)).toBeGreaterThan(0);
    },
  );

  it('describes a partitioned writer as still running', () => {
    const run = startRun([[3, 'isolate', 'W']]);
    run.runTo(10);
    expect(run.caption()).toMatchObject({
      id: 'cluster.writer-away',
      claim: { partitioned: ['W'] },
    });
  });

  it('describes each phase of a failover, in which no commit is lost', () => {
    const run = startRun([[3, 'crash', 'W']]);
    run.runTo(10);
    expect(run.caption()).toMatchObject({
      id: 'cluster.writer-away',
      claim: { down: ['W'], hasCurrentSegment: true },
    });
    run.runTo(12_000);
    expect(run.caption().id).toBe('failover.target-restart');
    // Sample every millisecond, because crash recovery takes only two.
    const caption = [...Array(200).keys()].map((k) => {
      run.runTo(18_000 + k);
      return run.caption().id;
    });
    expect(caption).toContain('cluster.promoting');
    expect(run.runTo(20_000)).toBeGreaterThan(0);
    expect(run.caption()).toMatchObject({ id: 'cluster.promoted', claim: { writer: 'R1' } });
  });

  it.each<[QuorumSettings, string, number]>([
    [{}, 'cluster.healthy', 4],
    [{ quorumModel: '2/3' }, 'cluster.other-quorum', 2],
    [{ quorumModel: '6/6' }, 'cluster.other-quorum', 6],
  ])('describes the quorum settings before the first write: %j', (settings, id, writeQuorum) => {
    const run = startRun([], settings);
    run.runTo(0.1);
    expect(run.caption()).toMatchObject({ id, claim: { writeQuorum } });
  });

  it('describes a restarting writer, then returns to the initial caption', () => {
    const run = startRun([
      [3, 'crash', 'W'],
      [5, 'restore', 'W'],
    ]);
    run.runTo(6);
    expect(run.caption().id).toBe('cluster.writer-restarting');
    run.runTo(3_000);
    expect(run.caption().id).toBe('cluster.healthy');
  });

  /** Commits on three nodes, swaps them for the other three, and then kills the writer. */
  function startSwappedRun(crashMs: number) {
    const [first, others] = [HOSTS.slice(3), HOSTS.slice(0, 3)];
    return startRun(
      [
        ...first.map((host): TimedAct => [3, 'crash', host]),
        ...others.map((host): TimedAct => [12, 'crash', host]),
        ...first.map((host): TimedAct => [13, 'restore', host]),
        [crashMs, 'crash', 'W'],
      ],
      { mutations: ['three-writes'] },
    );
  }

  it('reports a lost commit with a write quorum of 3 of 6', () => {
    const run = startSwappedRun(100);
    expect(run.runTo(11)).toBeGreaterThan(0);
    run.runTo(20_000);
    expect(run.caption().id).toBe('cluster.commit-lost');
  });

  it('promises no gossip and no data while only stale nodes are up', () => {
    const run = startSwappedRun(1_050);
    run.runTo(11);
    expect(run.caption().prompt?.match(/[ABC]\d/g)).toEqual(HOSTS);
    for (let atMs = 14; atMs < 1_000; atMs++) {
      run.runTo(atMs);
      expect(['cluster.restarting', 'cluster.only-stale-nodes']).toContain(run.caption().id);
    }
    expect(run.caption().id).toBe('cluster.only-stale-nodes');
    run.runTo(1_100);
    expect(run.caption()).toMatchObject({
      id: 'cluster.writer-away',
      claim: { down: ['W'], hasCurrentSegment: false },
    });
  });
});
