import { describe, expect, it } from 'vitest';
import { findLostCommits } from '../../analysis/history/commits/lost-commit.ts';
import { groupQuorumStatus } from '../../analysis/history/group-status.ts';
import {
  advanceWriteLifecycle,
  type WriteLifecycle,
} from '../../analysis/history/write-lifecycle.ts';
import { createLandingRun } from '../../scenario/landing-run.ts';
import { createWorld } from '../../scenario/open.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import { landingCaption } from './landing-caption.ts';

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

/** Starts the landing page's default run with the given acts and quorum settings. */
function startRun(acts: readonly TimedAct[], settings: QuorumSettings = {}) {
  const { scenario, seed } = createLandingRun();
  const interventions = acts.map(([atMs, op, target], k) => ({
    at: { timeUs: atMs * 1_000 + k, n: 0 },
    act: actOf(op, target),
  }));
  const config = { ...scenario.config, ...settings };
  const world = createWorld({ scenario: { ...scenario, config }, seed, interventions });
  const events: AuroraEvent[] = [];
  let write: WriteLifecycle | null = null;
  return {
    /** Runs until `atMs` and returns the number of commits acknowledged during the call. */
    runTo(atMs: number): number {
      let commitCount = 0;
      while (world.position.timeUs < atMs * 1_000) {
        const event = world.step();
        if (event === null) break;
        events.push(event);
        write = advanceWriteLifecycle(write, event);
        commitCount += event.notes.filter(({ type }) => type === 'commit-returned').length;
      }
      return commitCount;
    },
    says(part: 'headline' | 'detail' | 'prompt' = 'headline'): string {
      const view = buildClusterView(world);
      const [group] = view.groups;
      if (!group) throw new Error('the volume has no protection group');
      const quorumStatus = groupQuorumStatus(view, group, write);
      const applied = interventions.filter(({ at }) => at.timeUs <= world.position.timeUs);
      const lostCommitCount = events.flatMap(({ notes }, k) =>
        notes.flatMap((note) =>
          note.type === 'range-recorded'
            ? findLostCommits(note, events.slice(0, k).toReversed())
            : [],
        ),
      ).length;
      const context = { view, group, quorumStatus, interventions: applied, lostCommitCount };
      return landingCaption(context)[part] ?? '';
    },
  };
}

const WRITES_CONTINUE = /writes continue|just enough|Aurora sends/;
const WRITES_STOP = /writes stop|only reads still work|nodes are down/;

