/** Checks what Compare says of an outage: its phases, the roles that a kill hit, and a cut-off write. */

import { range, sum } from 'd3-array';
import { expect, it } from 'vitest';
import {
  presetWith,
  type TimedActs,
} from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { mysqlAccountOf } from '../../../analysis/account/mysql/mysql-account.ts';
import { MysqlRecording } from '../../../analysis/account/mysql/mysql-recording.ts';
import { kill } from '../../../analysis/account/without/without.testkit.ts';
import type { Period } from '../../../analysis/events/period.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { publishMysqlAccount } from '../../../app/account/mysql-account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { readWordAct } from '../../../lessons/story/word-requests.ts';
import { ORDER_ID } from '../../../lessons/story/word-run.ts';
import { toMysqlAct } from '../../../scenario/compare/counterpart.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { randomAt, randomIntBelow } from '../../../sim/engine/random/keyed-random.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { openTwoClusters } from './driver.testkit.ts';

const { workload, detection } = createHomeRun().scenario.config;
const IDLE = { workload: { ...workload, on: false } };
const plain = (text = ''): string => text.replace(/\s/g, ' ');

/** Returns a function that seeks to a time in milliseconds, and reads the screen's words. */
async function openCompare(run: Run) {
  const { app, player, frames, read, draw } = await openTwoClusters(run);
  publishMysqlAccount(app.playing);
  return (ms: number) => {
    player.seek(endOfInstant(millis(ms)));
    frames.advance(1_000);
    const { entries, summary } = accountFeedOf(app.playing).state.getState().account!;
    const { phrases } = mysqlAccountStoreOf(player).getState()!;
    const actions = entries.flatMap(({ action, key }) => (action && phrases.get(key)) || []);
    const { headline, detail, claim } = read().caption;
    return {
      claim,
      caption: plain(`${headline} ${detail}`),
      summary: plain(summary?.detail),
      phrases: actions.map(({ text }) => plain(text)),
      caveats: actions.map(({ caveat }) => plain(caveat)),
      labels: sceneItems(draw().scene).flatMap((each) => ('text' in each ? plain(each.text) : [])),
    };
  };
}

const zone = (az: 'A' | 'B'): Act => ({ op: 'crash-zone', az });
const FAULTS: readonly (readonly Act[])[] = [
  [kill('A1')],
  [zone('A'), zone('B')],
  [kill('W')],
  [{ op: 'promote', target: 'R1' }],
];
const SEQUELS: readonly Act[] = [
  kill('R1'),
  kill('B1'),
  { op: 'restore', target: 'W' },
  { op: 'restore-zone', az: 'A' },
  { op: 'workload', workload: IDLE.workload },
];
const lengthOf = ({ fromUs, toUs }: Period): number => toUs - fromUs;

it.each(range(12))('no phase is longer than its stop, on either side, in run %i', (seed) => {
  let ordinal = 0;
  const below = (limit: number) => randomIntBelow(randomAt(seed, ordinal++), limit);
  const faultMs = 200 + below(500);
  const script: TimedActs[] = [
    [faultMs, ...FAULTS[seed % FAULTS.length]!],
    [faultMs + 1 + below(2_500), SEQUELS[below(SEQUELS.length)]!],
  ];
  const config = {
    workload: { ...workload, perSecond: [30, 10, 3][seed % 3]! },
    detection: { ...detection, heartbeatUs: millis(100), instanceUs: millis(500) },
  };
  const run = { ...presetWith('one-row', script, config), seed };
  const timeline = createComparedTimeline(run);
  const recording = new MysqlRecording(timeline);
  const stops = [100, 200, 400, 800, 1_600, 3_200, 6_400].flatMap((ms) => {
    const until = endOfInstant(millis(faultMs + ms / 2) + below(millis(ms / 2)));
    timeline.seek(until);
    const aurora = computeAccount(run, until);
    const mysql = mysqlAccountOf(recording.clients, aurora, run, until.timeUs);
    return [...aurora.writes, ...mysql.writes].filter(({ phases }) => phases);
  });
  expect(stops.length).toBeGreaterThan(0);
  for (const stop of stops) {
    const lengths = stop.phases!.map(lengthOf);
    expect(Math.min(...lengths)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...lengths)).toBeLessThanOrEqual(lengthOf(stop));
    // A figure has two digits.
    expect(sum(lengths)).toBeLessThanOrEqual(1.02 * lengthOf(stop));
  }
});

it('a stop that lies within one phase gives that phase its own length', async () => {
  const { phrases, summary } = (await openCompare(presetWith('one-row', [[400, kill('W')]])))(900);
  expect(phrases[0]).toMatch(/stopped for (\d+ ms) so far \(noticing \1 so far\)/);
  expect(summary).toMatch(/Noticing 4\d\d ms so far/);
});

