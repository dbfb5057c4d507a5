import { describe, expect, it } from 'vitest';
import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { readingMs } from '../../../text/action-line.ts';
import { accountFeedOf } from '../../account/account-feed.ts';
import { leaveOut } from '../../account/leave-out.ts';
import { createTestApp } from '../../app.testkit.ts';
import { offeredActs, openSandbox } from '../answers/sandbox.testkit.ts';
import { linkTo, mountRecipient, receive, scriptedRun } from './replay.testkit.ts';

type Page = Awaited<ReturnType<typeof receive>>;

const kill = (target: string): Act => ({ op: 'crash', target });
const RUN = scriptedRun([
  [110, { op: 'crash-zone', az: 'C' }],
  [220, kill('B2')],
  [400, { op: 'restore', target: 'B2' }],
]);
const LINK = linkTo(RUN, 600);
const SEED_COUNT = 6;

function expectSummary({ screen, player }: Page): void {
  expect(screen()).toMatchObject({ isSummary: true, steps: null, subject: undefined });
  expect([screen().caption.id, player.position().timeUs]).toEqual(['summary.resumed', 600_000]);
}

/** Checks every stop, and returns their captions' IDs. */
async function watchAll(page: Page): Promise<readonly string[]> {
  const run = page.player.run();
  const ids: string[] = [];
  let count = 0;
  for (await page.watch(); page.screen().steps; await page.next()) {
    const { id, headline } = page.screen().caption;
    expect(page.falseClaims(), headline).toEqual([]);
    expect(page.player.count(), headline).toBeGreaterThanOrEqual(count);
    count = page.player.count();
    ids.push(id);
  }
  expect(page.player.run()).toBe(run);
  return ids;
}

/** A link to each stop must show the same, and lead on to the same next stop. */
async function expectLinkedStops(page: Page): Promise<void> {
  const shown = ({ screen, player }: Page) => [screen().caption, player.position()];
  await page.watch();
  page.app.director.pause();
  expect(page.app.director.mode()).toBe('replaying');
  while (page.app.director.isReplaying()) {
    const copy = await receive(page.app.links.currentFragment({}));
    expect(shown(copy)).toEqual(shown(page));
    expect(copy.player.edge().timeUs).toBe(page.player.edge().timeUs);
    for (const each of [page, copy]) await each.next();
    expect(shown(copy)).toEqual(shown(page));
  }
}

describe('the summary', () => {
  it('opens a link, with no live caption before it', async () => {
    const page = await receive(LINK);
    expect(page.firstCaption.id).toBe('account.pending');
    expectSummary(page);
    expect(page.screen().offersReplay).toBe(true);
  });

  it.each<[string, (page: Page) => unknown]>([
    ['Play', ({ player }) => player.play()],
    ['a seek', ({ player }) => player.seek(endOfInstant(500_000))],
    ['a kill', ({ presenter }) => presenter.controls.act(kill('A1'))],
  ])('ends with %s', async (_, action) => {
    const page = await receive(LINK);
    await action(page);
    page.player.pause();
    expect(page.screen().isSummary).toBeUndefined();
  });

  it('does not answer a kill that ends a comparison', async () => {
    const { app, player, presenter, screen, settle } = await receive(LINK);
    await settle(leaveOut(app.playing, listActions(player.run())[0]!));
    player.play();
    await settle(presenter.controls.act(kill('A1')));
    expect(screen().caption.id).toBe('cluster.nodes-down');
  });

  it('gives way to the live caption after Stop, and arrives after Continue', async () => {
    const test = await createTestApp({ hash: linkTo(RUN, 4_000) });
    const feed = accountFeedOf(test.app.playing);
    const mounting = mountRecipient(test);
    feed.stop();
    const { screen, settle } = await mounting;
    expect(screen().caption.id).toMatch(/^cluster/);
    await settle(feed.resume());
    expect(screen().caption.id).toBe('summary.resumed');
  });

  it('can be read in a link that opens playing', async () => {
    const { frames, screen, player } = await receive(linkTo(RUN, 600, true), false);
    frames.advance(6_000, 100);
    expect([screen().isSummary, player.isPlaying()]).toEqual([true, true]);
    frames.advance(3_000, 100);
    expect(screen().isSummary).toBeUndefined();
  });

  it('gives way to the live caption when playback reaches the next entry', async () => {
    const run = scriptedRun([
      [110, kill('A1')],
      [210, kill('B1')],
    ]);
    const { frames, screen, player } = await receive(linkTo(run, 200, true), false);
    expect(screen().isSummary).toBe(true);
    while (player.position().timeUs <= 210_000) frames.advance(100, 100);
    expect(screen().isSummary).toBeUndefined();
    expect(screen().caption.claim).toMatchObject({ liveSegments: 4 });
  });

  it.each(['A1', 'A1 B1 C1'])('keeps up with the list after a kill of %s', async (ids) => {
    const run = scriptedRun(ids.split(' ').map((id) => [110, kill(id)]));
    const { app, frames, screen, player } = await receive(linkTo(run, 111, true), false);
    const opening = screen().caption;
    const listed = () => accountFeedOf(app.playing).state.getState().account?.summary;
    frames.advance(5_000, 100);
    expect(screen().caption).toEqual(listed());
    frames.advance(1_000, 100);
    player.pause();
    expect(screen().caption).toEqual(listed());
    expect(screen().caption).not.toEqual(opening);
  });
});

