import { expect, it } from 'vitest';
import { publishMysqlAccount } from '../../../app/account/mysql-account-feed.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { ADD_PAIRED_REPLICA } from '../../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const { workload } = createHomeRun().scenario.config;

/** Clicks each machine, and waits for each number of seconds. */
async function play(steps: readonly (string | number)[], changes: Partial<ClusterConfig> = {}) {
  const run = createHomeRun();
  const config = { ...run.scenario.config, workload: { ...workload, perSecond: 2 }, ...changes };
  const view = await openTwoClusters({ ...run, scenario: { ...run.scenario, config } });
  for (const step of steps)
    if (typeof step === 'string') view.click(step);
    else view.wait(seconds(step));
  return view;
}

function captionOf(view: TwoClusters): string {
  const { headline, detail } = view.read().caption;
  return `${headline} ${detail}`.replaceAll('\u00a0', ' ');
}
const textsOf = (view: TwoClusters) => sceneTexts(view.draw().scene).join('\n');
async function accountOf({ app, player, frames }: TwoClusters) {
  const stop = publishMysqlAccount(app.playing);
  await frames.advance(1_000);
  const account = mysqlAccountStoreOf(player).getState()!;
  stop();
  return account;
}
const phrasesOf = async (view: TwoClusters): Promise<readonly string[]> =>
  [...(await accountOf(view)).phrases.values()].map(({ text }) => text.replaceAll('\u00a0', ' '));
const STALE_STANDBY = ['R1', 8, 'W', 4, 'R1', 20];

it.each([
  [11, 'MySQL cannot recover by itself.'],
  [12, 'RDS replaces the primary’s host after 120 s.'],
] as const)(
  'explains a stale standby on engine %i, and offers a restart',
  async (engine, outlook) => {
    const view = await play(STALE_STANDBY, { engine });
    expect(captionOf(view)).toContain(
      `standby has missed commits, so it cannot take over. ${outlook}`,
    );
    expect(!!view.link(/^Skip/)).toBe(engine === 12);
    view.link(/^Restart MySQL’s primary/)!.run();
    view.player.pause();
    view.wait(seconds(1));
    expect(captionOf(view)).toMatch(
      /no instance that could take over\. MySQL restarted, and replayed/,
    );
  },
);

it('skips to the primary’s new host', async () => {
  const view = await play(STALE_STANDBY);
  expect(textsOf(view)).toMatch(/being replaced|replacing/);
  view.link(/^Skip until MySQL resumes/)!.run();
  await view.player.settled();
  expect(captionOf(view)).toMatch(/MySQL restarted on a new host/);
});

it('follows a disk’s replacement, and then needs Aurora’s node back to kill it again', async () => {
  const view = await play(['ebsB', 10]);
  expect(captionOf(view)).toContain('RDS replaces disk B1 after 38 s.');
  view.wait(seconds(22));
  expect(captionOf(view)).toContain('RDS is replacing disk B1.');
  expect(textsOf(view)).toMatch(/^replacing$/m);
  view.wait(seconds(8));
  expect(captionOf(view)).toMatch(/^RDS has replaced disk B1\./);
  expect(textsOf(view)).toMatch(/^replaced$/m);
  expect(view.actionOf('ebsB')).toMatchObject({
    act: null,
    reason: expect.stringMatching(/B1 is still down/),
  });
  view.click('B1');
  view.wait(seconds(1));
  expect(view.actionOf('ebsB')?.act).toEqual({ op: 'crash', target: 'B1' });
});

it('replaces a disk of the read replica', async () => {
  const view = await play([]);
  view.player.executeAct(ADD_PAIRED_REPLICA);
  view.wait(seconds(25));
  view.click('ebsC');
  view.wait(seconds(1));
  expect(captionOf(view)).toMatch(/replica cannot write.*RDS replaces disk C1 after 38 s\./);
  view.wait(seconds(38));
  expect(textsOf(view)).toMatch(/^replaced$/m);
  expect(view.read().replicas?.mysql).toMatchObject({ isBlocked: false, behindSinceUs: null });
});

