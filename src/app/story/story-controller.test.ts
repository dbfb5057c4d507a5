import { describe, expect, it } from 'vitest';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { stepRangeOf } from '../../lessons/steps/step-range.ts';
import { parseStepRef } from '../../lessons/steps/step-ref.ts';
import { createPausedTestApp, createTestApp } from '../app.testkit.ts';
import { readingTimeMs } from './story-autoplay.ts';

const COUNT_STEP = { chapter: 's05', step: 'count' };

/** Waits until a link's story step is open. The chapters load asynchronously. */
async function waitForLinkedStep({
  app,
}: Awaited<ReturnType<typeof createTestApp>>): Promise<void> {
  await app.story.load();
  await app.player.settled();
  await Promise.resolve();
}

it('resumes the step in a link with the view, selection, rate and playback state of the link', async () => {
  const { app } = await createPausedTestApp();
  await app.story.open(COUNT_STEP);
  await app.player.settled();
  app.store.getState().setTab('log');
  app.store.getState().select({ kind: 'node', id: 'B2' });
  app.player.setRate(5_000);
  const link = app.links.currentLink({ start: 'playing' });

  const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
  await waitForLinkedStep(other);
  const { player, store } = other.app;
  expect(store.getState().story).toMatchObject(COUNT_STEP);
  expect(store.getState().selection).toEqual({ kind: 'node', id: 'B2' });
  expect(store.getState().tab).toBe('log');
  expect(player.rateUs()).toBe(5_000);
  expect(player.state()).toBe('playing');
});

it('closes a step that needs the workbench when the user switches to the landing page', async () => {
  const { app } = await createPausedTestApp();
  const { setLanding } = app.store.getState();
  for (const [name, stays] of [
    ['s09.two-each', false],
    ['s05.count', true],
  ] as const) {
    setLanding(false);
    await app.story.open(parseStepRef(name));
    setLanding(true);
    expect(app.store.getState().story !== null).toBe(stays);
  }
});

it.each([
  ['s05.count', true],
  ['s01.database', false],
  ['s08.write', false],
  ['s01.group', false],
])(
  'shows %s on the landing page only if that page has everything the step refers to',
  async (name, staysOnLanding) => {
    const { app } = await createPausedTestApp();
    app.store.getState().setLanding(true);
    await app.story.open(parseStepRef(name));
    expect(app.store.getState()).toMatchObject({ isLanding: staysOnLanding, linkProblem: null });
  },
);

it('keeps playing a link that starts after its step was completed', async () => {
  const { app, frames } = await createPausedTestApp();
  await app.story.open(COUNT_STEP);
  app.story.navigate('show');
  frames.advance(30_000);
  expect(app.store.getState().story?.done).toBe(true);
  const link = app.links.currentLink({ start: 'playing' });

  const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
  await waitForLinkedStep(other);
  expect(other.app.store.getState().story?.done).toBe(true);
  expect(other.app.player.state()).toBe('playing');
});

const openings = CHAPTERS.flatMap(({ id, steps }) =>
  steps.filter(({ opening }, i) => i === 0 || opening).map((step) => [id, step.id] as const),
);

it.each(openings)('opens %s.%s at its start, neither done nor diverged', async (chapter, step) => {
  const { app, frames } = await createPausedTestApp();
  await app.story.open({ chapter, step });
  await app.player.settled();
  frames.advance(100);
  expect(app.store.getState().story).toMatchObject({
    chapter,
    step,
    hasLeftRun: false,
    done: false,
  });
});

it('starts the next step where the previous one was completed, even if the run continued', async () => {
  const { app, frames } = await createPausedTestApp({ reducedMotion: true });
  await app.story.open({ chapter: 's10', step: 'suspect' });
  app.story.navigate('show');
  frames.advance(1_000);
  const completedAt = app.player.position();
  app.player.seek({ timeUs: 3_000_000, n: 0 });
  await app.player.settled();
  app.story.navigate('next');
  await app.player.settled();
  frames.advance(100);
  expect(app.player.position()).toEqual(completedAt);
  expect(app.store.getState().story).toMatchObject({
    step: 'both',
    done: false,
    hasLeftRun: false,
  });
});

