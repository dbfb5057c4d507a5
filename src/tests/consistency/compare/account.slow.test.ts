/** Checks Compare's list, headline and lag against both systems' events: roles, the replica and healing. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { readComparedLag } from '../../../analysis/metrics/compared-lag.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { publishMysqlAccount } from '../../../app/account/mysql-account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { ADD_PAIRED_REPLICA } from '../../../scenario/acts/click-action.ts';
import { BURST_US, burstAct } from '../../../scenario/compare/burst.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { randomAt, randomIntBelow } from '../../../sim/engine/random/keyed-random.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { judgeAccount } from './account-judge.testkit.ts';
import { openTwoClusters } from './driver.testkit.ts';
import { followHistories } from './history.testkit.ts';

/** `PICTURE_SEEDS=100..119` adds those seeds. */
const [first = 0, last = -1] = process.env['PICTURE_SEEDS']?.split('..').map(Number) ?? [];

/** In this run, the first commits after an outage are slow. */
const BACKLOG_SEED = 18;

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const zone = (op: 'crash-zone' | 'restore-zone', az: 'A' | 'B' | 'C'): Act => ({ op, az });
const promote = (target: string): Act => ({ op: 'promote', target });

/** An act, or the milliseconds to the next moment that is judged. */
type Step = Act | number;
type Choose = <T>(...choices: readonly T[]) => T;

const race = (perSecond: number, appliers: number): readonly Step[] => [
  burstAct(perSecond, appliers),
  ...[200, BURST_US / 1_000 - 200],
  { op: 'reserve-row', id: 2000 },
  writeWordAct(2000, `w${perSecond}`),
  ...[30, 60, 900],
];
const COPY: readonly Step[] = [ADD_PAIRED_REPLICA, 1_000, 4_000, 9_000, 9_100, 100, 1_500];

const STORIES: readonly ((choose: Choose) => readonly Step[])[] = [
  (choose) => [
    promote('R1'),
    15_000,
    choose(kill('R1'), zone('crash-zone', 'B')),
    300,
    5_200,
    2_000,
  ],
  (choose) => [promote('R1'), 15_000, choose(kill('W'), zone('crash-zone', 'A')), 300, 19_000],
  (choose) => [...COPY, ...race(choose(1_000, 1_500), 1), kill('R2'), 900, restart('R2'), 50, 900],
  (choose) => [...COPY, promote('R2'), 15_000, choose(kill('R2'), zone('crash-zone', 'C')), 300],
  (choose) => [kill(choose('A1', 'A2')), kill(choose('B1', 'B2')), 20_000, 22_000],
  (choose) => [kill('R1'), choose(100, 6_000), kill('W'), 60_000, 74_000],
  (choose) => {
    const target = choose('R2', 'C1', 'C2', 'W', 'A1');
    const copy = [ADD_PAIRED_REPLICA, 6_000, kill(target), 2_000, restart(target), 3_000, 17_000];
    return [...copy, kill('C1'), ...race(choose(30, 600), choose(1, 4)), restart('C1'), 20, 2_000];
  },
];

const KINDS = [
  ...['same role', 'lost its standby', 'lost its primary', 'lost its read replica', 'headline'],
  ...['machine is down', 'drawn copy', 'drawn lag', 'drawn queue'],
  ...['outage', 'replaced disk', 'replaced host', 'not replaced', 'copying', 'copied', 'queue'],
  ...['on Aurora’s replicas', 'on MySQL’s replica', 'no lag', 'behind', 'lag'],
];
const isSlower = ({ kind }: { readonly kind: string }): boolean => kind === 'slower';
const counts: Record<string, number> = {};