it('replaces the standby, whether or not Aurora’s R1 returns', async () => {
  const view = await play(['R1', 10]);
  expect(captionOf(view)).toContain('RDS replaces the standby’s host after 120 s.');
  view.wait(seconds(111));
  expect(captionOf(view)).toMatch(/^RDS has replaced the standby’s host\./);
  expect(textsOf(view)).toMatch(/^replaced/m);
  expect(view.actionOf('mysqlB')?.reason).toMatch(/R1 is still down/);
  view.click('R1');
  view.wait(seconds(2));
  expect(await phrasesOf(view)).toEqual([
    expect.stringMatching(/stopped for 5.0 s; RDS replaced that host after 2 min/),
    expect.stringMatching(/per commit; RDS had already replaced that host/),
  ]);
  expect(view.actionOf('mysqlB')?.act).toEqual({ op: 'crash', target: 'R1' });
});

it('does not call a shorter chain faster behind a slow primary', async () => {
  const view = await play([]);
  view.player.executeAct({ op: 'slow', target: 'W', on: true });
  view.wait(seconds(1));
  view.click('R1');
  view.wait(seconds(9));
  expect(view.read().caption.id).toBe('compare.alone');
  expect(captionOf(view)).not.toMatch(/faster/);
});

it('copies a replica anew that has lost both disks', async () => {
  const view = await play([]);
  view.player.executeAct(ADD_PAIRED_REPLICA);
  view.wait(seconds(25));
  for (const id of ['ebsC', 'mirrorC']) view.click(id);
  view.wait(seconds(5));
  expect(captionOf(view)).toMatch(
    /both of its disks are down\. After 30 s, .* anew\..* may be old/,
  );
  view.wait(seconds(30));
  expect(captionOf(view)).toMatch(/^MySQL’s replica is copying the database anew/);
  expect(textsOf(view)).toMatch(/^2( of |\/)10 GB$/m);
  const { lags } = (await accountOf(view)).replica!;
  expect(lags.at(-1)!.max.value / seconds(1)).toBeCloseTo(30, -0.5);
  view.wait(seconds(17));
  expect(view.read().replicas).toMatchObject({
    lacksCommits: false,
    mysql: { state: 'open', waiting: [] },
  });
  expect((await phrasesOf(view)).join()).toMatch(
    /two empty disks after 30 s, copied 10 GB anew, and opened after 50 s/,
  );
});

it.each([
  [0, 'has the whole database'],
  [5, 'lacks confirmed commits, so its answers may be old'],
])(
  'after a replica has missed %i s before the loss of two zones, says that it %s',
  async (missed, words) => {
    const view = await play([]);
    const { player } = view;
    player.executeAct(ADD_PAIRED_REPLICA);
    view.wait(seconds(25.25));
    view.click('R2');
    view.wait(seconds(missed));
    for (const az of ['A', 'B'] as const) player.executeAct({ op: 'crash-zone', az });
    view.click('R2');
    view.wait(seconds(18));
    expect(captionOf(view)).toContain(`MySQL’s replica ${words}`);
    expect(/whole/.test(captionOf(view))).toBe(missed === 0);
    expect(/^(lacks commits|behind)/m.test(textsOf(view))).toBe(missed > 0);
  },
);

it('says why a recovery discarded a word whose redo was on every disk', async () => {
  const view = await play([]);
  while (view.read().caption.id !== 'compare.binlog') await view.press();
  view.click('W');
  while (view.mainLabel() === 'Next step') await view.press();
  expect(captionOf(view)).toMatch(/MySQL does not have it.*had its redo, but not its binlog/);
  expect(textsOf(view)).not.toContain('now in page');
  expect((await phrasesOf(view))[0]).toMatch(
    /connection lost .*discarded it, as it was not in the binlog/,
  );
});

it('skips to a new disk if there is no standby', async () => {
  const view = await play(['R1', 8, 'ebsA', 1]);
  expect(captionOf(view)).toContain('RDS replaces disk A1 after 38 s.');
  view.link(/^Skip until MySQL resumes/)!.run();
  await view.player.settled();
  expect(captionOf(view)).toMatch(/without its standby.*RDS has replaced disk A1\./);
});

it('says that MySQL cannot recover without a current copy', async () => {
  const view = await play(['R1', 8, 'A', 1]);
  expect(captionOf(view)).toContain('MySQL cannot recover: no disk that is up has every commit.');
  expect(view.link(/^Skip/)).toBeUndefined();
  expect(view.link(/^Restart/)?.label).toBe('Restart zone A');
});

it('finds the end of an outage in which a busy workload is refused for minutes', async () => {
  const view = await play(['R1', 0.001, 'W', 0.001], {
    workload: { ...workload, perSecond: 2_000 },
  });
  expect((view.read().resumption?.atUs ?? 0) / seconds(1)).toBeCloseTo(121, 0);
});
