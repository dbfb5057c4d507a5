import { quantile } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createMysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { findPreset } from '../../scenario/presets.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { millis } from '../../sim/engine/time.ts';
import { momentAt, runOf } from './both-systems.testkit.ts';
import { type CommitHistories, commitPairAt, commitPairsUpTo } from './commit-pairs.ts';
import { auroraCommitPath } from './commit-path.ts';
import { commitStatsAt, latencyChangesAt } from './commit-stats.ts';
import type { ComparedTransaction } from './comparison-moment.ts';
import type { MysqlCommitHistory } from './mysql-commits.ts';

describe('the same transaction on both systems', () => {
  it('takes 2 hops on Aurora and 12 on mirrored MySQL', () => {
    const { moment } = momentAt(300);
    const { aurora, mysql } = moment.transaction as Required<ComparedTransaction> & {
      mysql: ComparedTransaction['aurora'];
    };
    expect(aurora.hops).toBe(2);
    expect(mysql.hops).toBe(12);
    expect(mysql.waitedUs).toBeGreaterThan(5 * aurora.waitedUs);
    expect(new Set(aurora.quorumSlots).size).toBe(4);
  });

  it('has only the segment that sends the fourth ack on its critical path', () => {
    const { aurora } = momentAt(300).moment.transaction!;
    expect(aurora.steps.map(({ kind }) => kind).join()).toBe(
      'counted,counted,counted,quorum,late,late',
    );
    expect(aurora.steps[3]!.toUs).toBe(aurora.waitedUs);
  });

  it('shows no ack before it arrives', () => {
    const { both, view } = momentAt(300);
    const commit = both.aurora.all.find(({ acks, quorumUs }) => acks[5]!.atUs > quorumUs!)!;
    const tripsAt = (nowUs: number) =>
      auroraCommitPath(commit, view, nowUs).steps.filter(({ kind }) => kind !== 'wait');
    expect(tripsAt(commit.returned.timeUs).length).toBeLessThan(6);
    expect(tripsAt(millis(300))).toHaveLength(6);
  });

  it('is the selected transaction, even before MySQL has committed it', () => {
    const { both, nowUs } = momentAt(300);
    const latest = both.aurora.all.at(-1)!;
    expect(commitPairAt(both, nowUs, latest.txn)).toEqual({ aurora: latest, mysql: null });
    const pairs = commitPairsUpTo(both, nowUs);
    const early = pairs[3]!;
    expect(commitPairAt(both, nowUs, early.aurora.txn)).toEqual(early);
    expect(commitPairAt(both, millis(1), null)).toBeNull();
    expect(commitPairsUpTo(both, millis(100)).length).toBeLessThan(pairs.length);
  });
});

/** Returns the history without its oldest 20 commits. */
const withoutOldestCommits = (mysql: MysqlCommitHistory): CommitHistories['mysql'] => ({
  all: mysql.all.slice(20),
  isComplete: false,
  startUs: 0,
  recoveries: mysql.recoveries,
  findByKey: (key) => mysql.findByKey(key),
  bytesSentBy: (timeUs) => mysql.bytesSentBy(timeUs),
});

describe('commit statistics', () => {
  it('count as many bytes as MySQL’s four disks report storing', () => {
    const workload = { ...findPreset('first-write')!.config.workload, on: false };
    const acts = [[50, { op: 'workload', workload }]] as const;
    const { both, nowUs } = momentAt(900, acts);
    let stored = 0;
    for (const { notes } of createMysqlTimeline(runOf(acts)).kernel.runUntil(nowUs))
      for (const note of notes) if (note.type === 'block-stored') stored += note.bytes;
    const { bytes, commits } = commitStatsAt(both, nowUs).mysql;
    expect(bytes).toBe(stored / commits);
  });

  it('report I/Os, bytes and latency per commit', () => {
    const { both, nowUs } = momentAt(500);
    const { aurora, mysql } = commitStatsAt(both, nowUs);
    expect(aurora.ios).toBeCloseTo(6, 0);
    // The last boxcars are still in flight to two of the six segments.
    expect(aurora.storedIos).toBeCloseTo(6, 0);
    expect(aurora.storedIos).toBeLessThanOrEqual(aurora.ios!);
    expect(mysql.storedIos! / mysql.ios!).toBeCloseTo(4, 1);
    expect(mysql.bytes!).toBeGreaterThan(10 * aurora.bytes!);
    expect(mysql.p50Us!).toBeGreaterThan(5 * aurora.p50Us!);
    expect(aurora.p99Us!).toBeGreaterThan(aurora.p50Us!);
    expect(aurora.p50WithoutBinlogUs).toBe(aurora.p50Us);
    // The binlog is one pass through the chain.
    expect((mysql.p50Us! - mysql.p50WithoutBinlogUs!) / 3_700).toBeCloseTo(1, 0);
    // The average is total I/Os divided by total commits, which also holds when many commits share
    // a write.
    expect(mysql.ios).toBe(both.mysql.all.at(-1)!.written.ios / both.mysql.all.length);
    const later = { ...both, mysql: withoutOldestCommits(both.mysql) };
    expect(commitStatsAt(later, nowUs).mysql.ios! / mysql.ios!).toBeCloseTo(1, 0);
    expect([mysql.isPartial, commitStatsAt(later, nowUs).mysql.isPartial]).toEqual([false, true]);
    // Both systems are counted over the period that the shorter history covers.
    const since = later.mysql.all[0]!.queuedUs;
    const covered = both.aurora.all.filter(({ queuedUs }) => queuedUs >= since);
    expect(commitStatsAt(later, nowUs).aurora).toMatchObject({
      fromUs: since,
      commits: covered.length,
      p99Us: quantile(covered, 0.99, ({ waitedUs }) => waitedUs),
    });
    const early = commitStatsAt(both, millis(2));
    expect(early.mysql).toMatchObject({ commits: 0, ios: null, p50Us: null });
  });

  it('end on both systems where the simulation of MySQL ends', () => {
    const [early, late] = [momentAt(300), momentAt(500)];
    const behind = { ...early.both, aurora: late.both.aurora };
    expect(commitStatsAt(behind, late.nowUs)).toEqual(commitStatsAt(early.both, early.nowUs));
    expect(latencyChangesAt(behind, millis(200), late.nowUs)).toEqual(
      latencyChangesAt(early.both, millis(200), early.nowUs),
    );
  });

  it("show that a slow disk barely affects Aurora but more than doubles MySQL's latency", () => {
    const slow: Act = { op: 'slow', target: 'B1', on: true };
    const { both, nowUs } = momentAt(800, [[300, slow]]);
    const { aurora, mysql } = latencyChangesAt(both, millis(300), nowUs);
    expect(aurora.afterUs! / aurora.beforeUs!).toBeLessThan(1.2);
    expect(mysql.afterUs! / mysql.beforeUs!).toBeGreaterThan(2);
  });
});