function scheduleOf(seed: number) {
  let ordinal = 0;
  const below = (limit: number) => randomIntBelow(randomAt(seed, ordinal++), limit);
  const steps = STORIES[seed % STORIES.length]!((...choices) => choices[below(choices.length)]!);
  const [interventions, timesUs]: [Intervention[], number[]] = [[], []];
  let timeUs = millis(300) + below(100_000);
  for (const step of steps)
    if (typeof step !== 'number') interventions.push({ at: { timeUs, n: 0 }, act: step });
    else {
      timeUs += millis(step);
      timesUs.push(timeUs - 1);
    }
  return { run: { ...createHomeRun(), seed, interventions }, timesUs };
}

it.each([...range(STORIES.length), BACKLOG_SEED, ...range(first, last + 1)])(
  'says only what both systems’ events bear out in run %i',
  async (seed) => {
    const { run, timesUs } = scheduleOf(seed);
    const { app, frames, player, read, draw } = await openTwoClusters(run);
    const feed = accountFeedOf(app.playing).state;
    publishMysqlAccount(app.playing);
    const historiesAt = followHistories(run);
    const falsehoods: string[] = [];
    for (const us of timesUs) {
      player.seek(endOfInstant(us));
      frames.advance(1_000);
      const [account, mysql] = [feed.getState().account!, mysqlAccountStoreOf(player).getState()!];
      expect([account.untilUs, mysql.untilUs]).toEqual([us, us]);
      const words = {
        entries: account.entries
          .filter(({ action, isAhead }) => action && !isAhead)
          .map((entry) => [entry, mysql.phrases.get(entry.key)!.text] as const),
        items: sceneItems(draw().scene),
        caption: read().caption,
        readouts: readComparedLag({ account, mysql, pairedId: 'R2' }, us).map(({ text }) => text),
      };
      // No story slows a machine down, so a burst or a backlog must not pass for that.
      expect([account, mysql].map(({ writes }) => writes.filter(isSlower))).toEqual([[], []]);
      for (const [kind, of, said, actual] of judgeAccount(historiesAt(endOfInstant(us)), words)) {
        counts[kind] = (counts[kind] ?? 0) + 1;
        if (said !== actual)
          falsehoods.push(`${kind} (${of}) is ${said}, not ${actual}, at ${us} µs`);
      }
    }
    expect(falsehoods).toEqual([]);
  },
);

it('labels the lag of Aurora’s counterpart, once that is promoted and R1 is down', async () => {
  const acts = [
    [100, { op: 'add-instance', az: 'C', launchUs: millis(100), mysqlReplica: true }],
    [500, kill('R1')],
    [600, promote('R2')],
  ] as const;
  const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
  const { app, frames, player } = await openTwoClusters({ ...createHomeRun(), interventions });
  const feed = accountFeedOf(app.playing).state;
  publishMysqlAccount(app.playing);
  player.seek(endOfInstant(millis(12_000)));
  frames.advance(1_000);
  const [account, mysql] = [feed.getState().account!, mysqlAccountStoreOf(player).getState()!];
  const readouts = readComparedLag({ account, mysql, pairedId: 'R2' }, millis(12_000));
  expect(readouts.at(-1)?.text).toBe('Aurora’s R2: promoted');
});

it('gives no verdict on a race that waited for a kill of different roles', async () => {
  const acts = [
    [300, promote('R1')],
    [15_000, kill('R1')],
    [15_100, { op: 'reserve-row', id: 2000 }],
    [15_100, writeWordAct(2000, 'pear')],
  ] as const;
  const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
  const { player, read } = await openTwoClusters({ ...createHomeRun(), interventions });
  player.seek(endOfInstant(millis(34_000)));
  player.seek(endOfInstant(millis(16_000)));
  const captions = read().race!.stops.map((us) => {
    player.seek(endOfInstant(us));
    return read().caption;
  });
  expect(captions.map(({ id }) => id)).toContain('compare.uneven');
  for (const { detail } of captions) expect(detail).toContain('but MySQL only its standby');
});

// A judge finds nothing to refute once the sentences have been reworded.
it('has judged every kind of statement', async ({ annotate }) => {
  await annotate(JSON.stringify(counts));
  expect(KINDS.filter((kind) => !counts[kind])).toEqual([]);
});
