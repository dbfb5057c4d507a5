import { median, pairs } from 'd3-array';
import { expect, it } from 'vitest';
import { lastRecoveriesAt } from '../../analysis/compare/commit-stats.ts';
import { ADD_PAIRED_REPLICA } from '../../scenario/acts/click-action.ts';
import { createComparedTimeline } from '../../scenario/compare/fair-faults.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { accountFeedOf } from './account-feed.ts';
import { includeAgain, leaveOut } from './leave-out.ts';
import { publishMysqlAccount } from './mysql-account-feed.ts';
import { mysqlAccountStoreOf } from './mysql-account-store.ts';
import { findUnevenOutage } from './uneven-outage.ts';

const crash = (ms: number, target: string) => actAt(ms, { op: 'crash', target });
const restore = (ms: number, target: string) => actAt(ms, { op: 'restore', target });
const slow = (ms: number, target: string, on = true) => actAt(ms, { op: 'slow', target, on });
const TIMEOUT = 'MySQL’s outage includes our timeout.';
const INSERT: Act = {
  op: 'sql',
  session: 101,
  endpoint: 'cluster',
  text: 'INSERT',
  statements: [
    {
      kind: 'insert',
      table: { database: 'shop', table: 'orders' },
      columns: null,
      rows: [[7, 'x']],
      onDuplicate: [],
    },
  ],
};

/** Seeks to each of the times, and then opens Compare. */
const openCompare = (interventions: Run['interventions'], ...timesMs: readonly number[]) =>
  openRun({ ...createHomeRun(), interventions }, timesMs);

function openRun(run: Run, timesMs: readonly number[]) {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, run);
  const { player } = handle;
  const feed = accountFeedOf(handle).state;
  feed.subscribe(() => {});
  const seek = (ms: number): void => {
    player.seek(endOfInstant(millis(ms)));
    frames.advance(2_000);
  };
  for (const ms of timesMs) seek(ms);
  // The simulation then takes many slices.
  frames.costMs = 0.5;
  const close = publishMysqlAccount(handle);
  frames.advance(2_000);
  frames.costMs = 0;
  frames.advance(2_000);
  const mysql = () => mysqlAccountStoreOf(player).getState()!;
  const phrases = () =>
    feed
      .getState()
      .account!.entries.flatMap(({ action, key }) =>
        action ? mysql().phrases.get(key)?.text : [],
      );
  return { handle, player, feed, seek, close, mysql, phrases, mirrored: mirroredRunOf(handle) };
}

/** Reads each commit's round trip from the messages of a separate simulation. */
function commitsOnWire(run: Run, untilMs: number) {
  const sentAt = new Map<string, number>();
  const commits = [];
  for (const { sent, notes } of createComparedTimeline(run).kernel.runUntil(millis(untilMs)))
    for (const { type, from, to, sentUs, atUs } of sent) {
      if (type === 'QUERY') sentAt.set(from, sentUs);
      if (type === 'REPLY' && notes.some((note) => note.type === 'commit-returned'))
        commits.push({ to, atUs, waitUs: atUs - sentAt.get(to)! });
    }
  return commits.filter(({ atUs }) => atUs <= millis(untilMs)).sort((a, b) => a.atUs - b.atUs);
}

it('measures a slow MySQL as slower, and never as stopped', () => {
  const disks = ['A1', 'A2', 'B1', 'B2'];
  const { player, mysql, phrases } = openCompare(
    [...disks.map((id) => slow(500, id)), crash(1_500, 'C1')],
    2_500,
  );
  const commits = commitsOnWire(player.run(), 2_500);
  expect([...mysql().commits].map(({ timeUs }) => timeUs)).toEqual(commits.map(({ atUs }) => atUs));
  expect(mysql().writes.map(({ kind }) => kind)).toEqual(['normal', 'slower', 'slower']);
  const waits = commits.filter(({ atUs }) => atUs > millis(1_500)).map(({ waitUs }) => waitUs);
  expect(median(waits)).toBeGreaterThan(millis(50));
  const middleUs = waits.sort((a, b) => a - b)[waits.length >> 1]!;
  expect(phrases().at(-1)).toBe(
    `MySQL: no counterpart; slower, ${formatSpan(middleUs)} per commit.`,
  );
});

