import { describe, expect, it } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  sqlAct,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import type { QueryReply } from '../sim/aurora/messages/messages.ts';
import { waitsForUndoSpace } from '../sim/aurora/view/undo-wait.ts';
import { begin, commit, select } from '../sim/database/database-harness.testkit.ts';
import { millis } from '../sim/engine/time.ts';
import { attachChecker } from './attach-checker.testkit.ts';

const SESSION = 101;
const ONE_GROUP = { groups: 1, pagesPerGroup: 31, hostsPerZone: 3, replicas: 1 } as const;

/** A checked run with a read view that is open from 10 ms on, and the rows that its session receives. */
function longRead(endpoint: string, more: readonly Intervention[], changes: ConfigOverrides = {}) {
  const opening = actAt(10, sqlAct(SESSION, [begin, select()], endpoint));
  const trial = new TestCluster(testConfig({ ...ONE_GROUP, ...changes }), [opening, ...more]);
  attachChecker(trial);
  const results: QueryReply['result'][] = [];
  const undoWaitsUs: number[] = [];
  trial.watch((event) => {
    const { message } = event.envelope;
    if (waitsForUndoSpace(event, trial.kernel)) undoWaitsUs.push(event.timeUs);
    if (message.type === 'REPLY' && message.session === SESSION && message.result?.kind === 'rows')
      results.push(message.result);
  });
  return { trial, results, undoWaitsUs };
}

const commitsAfter = (trial: TestCluster, ms: number): number =>
  trial.notesOf('commit-returned').filter(({ atUs }) => atUs > millis(ms)).length;

describe.each(['W', 'R1'])('a long read on %s', (endpoint) => {
  it('keeps its snapshot while commits go on, and purge catches up in an idle cluster', () => {
    const idle = actAt(900, { op: 'workload', workload: { ...testConfig().workload, on: false } });
    const end = actAt(1_000, sqlAct(SESSION, [select(), commit], endpoint));
    const { trial, results, undoWaitsUs } = longRead(endpoint, [idle, end]);
    trial.runTo(900);
    expect(commitsAfter(trial, 800)).toBeGreaterThan(25);
    expect(trial.writer.db.undoOverflow).toBeGreaterThan(150);
    expect(undoWaitsUs).toEqual([]);
    trial.runTo(1_300);
    expect(results).toHaveLength(2);
    expect(results[1]).toEqual(results[0]);
    expect(trial.writer.db.undoOverflow).toBe(0);
  });

  it('stops commits in engine 6', () => {
    const { trial, undoWaitsUs } = longRead(endpoint, [], { engine: 6 });
    expect(commitsAfter(trial.runTo(900), 500)).toBe(0);
    expect(undoWaitsUs[0]).toBeGreaterThan(millis(200));
  });
});

describe('undo that has grown', () => {
  it('is recovered and purged by a new writer', () => {
    const { trial } = longRead('R1', [actAt(800, { op: 'promote', target: 'R1' })]);
    expect(trial.runTo(800).writer.db.undoOverflow).toBeGreaterThan(100);
    expect(trial.runUntil(() => trial.notesOf('volume-opened').length > 0, 5)).toBe(true);
    expect(trial.runUntil(() => trial.writer.db.undoOverflow === 0, 1)).toBe(true);
  });

  it('is repaired from a peer when it is corrupt, and restored from the backup', () => {
    const corrupt = [1, 2, 3].map((page) => actAt(700, { op: 'corrupt', target: '0/a', page }));
    const restore = actAt(900, { op: 'restore-volume', toUs: millis(750) });
    const read = actAt(1_100, sqlAct(SESSION + 1, [select()], 'restored'));
    const upkeep = { backupEveryUs: millis(50), scrubEveryUs: millis(50), segmentBytes: 1_000_000 };
    const { trial } = longRead('R1', [...corrupt, restore, read], upkeep);
    trial.runTo(1_200);
    expect(trial.notesOf('block-repaired')).toHaveLength(3);
    expect(trial.notesOf('replied').filter(({ instance }) => instance === 'restored')).toHaveLength(
      1,
    );
  });

  it('does not make page versions pile up in storage', () => {
    const load = { connections: 8, workload: { perSecond: 1_000, readPermille: 0 } };
    const { trial, results } = longRead(
      'R1',
      [actAt(2_500, sqlAct(SESSION, [select()], 'R1'))],
      load,
    );
    trial.runTo(2_600);
    const { pages } = trial.segment('0/a');
    const coalesced = trial.notesOf('coalesced').filter(({ segment }) => segment === '0/a');
    const busiest = Math.max(
      ...pages.map((_, no) => coalesced.filter((c) => c.page === no).length),
    );
    expect(busiest).toBeGreaterThan(256);
    expect(Math.max(...pages.map(({ versions }) => versions.length))).toBeLessThanOrEqual(256);
    expect(results).toEqual([results[0], results[0]]);
  });
});
