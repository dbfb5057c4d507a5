import { afterEach, expect, it, vi } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { accountFeedOf } from '../../account/account-feed.ts';
import { SHORT_GAP_EVENTS } from '../../account/player-recordings.ts';
import { createTestApp } from '../../app.testkit.ts';
import { ThreadedChecker } from '../../background/threaded-checker.ts';
import { createWorker } from '../../background/worker.testkit.ts';
import { MAX_HOLD_MS } from '../../player/seek-pacing.ts';
import { loadDetails } from '../details/load-details.ts';
import { AccountPresenter } from '../replay/account-presenter.ts';
import { linkTo, type Script, scriptedRun } from '../replay/replay.testkit.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';
import type { CaptionLink } from '../sandbox-screen.ts';

const MAX_RATIO = 1.15;

await loadDetails();

const { step } = Kernel.prototype;
afterEach(() => {
  Kernel.prototype.step = step;
  vi.restoreAllMocks();
});

/** Opens a link on a slow device, whose account arrives `lateMs` after the seek has started. */
async function open(link: string, lateMs = 1_000) {
  const counter = { events: 0 };
  // A spy would keep every event in memory.
  Kernel.prototype.step = function (this: Kernel<never>) {
    counter.events++;
    return step.call(this);
  };
  const worker = createWorker(Infinity, (job) => {
    const { events } = counter;
    job();
    counter.events = events;
  });
  const { app, frames } = await createTestApp({ spawnWorker: () => worker, hidesTools: true });
  const { player, playing } = app;
  const presenter: SandboxPresenter = new SandboxPresenter(playing, () => presenter.screen());
  presenter.setOptions({ hasAccount: true, isHome: true });
  presenter.setPacing(true);
  frames.costMs = 2;
  counter.events = 0;
  app.links.open(link);
  await app.links.settled();
  const mounted = new Promise<void>((resolve) => frames.after(lateMs, resolve)).then(() => {
    presenter.account = new AccountPresenter(playing, () => presenter.screen());
    accountFeedOf(playing).state.subscribe(() => {});
  });
  player.holdSeekUntil(mounted);
  void player.settled().then(app.api.setReady);
  const runUntil = async (isDone: () => unknown): Promise<void> => {
    while (!isDone()) {
      frames.advance(16);
      await new Promise(setImmediate);
    }
  };
  const untilCaption = (id: RegExp) =>
    runUntil(() => player.state() !== 'seeking' && id.test(presenter.screen().caption.id));
  /** Returns the main thread's events for each of the run's, once the checker has reached the end. */
  const finalRatio = async (): Promise<number> => {
    player.pause();
    const checks = vi.spyOn(ThreadedChecker.prototype, 'checkUpTo');
    await runUntil(() => checks.mock.results.at(-1)?.value);
    expect(app.api.api.state()).toMatchObject({ checker: { upTo: player.edge(), broken: 0 } });
    return counter.events / player.cachedRange().to;
  };
  return { playing, player, presenter, runUntil, untilCaption, finalRatio };
}

const kill = (target: string): Act => ({ op: 'crash', target });
const ZONE_C: Act = { op: 'crash-zone', az: 'C' };
const at = (ms: number, ...acts: Act[]): Script => acts.map((act) => [ms, act]);
const small = (script: Script, ms: number) => linkTo(scriptedRun(script, createHomeRun()), ms);
const large = (script: Script, ms: number) => linkTo(scriptedRun(script, createTerabyteRun()), ms);

const FAILOVER = small(at(300, kill('W')), 31_000);

it.each([
  ['a repair at 1 TB', large(at(300, { op: 'lose', target: 'A11' }), 55_000)],
  ['the middle of a repair at 1 TB', large(at(300, ZONE_C, kill('A7')), 41_000)],
  ['the middle of a failover at 1 TB', large(at(9_000, kill('W')), 13_000)],
  ['a failover at 10 GB', FAILOVER],
  ['a long outage at 10 GB', small(at(9_000, ZONE_C, kill('A1')), 30_000)],
])('simulates a link to %s once, and checks all of it', async (_, link) => {
  const { untilCaption, finalRatio } = await open(link);
  await untilCaption(/^summary/);
  expect(await finalRatio()).toBeLessThanOrEqual(MAX_RATIO);
});

it('simulates a skip to a repair once', async () => {
  const { player, untilCaption, finalRatio } = await open(large(at(100, kill('B6')), 200));
  await untilCaption(/^summary/);
  player.requestSkip('repair');
  await untilCaption(/^repair.done/);
  expect(await finalRatio()).toBeLessThanOrEqual(MAX_RATIO);
});

it('simulates nothing again for a replay that is requested while the link opens', async () => {
  const { presenter, runUntil, finalRatio } = await open(FAILOVER);
  await runUntil(() => presenter.account);
  void presenter.controls.watch();
  expect(presenter.screen().caption.headline).toContain('replay');
  await runUntil(() => presenter.screen().replayEntry !== undefined);
  expect(await finalRatio()).toBeLessThanOrEqual(MAX_RATIO);
});

it('continues a stopped opening to the link’s own summary', async () => {
  const { player, presenter, runUntil, untilCaption, finalRatio } = await open(FAILOVER);
  await runUntil(() => player.count() > 6_000);
  player.pause();
  const [label, proceed] = presenter.screen().links[0] as CaptionLink;
  expect(label).toMatch(/^Continue to 31\ss$/);
  proceed();
  await untilCaption(/^summary/);
  expect([player.position().timeUs, presenter.screen().links]).toEqual([
    31_000_000,
    ['second replica'],
  ]);
  expect(await finalRatio()).toBeLessThanOrEqual(MAX_RATIO);
});

it('opens a link whose account never arrives', async () => {
  const { player, runUntil } = await open(FAILOVER, Infinity);
  await runUntil(() => player.state() === 'paused');
  expect(player.position().timeUs).toBe(31_000_000);
});

it('simulates again only what a very late account has missed', async () => {
  const { player, presenter, runUntil, untilCaption, finalRatio } = await open(
    FAILOVER,
    MAX_HOLD_MS + 200,
  );
  await runUntil(() => presenter.account);
  const missed = player.count();
  await untilCaption(/^summary/);
  expect(missed).toBeGreaterThan(2 * SHORT_GAP_EVENTS);
  expect(missed).toBeLessThan(player.count() / 2);
  expect(await finalRatio()).toBeLessThanOrEqual(MAX_RATIO + missed / player.count());
});

it('lists only the actions while a link opens, and keeps its picture moving', async () => {
  const { playing, player, presenter, untilCaption } = await open(
    large(at(300, kill('W')), 31_000),
  );
  const [columns, times] = [new Set<string>(), new Set<number>()];
  player.subscribe(() => {
    if (player.state() !== 'seeking') return;
    const { caption, links, moment } = presenter.screen();
    const entries = accountFeedOf(playing).state.getState().account?.entries ?? [];
    columns.add(
      [caption.id, ...links, ...entries.map((each) => each.title + each.consequence)].join(),
    );
    times.add(moment.view.timeUs);
  });
  await untilCaption(/^summary/);
  expect([...columns]).toEqual(['account.pending,Killed the writer']);
  expect(times.size).toBeGreaterThan(1);
});