describe('the landing caption', () => {
  it.each(COMBINATIONS.map((downHosts) => [downHosts]))(
    'predicts whether writes continue with %j down',
    (downHosts) => {
      const run = startRun(downHosts.map((host) => [3, 'crash', host]));
      run.runTo(7);
      const caption = run.says();
      expect(caption).toMatch(downHosts.length <= 2 ? WRITES_CONTINUE : WRITES_STOP);
      expect(run.runTo(25) > 0).toBe(WRITES_CONTINUE.test(caption));
    },
  );

  it.each([1, 2, 3, 6])('describes %d partitioned nodes as partitioned, not down', (count) => {
    const run = startRun(HOSTS.slice(0, count).map((host) => [3, 'isolate', host]));
    run.runTo(7);
    expect(run.says()).toMatch(/^(A1 is|Availability Zone A is|\w+ nodes are) partitioned: /);
    expect(run.runTo(25) > 0).toBe(WRITES_CONTINUE.test(run.says()));
  });

  it.each<[name: string, settings: QuorumSettings, downHosts: readonly string[], expected: RegExp]>(
    [
      ['6 of 6', { quorumModel: '6/6' }, ['B1'], WRITES_STOP],
      ['3 of 6', { mutations: ['three-writes'] }, ['A1', 'A2', 'B1'], WRITES_CONTINUE],
      ['3 of 6', { mutations: ['three-writes'] }, ['A1', 'A2', 'B1', 'B2'], WRITES_STOP],
      ['2 of 3', { quorumModel: '2/3' }, ['A1'], WRITES_CONTINUE],
      ['2 of 3', { quorumModel: '2/3' }, ['A1', 'B1'], WRITES_STOP],
    ],
  )(
    'predicts whether writes continue with a quorum of %s',
    (_name, settings, downHosts, expected) => {
      const run = startRun(
        downHosts.map((host) => [3, 'crash', host]),
        settings,
      );
      run.runTo(9);
      const caption = run.says();
      expect(caption).toMatch(expected);
      expect(run.runTo(30) > 0).toBe(WRITES_CONTINUE.test(caption));
    },
  );

  it('describes a zone outage, the restart, and the full recovery', () => {
    const run = startRun([
      [3, 'crash-zone', 'C'],
      [7, 'restore-zone', 'C'],
    ]);
    run.runTo(6);
    expect(run.says()).toBe('Availability Zone C is down: writes continue.');
    run.runTo(30);
    expect(run.says()).toBe('C1 and C2 are restarting.');
    run.runTo(1_000);
    expect(run.says()).toBe('All six nodes are up again.');
  });

  it('describes a zone partition and the reconnection', () => {
    const run = startRun([
      [3, 'isolate-zone', 'C'],
      [7, 'connect-zone', 'C'],
    ]);
    run.runTo(6);
    expect(run.says()).toBe('Availability Zone C is partitioned: writes continue.');
    run.runTo(1_000);
    expect(run.says()).toBe('All six nodes are up again.');
  });

  it('explains that the writer was in the zone that failed, before and after the failover', () => {
    const run = startRun([[3, 'crash-zone', 'A']]);
    run.runTo(10);
    expect(run.says()).toBe('Availability Zone A is down, and the writer was in it.');
    expect(run.says('detail')).toContain('promote R1 in AZ B');
    run.runTo(9_000);
    expect(run.says('detail')).toContain('R1 in AZ B is now the writer.');
  });

  it('names the replica in a zone that failed', () => {
    const run = startRun([[3, 'crash-zone', 'B']]);
    run.runTo(10);
    expect(run.says('detail')).toContain('Read replica R1 was also in AZ B.');
  });

  it.each([
    [1, 'no replica is ready'],
    [2, 'another replica is ready'],
  ])('says what killing one of %d replicas means, even with a node down', (replicas, failover) => {
    const run = startRun(
      [
        [3, 'crash', 'C1'],
        [4, 'crash', 'R1'],
      ],
      { replicas },
    );
    run.runTo(10);
    expect(run.says()).toBe('Read replica R1 is down: writes continue.');
    expect(run.says('detail')).toContain(failover);
    expect(run.runTo(25)).toBeGreaterThan(0);
  });

  it('describes a partitioned writer as still running', () => {
    const run = startRun([[3, 'isolate', 'W']]);
    run.runTo(10);
    expect(run.says()).toBe('The writer is running, but partitioned.');
  });

  it('describes each phase of a failover, in which no commit is lost', () => {
    const run = startRun([[3, 'crash', 'W']]);
    run.runTo(10);
    expect(run.says()).toBe('The writer is down. Storage still has the data.');
    // Sample every millisecond, because crash recovery takes only two.
    const caption = [...Array(200).keys()].map((k) => {
      run.runTo(7_000 + k);
      return run.says();
    });
    expect(caption).toContain('Failover: R1 is being promoted.');
    expect(run.runTo(9_000)).toBeGreaterThan(0);
    expect(run.says()).toBe('R1 is now the writer. No commit was lost.');
  });

  it.each<[QuorumSettings, string]>([
    [{}, 'Aurora sends each redo record to six storage nodes.'],
    [{ quorumModel: '2/3' }, 'What if the write quorum were 2 of 3?'],
    [{ quorumModel: '6/6' }, 'What if the write quorum were 6 of 6?'],
  ])('describes the quorum settings before the first write: %j', (settings, expected) => {
    const run = startRun([], settings);
    run.runTo(0.1);
    expect(run.says()).toBe(expected);
  });

  it('describes a restarting writer, then returns to the initial caption', () => {
    const run = startRun([
      [3, 'crash', 'W'],
      [5, 'restore', 'W'],
    ]);
    run.runTo(6);
    expect(run.says()).toBe('The writer is restarting.');
    run.runTo(3_000);
    expect(run.says()).toBe('Aurora sends each redo record to six storage nodes.');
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
    run.runTo(9_000);
    expect(run.says()).toBe('R1 recovered, but a committed write is lost.');
  });

  it('promises no gossip and no data while only stale nodes are up', () => {
    const run = startSwappedRun(1_050);
    run.runTo(11);
    expect(run.says('prompt')).toMatch(/^Kill A1, A2,? and B1\. Restart B2, C1,? and C2\. Then/);
    for (let atMs = 14; atMs < 1_000; atMs++) {
      run.runTo(atMs);
      expect(run.says()).not.toMatch(/gossip|continue/);
    }
    expect(run.says()).toBe('No reachable node has the latest writes.');
    run.runTo(1_100);
    expect(run.says()).toBe('The writer is down. No reachable node has the latest writes.');
  });
});