describe('a replay', () => {
  it('stops at each consequence, and ends at the link’s moment without offering itself', async () => {
    const page = await receive(LINK);
    const ids = ['healthy', 'zone-down', 'writes-stop', 'catching-up', 'writes-resume'];
    expect(await watchAll(page)).toEqual(ids.map((id) => `cluster.${id}`));
    expectSummary(page);
    expect(page.screen().offersReplay).toBe(false);
  });

  it('reaches actions that are still ahead, and the failover after them', async () => {
    const page = await receive(linkTo(scriptedRun([[110, kill('W')]]), 50));
    expect(page.screen().isSummary).toBeUndefined();
    expect(await watchAll(page)).toContain('cluster.reopened');
    expect(page.screen().caption.id).toBe('summary.resumed');
  });

  it.each([0, 110_000, 400_000])('is offered by a script that opens at %i µs', async (timeUs) => {
    const { app, player, screen, watch, settle } = await receive(LINK);
    await settle(player.open(RUN, { timeUs, n: 0 }));
    expect(screen().offersReplay).toBe(true);
    await watch();
    await settle(app.director.escape());
    expect([screen().offersReplay, player.position().timeUs]).toEqual([true, timeUs]);
    player.seek(endOfInstant(1_000));
    expect(screen().offersReplay).toBeFalsy();
  });

  it('leaves an outage’s length to the account, and credits no action to the recipient', async () => {
    const { interventions } = scriptedRun([[50, { op: 'read', target: 'R1' }]]);
    const run = { ...RUN, interventions: [...interventions, ...RUN.interventions] };
    const { watch, next, screen } = await receive(linkTo(run, 600));
    const captions: string[] = [];
    for (await watch(); screen().steps; await next())
      captions.push(`${screen().caption.headline} ${screen().caption.detail}`);
    expect(captions.join()).toMatch(/a read.*writes resume/);
    expect(captions.filter((text) => /\bYou|\d\sms/.test(text))).toEqual([]);
  });

  it('shows one line in motion, and a second press arrives at the same stop', async () => {
    const { watch, next, app, player, screen, settle } = await receive(LINK, false);
    await watch();
    expect(await next()).toEqual(['Killed zone C.']);
    const arrived = [player.position(), screen().caption];
    await app.director.move(-1);
    await settle(Promise.all([app.director.move(1), app.director.move(1)]));
    expect([player.position(), screen().caption]).toEqual(arrived);
  });

  it.each([
    ['nodes', 'crash'],
    ['copies', 'lose'],
  ] as const)('counts the %s, and does not blame a last %s', async (noun, op) => {
    const run = scriptedRun([
      [110, { op: 'isolate-zone', az: 'C', on: true }],
      [220, { op, target: 'A2' }],
    ]);
    const { watch, next, screen, falseClaims } = await receive(linkTo(run, 400));
    for (const press of [watch, next, next]) await press();
    expect(screen().caption.headline).toMatch(new RegExp(`^Three ${noun} left`));
    expect([screen().subject?.parts[0], falseClaims()]).toEqual(['count', []]);
  });

  it('keeps its bar short with 200 actions', async () => {
    const slow = (k: number): Act => ({ op: 'slow', target: k % 2 ? 'A1' : 'B1', on: k % 4 < 2 });
    const page = await receive(
      linkTo(scriptedRun(Array.from({ length: 200 }, (_, k) => [k + 1, slow(k)])), 250),
    );
    await page.watch();
    for (let k = 0; k < 30; k++) await page.next();
    expect(page.screen().replayEntry).toBe('action-30');
    expect(page.screen().steps?.items.length).toBeLessThan(30);
    expect(page.screen().steps?.items.filter(({ isCurrent }) => isCurrent)).toHaveLength(1);
  });

  it.each(Array.from({ length: SEED_COUNT }, (_, k) => k + 1))(
    'is true at every stop of mixed run %i',
    async (seed) => {
      const sender = openSandbox({ ...createHomeRun(), seed });
      for (let k = 1; k <= 5; k++) {
        const acts = offeredActs(sender.player.view());
        await sender.act(acts[(seed * k * 7_919 + k * k) % acts.length]!);
        await sender.wait([0, 1_500, 70_000, 200_000][(seed + k) % 4]!);
      }
      const page = await receive(
        linkTo(sender.player.run(), sender.player.position().timeUs / 1_000),
      );
      const hash = page.player.hash();
      expect((await watchAll(page)).length).toBeGreaterThan(listActions(page.player.run()).length);
      expect([page.player.hash(), page.screen().isSummary]).toEqual([hash, true]);
      await expectLinkedStops(await receive(page.app.links.currentFragment({})));
    },
  );
});

