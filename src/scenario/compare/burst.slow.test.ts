import { max, mean, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { buildRecoveryView } from '../../sim/mysql/recovery-view.ts';
import { openInstances } from '../../sim/mysql/view.ts';
import { decodeLink, encodeLink } from '../links/link.ts';
import { createWorld } from '../open.ts';
import type { Run } from '../run.ts';
import { crashAtBacklogPeak } from './backlog-peak.ts';
import { countBurstCommits, homeRunWith, measureOutage } from './burst.testkit.ts';
import { CRASH_AFTER_US, crashDuringBurst, LOG_SIZES_MB } from './burst.ts';
import { createComparedTimeline } from './fair-faults.ts';

const BURST_AT_US = millis(850);
const CRASH_US = BURST_AT_US + CRASH_AFTER_US;

const burstRun = (logMb: number, seed?: number): Run =>
  homeRunWith(crashDuringBurst(endOfInstant(BURST_AT_US), logMb), seed);
const powerAt = (timeUs: number, op: 'crash' | 'restore', target = 'W'): Intervention => ({
  at: endOfInstant(timeUs),
  act: { op, target },
});

function withConfig(run: Run, changes: Partial<ClusterConfig>): Run {
  const { scenario } = run;
  return { ...run, scenario: { ...scenario, config: { ...scenario.config, ...changes } } };
}

describe('equal waits', () => {
  const { detection } = homeRunWith([]).scenario.config;

  it.each([
    [1_000, 5_000, 300],
    [1_000, 5_000, 1_990],
    [100, 450, 1_234],
    [500, 600, 1_234],
  ])(
    'tie with heartbeats each %i ms, a %i ms timeout and a kill at %i ms',
    (beat, timeout, kill) => {
      const run = withConfig(homeRunWith([powerAt(millis(kill), 'crash')]), {
        detection: { ...detection, heartbeatUs: millis(beat), instanceUs: millis(timeout) },
      });
      const [aurora, mysql] = [measureOutage('aurora', run), measureOutage('mysql', run)];
      const waitUs = ({ outageUs, recoveryUs }: typeof aurora) => outageUs - recoveryUs;
      expect(Math.abs(waitUs(mysql) - waitUs(aurora))).toBeLessThan(millis(5));
      expect(mysql.recoveryUs).toBeLessThan(millis(200));
    },
  );

  it('do not apply to a dead disk, which the standby still gives 30 s', () => {
    const { outageUs } = measureOutage('mysql', homeRunWith([powerAt(CRASH_US, 'crash', 'A1')]));
    expect(outageUs / seconds(1)).toBeCloseTo(30 + 11, 0);
  });

  it('do not apply to engine 12, whose replay also takes no time', () => {
    const { outageUs, records } = measureOutage('mysql', withConfig(burstRun(256), { engine: 12 }));
    expect(records).toBeGreaterThan(20);
    expect(outageUs / seconds(1)).toBeCloseTo(30, 1);
  });
});

describe('a crash during a burst', () => {
  it('takes MySQL longer with a larger log, while a small log costs commits', () => {
    const aurora = measureOutage('aurora', burstRun(1_000));
    expect(aurora.recoveryUs).toBeLessThan(millis(10));
    const [small = 0, middle = 0, large = 0] = LOG_SIZES_MB.map((logMb) =>
      mean(range(1, 4), (seed) => measureOutage('mysql', burstRun(logMb, seed)).outageUs),
    );
    // Each size at least doubles the time by which MySQL opens later.
    const laterUs = (outageUs: number) => outageUs - aurora.outageUs;
    expect(laterUs(small)).toBeGreaterThan(millis(200));
    expect(laterUs(middle)).toBeGreaterThan(2 * laterUs(small));
    expect(laterUs(large)).toBeGreaterThan(2 * laterUs(middle));
    const commits = (logMb: number) => countBurstCommits('mysql', BURST_AT_US, logMb);
    expect(commits(64)).toBeLessThan(commits(256) / 2);
    expect(commits(1_000)).toBeGreaterThan(700);
  });

  const FAILOVER = [powerAt(millis(300), 'crash'), powerAt(seconds(19), 'restore')];

  it.each([
    ...range(1, 5).map((seed) => ['at the start', seed, [], 300 + 37 * seed, 'W'] as const),
    ['after a failover', 1, FAILOVER, 22_000, 'R1'],
    ['with a slow disk', 2, [actAt(100, { op: 'slow', target: 'B1', on: true })], 326, 'W'],
  ] as const)('replays more with a larger log %s, with seed %i', (_, seed, before, ms, writer) => {
    const at = endOfInstant(millis(ms));
    const timeline = createComparedTimeline(homeRunWith(before, seed));
    timeline.seek(at);
    const [small = 0, middle = 0, large = 0] = LOG_SIZES_MB.map((logMb) => {
      const acts = crashAtBacklogPeak(timeline.kernel, at, logMb, writer);
      return measureOutage('mysql', homeRunWith([...before, ...acts], seed)).records;
    });
    // Each is more than the next smaller log can hold at all.
    expect([small > 19, middle > 38, large > 151]).toEqual([true, true, true]);
  });

  it('keeps the log’s size in a link', () => {
    const run = burstRun(64);
    const link = decodeLink(encodeLink({ run, at: null, play: false, title: '', ui: {} }));
    expect(link).toMatchObject({ value: { link: { run } } });
  });

  it('is the same on Aurora with any size of MySQL’s log', () => {
    const [small, large] = [64, 1_000].map((logMb) => {
      const world = createWorld(burstRun(logMb));
      for (const _ of world.runUntil(BURST_AT_US + millis(30)));
      return world.hash();
    });
    expect(small).toBe(large);
  });

  it.each(LOG_SIZES_MB)('replays a log of %i MB at 100 MB per second', (logMb) => {
    const { records, recoveryUs, outageUs } = measureOutage('mysql', burstRun(logMb));
    // 31 pages of 16 KiB stand for 10 GB, and a real record has 86 bytes.
    const megabytes = records * 86 * (10_000 / (31 * 16_384));
    expect(megabytes).toBeLessThan(logMb + 1);
    const otherUs = recoveryUs - seconds(megabytes / 100);
    expect(otherUs).toBeGreaterThan(0);
    expect(otherUs).toBeLessThan(millis(30));
    // The last heartbeat was at 1 s. The burst's writes after it must not delay the takeover.
    expect((CRASH_US + outageUs - recoveryUs) / seconds(1)).toBeCloseTo(1 + 7 + 11, 2);
  });

  it('makes a primary that restarts in place replay too, without the standby’s waits', () => {
    const run = burstRun(1_000);
    const interventions = [...run.interventions, powerAt(CRASH_US + seconds(1), 'restore')];
    const { outageUs, recoveryUs, records } = measureOutage('mysql', { ...run, interventions });
    expect(records).toBeGreaterThan(100);
    expect(recoveryUs).toBeGreaterThan(records * millis(16.9));
    expect(outageUs - recoveryUs).toBeLessThan(millis(110));
  });

  it.each(LOG_SIZES_MB)('loses no commit with a log of %i MB', (logMb) => {
    const world = createComparedTimeline(burstRun(logMb)).kernel;
    const returned = [...world.runUntil(CRASH_US + seconds(1))].flatMap(({ notes }) =>
      notes.flatMap((note) => (note.type === 'commit-returned' ? note.lsn : [])),
    );
    for (const { notes } of world.runUntil(seconds(40)))
      if (notes.some(({ type }) => type === 'recovered')) break;
    const [zone, primary] = openInstances(world)[0]!;
    const kept = new Set(primary.binlog.slice(0).map(({ lsn }) => lsn));
    expect(zone).toBe('B');
    expect(returned.length).toBeGreaterThan(150);
    expect(returned.filter((lsn) => !kept.has(lsn))).toEqual([]);
  });

  it.each(LOG_SIZES_MB)('frees at most half of %i MB per checkpoint, and drains later', (logMb) => {
    const world = createComparedTimeline(
      homeRunWith(burstRun(logMb).interventions.slice(0, 1)),
    ).kernel;
    const checkpoints: number[] = [];
    const piles: number[] = [];
    for (const { notes, timeUs } of world.runUntil(seconds(4))) {
      if (!notes.some((note) => note.type === 'write-done' && note.block === 'checkpoint'))
        continue;
      const { checkpointLsn, pile } = buildRecoveryView(world);
      checkpoints.push(checkpointLsn);
      if (timeUs > seconds(3.5)) piles.push(pile.length);
    }
    const freed = max(checkpoints.slice(1), (lsn, i) => lsn - checkpoints[i]!);
    expect(freed).toBe(Math.floor(buildRecoveryView(world).logCapacity / 2));
    expect(max(piles)).toBeLessThan(10);
  });

  it('is observable in each phase, and the pile lies still until the replay drains it', () => {
    const world = createComparedTimeline(burstRun(256)).kernel;
    const viewAt = (timeUs: number) => {
      for (const _ of world.runUntil(timeUs));
      return buildRecoveryView(world);
    };
    const startOf = (phase: string) => {
      for (const { timeUs } of world.runUntil(seconds(60)))
        if (buildRecoveryView(world).phase === phase) return timeUs;
      throw new Error(`The recovery never reaches ${phase}.`);
    };
    expect(buildRecoveryView(world)).toMatchObject({ phase: 'open', pile: [], logCapacity: 151 });
    const waiting = viewAt(seconds(2));
    const { pile } = waiting;
    expect(waiting).toMatchObject({ phase: 'waiting', disk: 'ebsB' });
    const startingUs = startOf('starting');
    expect(viewAt(seconds(10))).toMatchObject({
      phase: 'starting',
      pile,
      recordsLeft: pile.length,
    });
    const replayingUs = startOf('replaying');
    expect(replayingUs - startingUs).toBe(seconds(11));
    const replaying = viewAt(replayingUs + millis(500));
    expect(replaying).toMatchObject({ phase: 'replaying', pile });
    expect(pile.length - replaying.recordsLeft).toBe(29);
    expect(startOf('open')).toBeGreaterThan(replayingUs + millis(500));
    expect(measureOutage('mysql', burstRun(256)).records).toBe(pile.length);
  });
});
