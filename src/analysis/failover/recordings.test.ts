import { describe, expect, it } from 'vitest';
import { createComparedTimeline } from '../../scenario/compare/fair-faults.ts';
import { createTimeline } from '../../scenario/open.ts';
import { getSegment, getStorageNode } from '../../sim/aurora/view/view-actors.ts';
import { get } from '../../sim/database/sorted-map.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import type { BlockVolume } from '../../sim/mysql/block-volume.ts';
import { VOLUME_IDS } from '../../sim/mysql/topology.ts';
import type { FailoverResult } from './model.ts';
import { failoverModelAt } from './model-at.ts';
import { auroraPile } from './pile.ts';
import { recordMysql } from './record-mysql.ts';
import {
  auroraRecordingOf,
  CRASH_US,
  complete,
  END_US,
  mysqlRecordingOf,
  shortCrash,
} from './short-crash.testkit.ts';

const run = shortCrash(1_000);
const aurora = auroraRecordingOf(run);
const [large, small] = [mysqlRecordingOf(run), mysqlRecordingOf(shortCrash(64))];
const at = (timeUs: number) => failoverModelAt({ aurora, mysql: large }, timeUs);

function resultOf({ result }: { result: FailoverResult | null }): FailoverResult {
  if (!result) throw new Error('The failover has not finished.');
  return result;
}

describe('a pile', () => {
  it('on a storage node is the records in its log that are newer than their stored page', () => {
    const timeline = createTimeline(run);
    const world = timeline.kernel;
    const countOn = (node: string): number =>
      getStorageNode(world, node).context.segments.flatMap((id) => {
        const { log, aboveGap, pages, firstPage } = getSegment(world, id).context;
        return [...log.slice(0), ...aboveGap].filter(
          ({ page, lsn }) => lsn > (pages[page - firstPage]?.versions.at(-1)?.lsn ?? 0),
        );
      }).length;
    const hosts = aurora.samples[0].state.nodes.map(({ id }) => id);
    expect(hosts).toHaveLength(6);
    for (const timeUs of [millis(25), millis(45), CRASH_US, seconds(10)]) {
      timeline.seek(endOfInstant(timeUs));
      expect(hosts.map((id) => auroraPile(world, id).records)).toEqual(hosts.map(countOn));
      expect(Math.max(...hosts.map(countOn))).toBeGreaterThan(0);
    }
    const recorded = at(seconds(10)).aurora?.state.nodes.map(({ pile }) => pile.records);
    expect(recorded).toEqual(hosts.map(countOn));
  });

  it('on MySQL’s disk is the same, lies still through both waits, and is what is replayed', () => {
    const timeline = createComparedTimeline(run);
    timeline.seek(endOfInstant(seconds(1)));
    const disk = timeline.kernel.actor(VOLUME_IDS.B)?.context;
    const { store } = disk as BlockVolume;
    const { length } = store.log
      .slice(0)
      .filter(({ page, lsn }) => lsn <= store.keptLsn && lsn > (get(store.pages, page)?.lsn ?? 0));
    const { noticedUs, restartedUs, openUs, replayedRecords } = resultOf(large);
    expect(length).toBeGreaterThan(100);
    expect(replayedRecords).toBe(length);
    for (const timeUs of [seconds(1), noticedUs, restartedUs])
      expect(at(timeUs).mysql?.state.pile).toMatchObject({ records: length, replayed: 0 });
    const { records = 0, replayed = 0 } = at((restartedUs + openUs) / 2).mysql?.state.pile ?? {};
    expect(records + replayed).toBe(length);
    expect(Math.abs(records - replayed)).toBeLessThan(4);
    expect(at(END_US).mysql?.state.pile).toMatchObject({ records: 0, replayed: length });
  });
});

describe('a recording', () => {
  it.each(['aurora', 'mysql'] as const)('of %s changes its status with each phase', (side) => {
    const { crashUs, noticedUs, restartedUs, openUs } = resultOf(
      side === 'aurora' ? aurora : large,
    );
    const statusAt = (timeUs: number) => at(timeUs)[side]?.state.target.status;
    expect([crashUs, noticedUs, restartedUs, openUs].map(statusAt)).toEqual([
      'standby',
      'restarting',
      'recovering',
      'open',
    ]);
    expect([crashUs - 1, crashUs].map((timeUs) => at(timeUs)[side]?.state.writer.status)).toEqual([
      'open',
      'down',
    ]);
  });

  it('counts only the commits before the crash, and finds them all after it', () => {
    for (const recording of [aurora, large, small]) {
      const { commits, lostCommits } = resultOf(recording);
      expect(commits).toBeGreaterThan(10);
      expect(commits).toBeLessThanOrEqual(90);
      expect(recording.samples.at(-1)?.state.commits).toBe(commits);
      expect(lostCommits).toBe(0);
    }
  });

  it('shows that a small log makes writes wait, and caps the backlog', () => {
    expect(resultOf(small).commits).toBeLessThan(resultOf(large).commits / 2);
    expect(resultOf(small).replayedRecords * small.recordBytes).toBeLessThan(1.02 * small.logBytes);
  });

  it('can stop at the crash, and goes on from there to the same result', () => {
    const recordUntil = recordMysql(createComparedTimeline(run));
    const burst = complete(recordUntil(CRASH_US));
    expect(complete(recordUntil(END_US))).toEqual(large);
    expect([burst.result, burst.samples.at(-1)?.timeUs]).toEqual([null, CRASH_US]);
  });

  it('keeps the replica’s cache through its restart, and has none for the standby', () => {
    const [before, during] = [at(CRASH_US), at(seconds(12))];
    expect(before.aurora?.state.target.cachedPages).toBeGreaterThan(0);
    expect(during.aurora?.state.target.cachedPages).toBe(before.aurora?.state.target.cachedPages);
    expect(during.mysql?.state.target.cachedPages).toBe(0);
  });
});