describe('a replay that is left alone', () => {
  /** Returns the caption of every tenth of a second, until the replay ends or the time is up. */
  async function wait({ screen, settle }: Page, ms: number) {
    const captions = [];
    for (let left = ms; left > 0 && screen().steps; left -= 100) {
      captions.push(screen().caption);
      await settle();
    }
    return captions;
  }

  async function openAnimating(): Promise<Page> {
    const page = await receive(LINK, false);
    await page.watch();
    while (page.player.state() !== 'stepping') await page.settle();
    await wait(page, 500);
    return page;
  }

  it.each([false, true])(
    'plays to the end, with time to read (reduced motion: %s)',
    async (isReduced) => {
      const page = await receive(LINK, isReduced);
      await page.watch();
      const captions = await wait(page, 60_000);
      for (const name of ['zone-down', 'writes-stop', 'catching-up', 'writes-resume']) {
        const shown = captions.filter(({ id }) => id === `cluster.${name}`);
        expect(shown.length * 100).toBeGreaterThan(
          readingMs(`${shown[0]!.headline} ${shown[0]!.detail}`),
        );
      }
      expect(captions.some(({ id }) => id === 'replay.moving')).toBe(!isReduced);
      expectSummary(page);
    },
  );

  const pressK = ({ app }: Page) => app.commands.find(({ id }) => id === 'play')!.run();
  it.each<[string, (page: Page) => unknown, (page: Page) => unknown]>([
    ['the Pause key', pressK, pressK],
    ['a pause of the player', ({ player }) => player.pause(), pressK],
    ['a dialog', ({ player }) => player.suspend(), ({ player }) => player.resume()],
    [
      'a hidden tab',
      ({ frames }) => frames.setVisible(false),
      ({ frames }) => frames.setVisible(true),
    ],
  ])('stands still for %s, in motion and at a stop', async (_, halt, resume) => {
    const page = await openAnimating();
    for (const id of ['replay.moving', 'cluster.zone-down']) {
      const shownUs = page.player.shownUs();
      halt(page);
      await wait(page, 12_000);
      expect([page.player.shownUs(), page.screen().caption.id]).toEqual([shownUs, id]);
      resume(page);
      await wait(page, 3_000);
    }
    await wait(page, 60_000);
    expectSummary(page);
  });

  it('waits at the stop that the reader has stepped to', async () => {
    const page = await openAnimating();
    await page.next();
    await wait(page, 12_000);
    expect(page.screen()).toMatchObject({
      caption: { id: 'cluster.zone-down' },
      steps: { playback: 'Play' },
    });
  });

  it('gives way to free playback after a kill at a stop', async () => {
    const page = await openAnimating();
    await wait(page, 3_000);
    await page.presenter.controls.act(kill('A1'));
    const jump = page.player.lastJump();
    await page.settle(page.frames.advance(12_000, 1_000));
    expect(page.player.lastJump()).toBe(jump);
    expect([page.player.isPlaying(), page.screen().steps]).toEqual([true, null]);
  });
});