it.each([
  ['while it restarts', 16_000],
  ['before it is chosen', 7_000],
])('a failover’s target that dies %s has the same role on both sides', async (_, ms) => {
  const run = presetWith('one-row', [
    [500, { op: 'add-instance', az: 'C', launchUs: millis(3_000) }],
    [5_000, kill('W')],
    [ms, kill('R1')],
  ]);
  const { caption, phrases } = (await openCompare({ ...run, seed: 3 }))(35_000);
  expect(phrases.at(-1)).toBe('MySQL: still stopped.');
  expect(caption).toMatch(/but continue on Aurora\. Aurora had another replica to promote, R2\./);
});

it('a kill of only MySQL’s successor names Aurora’s target, and not its dead writer', async () => {
  const run = presetWith('one-row', [
    [400, { op: 'promote', target: 'R1' }],
    [3_000, kill('W')],
  ]);
  const { caption, phrases } = (await openCompare(run))(3_200);
  expect(phrases.at(-1)).toContain('while Aurora’s failover target was not hit');
  expect(caption).toContain('does not compare them');
});

it.each([
  ['B1', 'recovery 699 ms, waiting for a disk 38 s, recovery 5.6 s', '44 s', '38 s'],
  // A replay needs the mirror only to write its pages back.
  ['B2', 'recovery 6.3 s, waiting for a disk 32 s, recovery 5.5 ms', '38 s', '32 s'],
])('the wait for disk %s is a phase, and the cause', async (disk, phases, gap, wait) => {
  const run = presetWith('one-row', [
    [1_000, { op: 'write', count: 750, perSecond: 1_500, logMb: 1_000 }],
    [1_450, kill('W')],
    [19_500, kill(disk)],
  ]);
  const readAt = await openCompare({ ...run, seed: 3 });
  const waiting = readAt(52_000);
  expect(waiting.caption).toContain(`RDS is replacing disk ${disk}`);
  expect(waiting.labels.join()).toMatch(/waiting for a disk/);
  expect(waiting.labels.join()).not.toMatch(/replaying/);
  const { caption, phrases, caveats } = readAt(65_000);
  expect(caption).toContain(`MySQL opened ${gap} later, because it waited ${wait} for a disk.`);
  expect(phrases[1]).toContain(phases);
  expect(caveats[1]).toMatch(/is our setting/);
});

function selectWord(world: BaselineKernel) {
  const select = readWordAct('W');
  const fork = world.fork([{ at: world.position, act: toMysqlAct(select)! }]);
  for (const { envelope } of fork.runUntil(world.position.timeUs + millis(1_000))) {
    const { message } = envelope;
    if (message.type === 'REPLY' && message.result?.kind === 'rows')
      return message.result.rows[0]?.at(-1);
  }
  throw new Error('MySQL did not answer.');
}

it('the list gives the fate of a cut-off word that the next read confirms', () => {
  const fates = range(1, 12).map((ms) => {
    const script: TimedActs[] = [
      [400, writeWordAct(ORDER_ID, 'pear')],
      [400 + 0.8 * ms, kill('W')],
      [1_000, { op: 'restore', target: 'W' }],
    ];
    const [run, until] = [presetWith('one-row', script, IDLE), endOfInstant(millis(2_000))];
    const timeline = createComparedTimeline(run);
    const recording = new MysqlRecording(timeline);
    timeline.seek(until);
    const aurora = computeAccount(run, until);
    const [early, late] = [millis(900), until.timeUs].map((us) => {
      const { phrases } = mysqlAccountOf(recording.clients, aurora, run, us);
      return phrases.get(aurora.entries[0]!.key)!.text;
    });
    expect(early).not.toContain('recovery');
    expect(late).toMatch(
      selectWord(timeline.kernel) === 'pear' ? /committed|survived/ : /discarded/,
    );
    return late!.split('; ')[1];
  });
  expect(fates).toEqual(
    expect.arrayContaining([
      'the recovery discarded it.',
      'the recovery discarded it, as it was not in the binlog.',
      'it survived the recovery.',
    ]),
  );
});

it('an empty log is “nothing to replay” in every phase', async () => {
  const readAt = await openCompare(presetWith('one-row', [[400, kill('W')]], IDLE));
  expect(readAt(400).summary).toContain('Aurora has yet to notice the failure.');
  for (const ms of [400, 7_001, 18_002, 20_000]) {
    const { caption, labels } = readAt(ms);
    const words = [caption, ...labels].join();
    expect(words).toMatch(/nothing to replay/);
    expect(words).not.toMatch(/\b0 MB|replaying/);
  }
});