it.each([
  ['a disk that restarts', [crash(300, 'A2'), restore(700, 'A2')], 1_000, ''],
  ['the standby', [crash(300, 'R1')], 6_000, TIMEOUT],
  ['a disk of the primary', [crash(300, 'A1')], 43_000, TIMEOUT],
])('an outage for %s is the gap between MySQL’s commits', (_, acts, untilMs, caveat) => {
  const { player, mysql, phrases } = openCompare(acts, untilMs);
  const times = commitsOnWire(player.run(), untilMs).map(({ atUs }) => atUs);
  const [lastUs, nextUs] = pairs(times).find(([a, b]) => b - a > millis(300))!;
  const stops = mysql().writes.filter(({ kind }) => kind === 'stopped');
  expect(stops).toMatchObject([{ toUs: nextUs }]);
  const { fromUs } = stops[0]!;
  expect([...mysql().phrases.values()][0]?.caveat).toContain(caveat);
  expect(fromUs).toBeGreaterThanOrEqual(lastUs);
  expect(fromUs).toBeLessThan(millis(400));
  // A failover's phases follow in parentheses.
  expect(phrases().map((text) => text?.replace(/ \(.*\)/, ''))).toEqual([
    `MySQL: stopped for ${formatSpan(nextUs - fromUs)}.`,
    ...acts
      .slice(1)
      .map(({ at }) => `MySQL: writes resumed ${formatSpan(nextUs - at.timeUs)} later.`),
  ]);
});

it('opened long after a failover, it has both recoveries, the caveat and a retried statement', () => {
  const { player, mysql, phrases, mirrored } = openCompare(
    [crash(300, 'W'), actAt(9_000, INSERT), crash(10_000, 'C1')],
    25_000,
  );
  const { atUs } = commitsOnWire(player.run(), 25_000).find(({ to }) => to === 'you1')!;
  expect(phrases().slice(1)).toEqual([
    `MySQL: committed in ${formatSpan(atUs - millis(9_000))}.`,
    'MySQL: no counterpart; still stopped then.',
  ]);
  expect([...mysql().phrases.values()].flatMap(({ caveat }) => caveat || [])).toEqual([TIMEOUT]);
  const recoveriesAt = (ms: number) =>
    lastRecoveriesAt(player.landmarks(), mirrored.commits, millis(ms));
  expect(recoveriesAt(25_000)).toEqual({ aurora: expect.any(Number), mysql: expect.any(Number) });
  expect(recoveriesAt(1_000)).toEqual({ aurora: null, mysql: null });
});

it('covers all that was played, follows a fork, and ends with the view', () => {
  const { player, seek, close, mysql, phrases, mirrored } = openCompare(
    [crash(300, 'B1'), restore(600, 'B1')],
    8_000,
    100,
  );
  expect([mysql().untilUs, mirrored.timeUs]).toEqual([millis(8_000), millis(100)]);
  for (const ms of [7_000, 400]) {
    seek(ms);
    player.intervene({ op: 'crash', target: 'A1' });
    seek(ms + 500);
    const fresh = openCompare(player.run().interventions, ms + 500);
    expect(mysql().writes).toEqual(fresh.mysql().writes);
    expect(phrases()).toEqual(fresh.phrases());
  }
  close();
  expect(mysql()).toBeNull();
});

it('blames an outage on the action that began it, and mentions a later fault', () => {
  const { player, seek, phrases } = openCompare([], 300);
  for (const target of ['C1', 'R1']) player.intervene({ op: 'crash', target });
  seek(600);
  expect(phrases()[1]).toMatch(/so far\.$/);
  player.intervene({ op: 'crash', target: 'A2' });
  seek(900);
  expect(phrases()).toEqual([
    'MySQL: no counterpart; no commit before the next action.',
    expect.stringMatching(/^MySQL: stopped for .* so far, together with a later fault/),
    'MySQL: still stopped.',
  ]);
});

it('starts the outages of both rows with the write that the fault held up', () => {
  const { feed, mysql } = openCompare([actAt(230, INSERT), crash(230.8, 'W')], 400);
  const starts = [feed.getState().account!.writes, mysql().writes].map(
    (writes) => writes.find(({ kind }) => kind === 'stopped')?.fromUs,
  );
  expect(starts).toEqual([millis(230), millis(230)]);
});

it('does not call a lost quorum harmless while the writer is still down', () => {
  const zone = (ms: number, op: 'crash-zone' | 'restore-zone', az: 'A' | 'B') =>
    actAt(ms, { op, az });
  const { feed } = openCompare(
    [
      actAt(1, {
        op: 'workload',
        workload: { ...createHomeRun().scenario.config.workload, on: false },
      }),
      zone(100, 'crash-zone', 'B'),
      zone(200, 'crash-zone', 'A'),
      zone(201, 'restore-zone', 'B'),
    ],
    260,
  );
  const text = JSON.stringify(feed.getState().account!.entries);
  expect(text).toMatch(/four needed, for /);
  expect(text).not.toContain('held up');
});

const promote = (ms: number) => actAt(ms, { op: 'promote', target: null });
const killZone = (ms: number, az: 'A' | 'B') => actAt(ms, { op: 'crash-zone', az });
const STANDBY = ['lost its standby, not its primary', 'Aurora lost its writer, but MySQL only its'];
const PRIMARY = ['lost its primary, while Aurora', 'MySQL lost its primary to a kill that missed'];

