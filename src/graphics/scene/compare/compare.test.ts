import { describe, expect, it } from 'vitest';
import { AuroraCommitHistory } from '../../../analysis/compare/aurora-commits.ts';
import { auroraCommitPath, mysqlCommitPath } from '../../../analysis/compare/commit-path.ts';
import { MysqlCommitHistory } from '../../../analysis/compare/mysql-commits.ts';
import { createMysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import { findPreset } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import { buildBaselineView } from '../../../sim/mysql/view.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { serializeScene } from '../scene-snapshot.testkit.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../texts.testkit.ts';
import { type CommitHistories, commitPairAt, commitPairsUpTo } from './commit-pairs.ts';
import { commitStatsAt, latencyChangesAt } from './commit-stats.ts';
import { type ComparedTransaction, type ComparisonMoment, findStoppedSystems } from './moment.ts';
import { buildComparisonPicture } from './picture.ts';

function runOf(acts: readonly (readonly [ms: number, act: Act])[], preset = 'first-write'): Run {
  const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
  return { scenario: findPreset(preset)!, seed: 41, interventions };
}

function readTo<S extends SystemTypes>(
  timeline: Timeline<S>,
  ms: number,
  history: { read(event: SimEvent<S>): void },
): void {
  timeline.seek(endOfInstant(millis(ms)));
  for (let count = 1; count <= timeline.count; count++) history.read(timeline.eventAt(count)!);
}

// The simulation is deterministic, so results can be cached by time and acts.
const momentCache = new Map<string, ReturnType<typeof simulateBoth>>();

function momentAt(ms: number, acts: readonly (readonly [ms: number, act: Act])[] = []) {
  const key = JSON.stringify([ms, acts]);
  const found = momentCache.get(key) ?? simulateBoth(ms, acts);
  momentCache.set(key, found);
  return found;
}

/**
 * Simulates both systems up to `ms`, and builds the paths of the latest transaction that both
 * have committed.
 */
function simulateBoth(ms: number, acts: readonly (readonly [ms: number, act: Act])[]) {
  const run = runOf(acts);
  const [aurora, mysql] = [new AuroraCommitHistory(), new MysqlCommitHistory()];
  const [cluster, pair] = [createTimeline(run), createMysqlTimeline(run)];
  readTo(cluster, ms, aurora);
  readTo(pair, ms, mysql);
  const both = { aurora, mysql };
  const view = buildClusterView(cluster.kernel);
  const nowUs = millis(ms);
  const found = commitPairAt(both, nowUs, null);
  const moment: ComparisonMoment = {
    stopped: findStoppedSystems(
      diagnose(view, cluster.kernel.network).writes === 'wait',
      buildBaselineView(pair.kernel),
    ),
    hasSameFaults: true,
    isBehind: false,
    emptyText: 'None yet.',
    transaction: found?.mysql
      ? {
          txn: found.aurora.txn,
          aurora: auroraCommitPath(found.aurora, view, nowUs),
          mysql: mysqlCommitPath(found.mysql),
        }
      : null,
  };
  return { both, moment, nowUs, view };
}

const pictureOf = (moment: ComparisonMoment, size?: PictureSize) =>
  buildComparisonPicture(moment, null, testViewport(size));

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
    expect(aurora.recoveryUs).toBeNull();
    // The average is total I/Os divided by total commits, which also holds when many commits share
    // a write.
    expect(mysql.ios).toBe(both.mysql.all.at(-1)!.written.ios / both.mysql.all.length);
    const later = { aurora: both.aurora, mysql: withoutOldestCommits(both.mysql) };
    expect(commitStatsAt(later, nowUs).mysql.ios! / mysql.ios!).toBeCloseTo(1, 0);
    expect([mysql.isPartial, commitStatsAt(later, nowUs).mysql.isPartial]).toEqual([false, true]);
    // Both systems are counted over the period that the shorter history covers.
    const since = later.mysql.all[0]!.queuedUs;
    expect(commitStatsAt(later, nowUs).aurora.commits).toBe(
      both.aurora.all.filter(({ queuedUs }) => queuedUs >= since).length,
    );
    const early = commitStatsAt(both, millis(2));
    expect(early.mysql).toMatchObject({ commits: 0, ios: null, p50Us: null });
  });

  it("show that a slow disk barely affects Aurora but more than doubles MySQL's latency", () => {
    const slow: Act = { op: 'slow', target: 'B1', on: true };
    const { both, nowUs } = momentAt(800, [[300, slow]]);
    const { aurora, mysql } = latencyChangesAt(both, millis(300), nowUs);
    expect(aurora.afterUs! / aurora.beforeUs!).toBeLessThan(1.2);
    expect(mysql.afterUs! / mysql.beforeUs!).toBeGreaterThan(2);
  });
});