it.each([
  ['s05', 'slow'],
  ['s06', 'noise'],
  ['s10', 'suspect'],
  ['s12', 'zombie'],
])(
  'applies the acts of %s.%s at the start of the step, not during the seek to it',
  async (chapter, step) => {
    const { app, frames } = await createPausedTestApp();
    frames.costMs = 4;
    await app.story.open({ chapter, step });
    app.story.navigate('show');
    for (let i = 0; i < 500 && app.player.state() === 'seeking'; i++) frames.advance(16);
    await app.player.settled();
    await Promise.resolve();
    const range = stepRangeOf(
      CHAPTERS.find(({ id }) => id === chapter)!,
      CHAPTERS.find(({ id }) => id === chapter)!.steps.findIndex(({ id }) => id === step),
    )!;
    const lastIntervention = app.player.run().interventions.at(-1);
    expect(lastIntervention?.at.timeUs).toBe(range.start.at.timeUs);
    expect(app.store.getState().story).toMatchObject({ step, hasLeftRun: false });
  },
);

it.each(CHAPTERS.map(({ id, steps }) => [id, steps[0].id] as const))(
  'does not complete or announce %s.%s when the user skips it',
  async (chapter, step) => {
    const { app, announcements } = await createPausedTestApp();
    await app.story.open({ chapter, step });
    await app.player.settled();
    announcements.length = 0;
    app.story.navigate('next');
    await app.player.settled();
    const { settings, story } = app.store.getState();
    expect(settings.story.done).toEqual([]);
    expect(announcements.filter((each) => !each.startsWith('Simulation: '))).toEqual([]);
    expect(story?.step === step && story.chapter === chapter && chapter !== 's19').toBe(false);
  },
);

it('keeps a run that was opened while the step of a link was loading', async () => {
  const { app } = await createPausedTestApp();
  await app.story.open({ chapter: 's12', step: 'zombie' });
  await app.player.settled();
  const link = app.links.currentLink();

  const { app: other, frames } = await createPausedTestApp();
  frames.costMs = 4;
  other.links.open(link.slice(link.indexOf('#')));
  const busy = other.player.scenarios().find(({ id }) => id === 'busy')!;
  other.player.open({ scenario: busy, seed: 5, interventions: [] });
  await other.story.load();
  for (let i = 0; i < 5; i++) await Promise.resolve();
  frames.advance(1_000);
  expect(other.store.getState().story).toBeNull();
  expect(other.player.run().scenario.id).toBe('busy');
});

it("does not start the next step at a checker violation that meets only part of the current step's condition", async () => {
  const { app, api, frames } = await createPausedTestApp({ reducedMotion: true });
  app.api.setReady();
  await api.ready;
  await app.story.open({ chapter: 's19', step: 'join' });
  await app.player.settled();
  frames.advance(1_000);
  app.story.navigate('show');
  await app.player.settled();
  frames.advance(20_000);
  expect(app.store.getState().story).toMatchObject({ step: 'join', done: true });
  app.story.navigate('next');
  await app.player.settled();
  const chapter = CHAPTERS.find(({ id }) => id === 's19')!;
  const { start } = stepRangeOf(
    chapter,
    chapter.steps.findIndex(({ id }) => id === 'miss'),
  )!;
  expect(app.player.position().timeUs).toBeGreaterThanOrEqual(start.at.timeUs);
});

/**
 * Opens a step that waits for one write, and returns helpers to advance time, seek and count the
 * acts.
 */
async function openWriteStep() {
  const test = await createPausedTestApp();
  const { app, frames } = test;
  await app.story.open({ chapter: 's03', step: 'another-group' });
  await app.player.settled();
  const setupActs = app.player.run().interventions.length;
  const wait = (ms: number): void => frames.advance(ms);
  const goTo = async (timeUs: number): Promise<void> => {
    app.player.seek({ timeUs, n: 0 });
    await app.player.settled();
    wait(200);
  };
  return { ...test, wait, goTo, acts: () => app.player.run().interventions.length - setupActs };
}