it.each([
  ['a planned failover', [promote(100), crash(15_000, 'R1')], STANDBY],
  ['a planned failover, by zone', [promote(100), killZone(15_000, 'B')], STANDBY],
  ['a planned failover, of the old writer', [promote(100), crash(15_000, 'W')], PRIMARY],
  ['a planned failover, of its zone', [promote(100), killZone(15_000, 'A')], PRIMARY],
])('says what MySQL lost after %s', (_, acts, [phrase = '', reason = '']) => {
  const { handle, phrases } = openCompare(acts, acts.at(-1)!.at.timeUs / 1_000 + 200);
  expect(phrases().at(-1)).toMatch(new RegExp(`^MySQL: ${phrase}.*; stopped for`));
  expect(findUnevenOutage(handle)).toContain(reason);
});

it('says what MySQL lost after a second failover, on an engine that made it wait longer', () => {
  const { scenario, ...run } = createHomeRun();
  const interventions = [crash(100, 'W'), restore(8_000, 'W'), crash(9_000, 'R1')];
  const config = { ...scenario.config, engine: 12 as const };
  const { phrases } = openRun(
    { ...run, scenario: { ...scenario, config }, interventions },
    [9_200],
  );
  expect(phrases().at(-1)).toMatch(/^MySQL: lost its standby, not its primary.*; stopped for/);
});

it.each<[string, Run['interventions'], string | null]>([
  ['the writer', [crash(100, 'W')], null],
  ['the standby', [crash(100, 'R1')], null],
  ['a disk, after a fault that only Aurora got', [crash(100, 'C1'), crash(200, 'B1')], null],
  ['a disk, after a planned failover', [promote(100), crash(15_000, 'B1')], null],
  ['the new writer, after both failovers', [crash(100, 'W'), crash(32_000, 'R1')], null],
  ['a partition', [actAt(100, { op: 'isolate', target: 'W', on: true })], 'partitioned'],
  [
    'a quorum',
    [crash(100, 'B1'), crash(6_000, 'C1'), crash(6_100, 'C2')],
    'C2 killed on Aurora, but not on MySQL',
  ],
])('compares an outage for %s only if both got the fault', (_, acts, reason) => {
  const { handle, phrases } = openCompare(acts, acts.at(-1)!.at.timeUs / 1_000 + 200);
  expect(phrases().join()).not.toContain('lost its');
  expect(findUnevenOutage(handle)).toEqual(reason && expect.stringContaining(reason));
});

const add = (ms: number, az: 'B' | 'C') => actAt(ms, { op: 'add-instance', az, launchUs: 3e6 });

it.each([
  ['in zone B', [add(100, 'B')], 'we simulate one only in zone C'],
  ['from an older link', [add(100, 'C')], 'this action added one only to Aurora'],
  [
    'after the paired one',
    [actAt(50, ADD_PAIRED_REPLICA), crash(70, 'C1'), add(100, 'C')],
    'we simulate only one',
  ],
])('says why MySQL gets no replica for one %s', (_, acts, reason) => {
  expect(openCompare(acts, 300).phrases().at(-1)).toBe(`MySQL: gets no replica, as ${reason}.`);
});

it.each([
  [
    'W',
    /^Without killing .*, writes do not stop, on both databases\.$/,
    /MySQL: with it, writes were still stopped after/,
  ],
  [
    'B1',
    /: on Aurora, little changes for writes\. On MySQL, writes do not stop\.$/,
    /MySQL: with it, writes stopped for 5\.0\ss/,
  ],
  [
    'C1',
    /On MySQL, nothing changes for writes|nothing changes for writes, on both/,
    /MySQL: the median commit takes .* either way/,
  ],
])('compares both databases with and without the kill of %s', async (target, headline, detail) => {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, { ...createHomeRun(), interventions: [crash(500, target)] });
  const close = publishMysqlAccount(handle);
  const mysql = () => mysqlAccountStoreOf(handle.player).getState()!;
  const finish = async (task?: Promise<unknown>): Promise<void> => {
    for (let left = 10; left > 0; left--) await Promise.resolve(frames.advance(500));
    await task;
  };
  handle.player.seek(endOfInstant(millis(7_500)));
  await finish();
  const { writes } = mysql();
  await finish(
    leaveOut(handle, accountFeedOf(handle).state.getState().account!.entries[0]!.action!),
  );
  expect(mysql().comparison?.headline).toMatch(headline);
  expect(mysql().comparison?.detail).toMatch(detail);
  expect(mysql().original?.writes).toEqual(writes);
  expect(mysql().writes.map(({ kind }) => kind)).toEqual(['normal']);
  await finish(includeAgain(handle));
  expect(mysql()).toMatchObject({ writes });
  expect(mysql().original).toBeUndefined();
  close();
});
