import { describe, expect, it } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  QUICK_PROMOTION,
  sqlAct,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import type { QueryReply } from '../sim/aurora/messages/messages.ts';
import { getInstance, type World } from '../sim/aurora/view/view-actors.ts';
import { begin, commit, select } from '../sim/database/database-harness.testkit.ts';
import { get } from '../sim/database/sorted-map.ts';
import { millis } from '../sim/engine/time.ts';
import { attachChecker } from './attach-checker.testkit.ts';

const SESSION = 101;
const ONE_GROUP = { groups: 1, pagesPerGroup: 31, hostsPerZone: 3, replicas: 1 } as const;

/** Engines 2 to 6 emit no note for this wait, so only the writer's state shows it. */
function waitsForUndoSpace(world: World): boolean {
  const { context } = getInstance(world, 'W');
  if (context.role !== 'writer') return false;
  const { waiting, sessions } = context.db;
  return waiting.some((id) => get(sessions, id)?.waiting?.wait.reason === 'undo-full');
}

/**
 * Creates a cluster, with invariant checking, in which a session opens a read view at 10 ms.
 * Collects that session's results and the times at which writes wait for undo space.
 */
function longRead(
  endpoint: string,
  more: readonly Intervention[],
  overrides: ConfigOverrides = {},
) {
  const opening = actAt(10, sqlAct(SESSION, [begin, select()], endpoint));
  const cluster = new TestCluster(testConfig({ ...ONE_GROUP, ...overrides }), [opening, ...more]);
  attachChecker(cluster);
  const results: QueryReply['result'][] = [];
  const undoWaitsUs: number[] = [];
  cluster.watch((event) => {
    const { message } = event.envelope;
    if (waitsForUndoSpace(cluster.kernel)) undoWaitsUs.push(event.timeUs);
    if (message.type === 'REPLY' && message.session === SESSION && message.result?.kind === 'rows')
      results.push(message.result);
  });
  return { cluster, results, undoWaitsUs };
}

const commitsAfter = (cluster: TestCluster, ms: number): number =>
  cluster.notesOf('commit-returned').filter(({ atUs }) => atUs > millis(ms)).length;

describe.each(['W', 'R1'])('a long read on %s', (endpoint) => {
  it('keeps its snapshot while commits continue, and purge catches up once the cluster is idle', () => {
    const idle = actAt(900, { op: 'workload', workload: { ...testConfig().workload, on: false } });
    const end = actAt(1_000, sqlAct(SESSION, [select(), commit], endpoint));
    const { cluster, results, undoWaitsUs } = longRead(endpoint, [idle, end]);
    cluster.runTo(900);
    expect(commitsAfter(cluster, 800)).toBeGreaterThan(25);
    expect(cluster.writer.db.undoOverflow).toBeGreaterThan(150);
    expect(undoWaitsUs).toEqual([]);
    cluster.runTo(1_300);
    expect(results).toHaveLength(2);
    expect(results[1]).toEqual(results[0]);
    expect(cluster.writer.db.undoOverflow).toBe(0);
  });

  it('stops commits in engine 6', () => {
    const { cluster, undoWaitsUs } = longRead(endpoint, [], { engine: 6 });
    expect(commitsAfter(cluster.runTo(900), 500)).toBe(0);
    expect(undoWaitsUs[0]).toBeGreaterThan(millis(200));
  });
});

describe('undo that has overflowed its initial pages', () => {
  it('is recovered and purged by a new writer', () => {
    const { cluster } = longRead('R1', [actAt(800, { op: 'promote', target: 'R1' })], {
      detection: QUICK_PROMOTION,
    });
    expect(cluster.runTo(800).writer.db.undoOverflow).toBeGreaterThan(100);
    expect(cluster.runUntil(() => cluster.notesOf('volume-opened').length > 0, 5)).toBe(true);
    expect(cluster.runUntil(() => cluster.writer.db.undoOverflow === 0, 1)).toBe(true);
  });

  it('is repaired from a peer when it is corrupt, and restored from the backup', () => {
    const corrupt = [1, 2, 3].map((page) => actAt(700, { op: 'corrupt', target: '0/a', page }));
    const restore = actAt(900, { op: 'restore-volume', toUs: millis(750) });
    const read = actAt(1_100, sqlAct(SESSION + 1, [select()], 'restored'));
    const maintenance = {
      backupEveryUs: millis(50),
      scrubEveryUs: millis(50),
      segmentBytes: 1_000_000,
    };
    const { cluster } = longRead('R1', [...corrupt, restore, read], maintenance);
    cluster.runTo(1_200);
    expect(cluster.notesOf('block-repaired')).toHaveLength(3);
    expect(
      cluster.notesOf('replied').filter(({ instance }) => instance === 'restored'),
    ).toHaveLength(1);
  });

  it('does not cause unbounded page versions in storage', () => {
    const load = { connections: 8, workload: { perSecond: 1_000, readPermille: 0 } };
    const { cluster, results } = longRead(
      'R1',
      [actAt(2_500, sqlAct(SESSION, [select()], 'R1'))],
      load,
    );
    cluster.runTo(2_600);
    const { pages } = cluster.segment('0/a');
    const coalesced = cluster.notesOf('coalesced').filter(({ segment }) => segment === '0/a');
    const busiest = Math.max(
      ...pages.map((_, no) => coalesced.filter((c) => c.page === no).length),
    );
    expect(busiest).toBeGreaterThan(256);
    expect(Math.max(...pages.map(({ versions }) => versions.length))).toBeLessThanOrEqual(256);
    expect(results).toEqual([results[0], results[0]]);
  });
});
