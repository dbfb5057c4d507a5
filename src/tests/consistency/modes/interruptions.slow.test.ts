/**
 * Interrupts the talk, the story, the stepper and a replay at random, while they are on the way to a
 * stop. The other sequences wait for each action to end, so they never meet these cases.
 */
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { nextTask } from '../../../app/clock/next-task.ts';
import { linkTo, receive, scriptedRun } from '../../../app/sandbox/replay/replay.testkit.ts';
import { momentRouteOf } from '../../../app/url/tour-route.ts';
import { STORY } from '../../../lessons/story/order.ts';
import { TALK_FRAGMENT } from '../../../scenario/tours/talk.ts';

const SEQUENCES = Number(process.env['INTERRUPTION_SEQUENCES'] ?? 12);
const ACTIONS_PER_SEQUENCE = 16;
const FRAME_MS = 100;
const STILL_MS = 3_000;

const REPLAYED = linkTo(scriptedRun([[300, { op: 'crash', target: 'W' }]]), 22_000);
const QUESTIONS = STORY.slice(1).map(({ name }) => name);
const LINKS = [
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11].map((moment) => `${TALK_FRAGMENT}&m=${moment}&present`),
  ...QUESTIONS.map((name) => `#q=${name}`),
  ...Array.from({ length: 3 }, () => ['#q=your-write', REPLAYED]).flat(),
];

async function openPage(link: string) {
  const page = await receive(link, false);
  const { app, frames, player, presenter } = page;
  const { tours } = app.links;
  app.director.subscribe(() => presenter.screen());
  async function wait(ms: number): Promise<void> {
    await Promise.all([app.links.settled(), vi.dynamicImportSettled()]);
    for (let left = ms; left > 0; left -= FRAME_MS) {
      frames.advance(FRAME_MS, FRAME_MS);
      await nextTask();
    }
  }
  /** A seek is a cut, which nobody watches, so it may end after an interruption. */
  async function finishCuts(): Promise<void> {
    do await wait(FRAME_MS);
    while (player.state() === 'seeking' && frames.isVisible());
  }
  function step(direction: 1 | -1): void {
    const startsReplay = app.director.mode() === 'live' && presenter.screen().offersReplay;
    if (direction === 1 && startsReplay && app.director.tour() === 'none')
      void presenter.controls.watch();
    else void app.director.remote(direction);
  }
  return { ...page, tours, wait, finishCuts, step };
}

type Page = Awaited<ReturnType<typeof openPage>>;

async function expectStill({ player, wait, finishCuts }: Page): Promise<void> {
  await finishCuts();
  const shownUs = player.shownUs();
  await wait(STILL_MS);
  expect(player.shownUs(), 'time runs on').toBe(shownUs);
}

/** Playback that something has held must go on afterward, and a tour must still reach its moment. */
async function hold(page: Page, start: () => () => void): Promise<void> {
  const { app, player, wait, finishCuts } = page;
  await finishCuts();
  const [wasPlaying, phase] = [player.isPlaying(), app.director.tour()];
  const end = start();
  await expectStill(page);
  const heldUs = player.shownUs();
  end();
  await wait(STILL_MS);
  if (wasPlaying) expect(player.shownUs(), 'playback does not resume').not.toBe(heldUs);
  expect(app.director.tour(), 'the tour loses its moment').toBe(phase);
}

async function kill(page: Page, choice: number): Promise<void> {
  const { app, player, presenter, tours, wait, finishCuts } = page;
  await finishCuts();
  const host = player.view().hosts[choice % player.view().hosts.length];
  if (app.director.mode() === 'teaching' || host?.state !== 'up' || presenter.isSeekingStep())
    return;
  const [act, shownUs] = [{ op: 'crash', target: host.id } as const, player.shownUs()];
  void presenter.controls.act(act);
  await wait(FRAME_MS);
  const applied = player.run().interventions.find((each) => each.act === act);
  expect(Math.abs((applied?.at.timeUs ?? 0) - shownUs), 'the kill’s time').toBeLessThanOrEqual(1);
  await finishCuts();
  if (tours.state.getState()) expect(app.director.tour(), 'no answer').toBe('detour');
}

const ACTIONS: Record<string, (page: Page, choice: number) => unknown> = {
  Next: ({ step }) => step(1),
  Back: ({ step }) => step(-1),
  kill,
  'a dialog': (page) => hold(page, () => page.app.director.hold()),
  'a hidden tab': (page) =>
    hold(page, () => {
      page.frames.setVisible(false);
      return () => page.frames.setVisible(true);
    }),
  async Pause(page) {
    await page.finishCuts();
    const command = page.app.commands.find(({ id }) => id === 'play')!;
    if (command.title() === 'Pause') command.run();
    await expectStill(page);
  },
  'a question': ({ app }, choice) =>
    app.questions.open(QUESTIONS[choice % QUESTIONS.length]!, true),
  'a link': ({ app }, choice) => app.links.open(LINKS[choice % LINKS.length]!),
};

/** The author's caption stands only on its own moment, and ours must be true of the picture. */
function checkCaption({ app, player, tours, presenter, falseClaims }: Page): void {
  const state = tours.state.getState();
  if (player.state() !== 'paused' || presenter.isBusy()) return;
  if (app.director.mode() !== 'teaching') expect(falseClaims()).toEqual([]);
  if (!state || state.phase === 'arriving' || app.director.tour() === 'detour') return;
  expect(momentRouteOf(state)).toMatchObject({ run: player.run(), at: player.position() });
}

const sequence = fc.record({
  link: fc.constantFrom(...LINKS),
  actions: fc.array(
    fc.record({
      name: fc.constantFrom(...Object.keys(ACTIONS), ...Array<string>(6).fill('Next')),
      choice: fc.nat(99),
      thenWaitMs: fc.constantFrom(0, 100, 300, 700, 1_500, 6_000),
    }),
    { minLength: ACTIONS_PER_SEQUENCE, maxLength: ACTIONS_PER_SEQUENCE },
  ),
});

it.each(await fc.sample(sequence, { seed: 1, numRuns: SEQUENCES }))(
  'sequence %# keeps its caption true, and stops time when asked',
  async ({ link, actions }) => {
    const page = await openPage(link);
    const done = [`open ${link.slice(0, 30)}`];
    for (const { name, choice, thenWaitMs } of actions) {
      done.push(`${name} (${choice}), then ${thenWaitMs} ms`);
      try {
        const result = ACTIONS[name]!(page, choice);
        // A lesson opens only as frames pass.
        if (name !== 'a question') await result;
        await page.wait(thenWaitMs);
        checkCaption(page);
      } catch (cause) {
        throw new Error(done.join('\n'), { cause });
      }
    }
  },
);