it('applies the acts of a step only once, whether the user or autoplay requests them', async () => {
  const { app, wait, acts } = await openWriteStep();
  app.story.navigate('show');
  app.story.navigate('show');
  expect(acts()).toBe(1);
  app.player.undo();
  wait(100);
  expect(acts()).toBe(0);
  // During autoplay, the user may click the button just before the timer would have triggered it.
  app.store.getState().setAutoplay(true);
  wait(readingTimeMs(CHAPTERS.find(({ id }) => id === 's03')!.steps[0].intro) - 1_000);
  app.story.navigate('show');
  wait(2_000);
  expect(acts()).toBe(1);
});

it('stops autoplay when the user opens another run, and keeps that run', async () => {
  const { app, wait } = await openWriteStep();
  app.store.getState().setAutoplay(true);
  const busy = app.player.scenarios().find(({ id }) => id === 'busy')!;
  app.player.open({ scenario: busy, seed: 5, interventions: [] });
  wait(60_000);
  expect(app.player.run().scenario.id).toBe('busy');
  expect(app.store.getState()).toMatchObject({ autoplay: false, story: { hasLeftRun: true } });
});

it('keeps the completion position of a step across seeks in both directions', async () => {
  const { app, wait, goTo } = await openWriteStep();
  app.story.navigate('show');
  wait(30_000);
  const completedAt = app.player.position();
  await goTo(60_000);
  await goTo(0);
  await goTo(60_000);
  expect(app.store.getState().story).toMatchObject({ done: true, hasLeftRun: false });
  app.story.navigate('next');
  await app.player.settled();
  expect(app.player.position()).toEqual(completedAt);
});

it('marks a step as not done when its act is undone', async () => {
  const { app, wait } = await openWriteStep();
  app.story.navigate('show');
  wait(30_000);
  app.player.undo();
  wait(200);
  expect(app.store.getState().story).toMatchObject({ done: false, hasLeftRun: false });
  app.story.navigate('next');
  await app.player.settled();
  wait(200);
  expect(app.store.getState().story).toMatchObject({ hasLeftRun: false, done: false });
});

describe('the outcome of a step', () => {
  it('is announced as plain text, as is the feedback on a prediction', async () => {
    const { app, frames, announcements } = await createPausedTestApp();
    await app.story.open(COUNT_STEP);
    const controller = await app.story.load();
    announcements.length = 0;
    controller?.choosePrediction(2);
    controller?.choosePrediction(1);
    expect(announcements).toEqual([]);
    app.story.navigate('show');
    frames.advance(30_000);
    expect(announcements.at(-1)).toMatch(
      /^The fourth ack made the commit record .* after \d+ µs\..* prediction was right\. Any four/,
    );
  });

  it('is shown immediately with reduced motion, at the same position as with animation', async () => {
    const stepRef = { chapter: 's10', step: 'suspect' };
    const animated = await createPausedTestApp();
    const reduced = await createPausedTestApp({ reducedMotion: true });
    for (const { app, frames } of [animated, reduced]) {
      await app.story.open(stepRef);
      frames.advance(1_000);
      app.story.navigate('show');
    }
    animated.frames.advance(30_000);
    reduced.frames.advance(200);
    const { story } = reduced.app.store.getState();
    expect(story).toMatchObject({ done: true, skippedAnimation: true });
    expect(animated.app.store.getState().story).toMatchObject({
      done: true,
      skippedAnimation: false,
    });
    expect(reduced.app.player.position()).toEqual(animated.app.player.position());
    expect(reduced.app.player.hash()).toBe(animated.app.player.hash());
    expect(reduced.announcements.at(-1)).toMatch(
      /^Skipped the animation because reduced motion is on\. /,
    );
    expect(animated.announcements.at(-1)).not.toContain('motion');
  });

  it('is shown immediately with reduced motion even if it depends on the checker', async () => {
    const { app, api, frames } = await createPausedTestApp({ reducedMotion: true });
    app.api.setReady();
    await api.ready;
    await app.story.open({ chapter: 's18', step: 'lost' });
    frames.advance(1_000);
    app.story.navigate('show');
    await app.player.settled();
    frames.advance(20_000);
    expect(app.store.getState().story).toMatchObject({ done: true, skippedAnimation: true });
    expect(api.violations()).toMatchObject([{ invariant: 'I13' }]);
  });
});