describe('in mid-replay', () => {
  /** Returns a page on its way to the first action's stop. */
  async function openMoving(): Promise<Page> {
    const page = await receive(LINK, false);
    await page.watch();
    void page.app.director.move(1);
    for (let frame = 0; frame < 10; frame++) await page.settle();
    expect(page.screen().caption.id).toBe('replay.moving');
    return page;
  }

  it.each<[string, (page: Page) => unknown]>([
    ['Escape', ({ app }) => app.director.escape()],
    ['Back', ({ address }) => address.back()],
  ])('%s returns to the summary', async (_, action) => {
    const page = await openMoving();
    await page.settle(action(page));
    await page.settle(page.frames.advance(5_000));
    expectSummary(page);
  });

  it('a reload stays in it, and Escape still returns to the summary', async () => {
    const page = await mountRecipient(await (await openMoving()).reload());
    const { director } = page.app;
    expect([director.mode(), director.isPlaying()]).toEqual(['replaying', false]);
    await page.settle(director.escape());
    expectSummary(page);
  });

  it('a link opens each stop', async () => expectLinkedStops(await receive(LINK)));

  it('a link to a replay of a run without actions opens the run', async () => {
    const link = linkTo(scriptedRun([]), 50, false, { replay: '60ms' });
    const { app, screen } = await receive(link);
    expect([app.director.mode(), screen().steps]).toEqual(['live', null]);
  });

  it('a seek ends it there', async () => {
    const { player, frames, settle, screen } = await openMoving();
    player.seek(endOfInstant(300_000));
    await settle(frames.advance(5_000));
    expect([player.position().timeUs, screen().steps]).toEqual([300_000, null]);
  });

  it('a kill says which actions it replaces, and Undo restores them', async () => {
    const { presenter, player, screen } = await openMoving();
    await presenter.controls.act(kill('A1'));
    expect(screen().caption.detail).toContain('two later actions');
    await presenter.controls.undo();
    expect(player.run().interventions).toEqual(RUN.interventions);
  });

  it('“Without it” compares the whole run, and Undo returns to the summary', async () => {
    const page = await openMoving();
    await page.settle(leaveOut(page.app.playing, listActions(page.player.run())[0]!));
    expect(page.screen().caption.headline).toMatch(/^Without/);
    await page.settle(page.presenter.controls.undo());
    expectSummary(page);
  });

  it('a lesson takes over the player', async () => {
    const { app, settle } = await openMoving();
    await settle(app.questions.open('page'));
    expect([app.director.mode(), app.store.getState().lesson]).toEqual(['teaching', 'page']);
  });
});