describe('the comparison picture', () => {
  it('has hit targets for 6 round trips above the time axis and 12 hops below it', () => {
    const { hitTargets, description } = pictureOf(momentAt(300).moment);
    const hops = hitTargets.filter(({ name }) => /^MySQL, (?!waiting)/.test(name));
    const trips = hitTargets.filter(({ name }) => name.startsWith('Aurora'));
    expect([trips.length, hops.length]).toEqual([6, 12]);
    for (const { y, h } of trips) expect(y + h).toBeLessThanOrEqual(hops[0]!.y + 0.01);
    expect(description).toBe('One round trip versus 6 sequential hops, plus 6 for MySQL’s binlog.');
  });

  it('draws both systems on the same time scale', () => {
    const { moment } = momentAt(300);
    const { hitTargets } = pictureOf(moment);
    const bars = [...moment.transaction!.mysql!.steps, ...moment.transaction!.aurora.steps];
    const [first, ...others] = hitTargets.map(({ id, x }) => ({
      x,
      us: bars.find((bar) => bar.id === id)!.fromUs,
    }));
    const scales = others
      .filter(({ us }) => us !== first!.us)
      .map(({ x, us }) => (x - first!.x) / (us - first!.us));
    expect(scales.length).toBeGreaterThan(10);
    for (const scale of scales) expect(scale).toBeCloseTo(scales[0]!, 6);
  });

  it.each(VIEWPORT_SIZES)('is legible at $widthPx × $heightPx', (size) => {
    for (const ms of [37, 100.5, 300])
      expect(findIllegibleTexts(pictureOf(momentAt(ms).moment, size).scene)).toEqual([]);
  });

  it('matches the snapshot', () => {
    expect(serializeScene(pictureOf(momentAt(100.5).moment).scene)).toMatchSnapshot();
  });

  it('has unique item IDs', () => {
    const ids = sceneItems(pictureOf(momentAt(300).moment).scene).map(({ id }) => id);
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
  });

  it.each<Act>([
    { op: 'crash-zone', az: 'B' },
    { op: 'crash-zone', az: 'C' },
    { op: 'crash', target: 'B1' },
    { op: 'crash', target: 'W' },
    { op: 'slow', target: 'B1', on: true },
    {
      op: 'partition',
      from: ['A1', 'A2', 'A3', 'A4', 'B1', 'B2', 'B3', 'B4'],
      to: ['W'],
      on: true,
    },
  ])('reports a system as stopped exactly when its commits stop: %o', (act) => {
    const { moment } = momentAt(140, [[100, act]]);
    const { both } = momentAt(220, [[100, act]]);
    expect(moment.stopped).toEqual({
      aurora: both.aurora.all.at(-1)!.returned.timeUs < millis(140),
      mysql: both.mysql.all.at(-1)!.returnedUs < millis(140),
    });
    const { description, scene } = pictureOf(moment);
    expect(description.includes('stopped')).toBe(sceneTexts(scene).includes('stopped'));
  });

  it('does not mention MySQL until its simulation has caught up', () => {
    const { moment } = momentAt(140, [[100, { op: 'crash', target: 'W' }]]);
    expect(pictureOf({ ...moment, stopped: findStoppedSystems(true, null) }).description).toBe(
      'Writes have stopped on Aurora.',
    );
  });

  it('is dimmed while the MySQL simulation is catching up', () => {
    const { scene } = pictureOf({ ...momentAt(100.5).moment, isBehind: true });
    expect(Math.max(...scene.actors.map(({ alpha = 1 }) => alpha))).toBe(0.5);
  });
});
