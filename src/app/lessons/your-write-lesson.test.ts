import { beforeAll, expect, it, vi } from 'vitest';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { loadStepper } from '../stepper/lazy-stepper.ts';
import { openLesson } from './lesson.testkit.ts';

beforeAll(loadStepper);

const firstVisit = (reducedMotion = true) => createTestApp({ hidesTools: true, reducedMotion });
const pressEscape = ({ app }: TestApp) => app.commands.find(({ id }) => id === 'escape')?.run();

it('Forward steps through a write to its page, and then opens the story’s next part', async () => {
  const { app, move, finish } = await openLesson('#q=your-write');
  const { lessons, store } = app;
  expect([lessons.progress(), lessons.bar()]).toEqual(['introducing', null]);
  await move(1);
  expect([lessons.progress(), store.getState().settings.seen]).toEqual(['under way', []]);
  expect(lessons.bar()).toMatchObject({
    index: 0,
    mainLabel: 'Next step',
    story: { section: 'Part 1 of 7' },
  });
  await finish();
  const last = lessons.bar()!;
  expect(last).toMatchObject({
    index: last.steps.length - 1,
    mainLabel: 'Next part',
    leadsOn: true,
  });
  expect(app.playing.stepSelection.getState()).toMatch(/^w\d+b\d+c\d+$/);
  expect(store.getState().settings.seen).toEqual(['your-write']);
  await move(1);
  expect(store.getState().lesson).toBe('only-log');
  await move(-1);
  expect(lessons.bar()).toEqual(last);
});

it('Forward also leads on from beside the tools', async () => {
  const { app, move, finish } = await openLesson('#q=your-write');
  app.store.getState().setHidesTools(false);
  await app.playing.stepper.forward();
  await finish();
  await move(1);
  await vi.waitUntil(() => app.questions.question, 30_000);
  expect(app.store.getState().screen).toMatchObject({ lesson: 'only-log' });
});

it('Back leaves the stepper for the live cluster, and Forward returns to the step', async () => {
  const { app, address, frames } = await firstVisit(false);
  const { stepper, player } = app.playing;
  const live = player.run().interventions;
  await stepper.forward();
  await stepper.forward();
  frames.advance(5_000);
  const position = player.position();
  expect(address.fragments).toHaveLength(2);
  address.back();
  expect([stepper.isActive(), player.isPlaying()]).toEqual([false, true]);
  expect(player.run().interventions).toEqual(live);
  address.forward();
  expect([stepper.isActive(), player.position()]).toEqual([true, position]);
  frames.advance(5_000);
  expect(address.fragments).toHaveLength(2);
});

it('another run in the stepper adds only one history entry', async () => {
  const { app, address } = await firstVisit();
  await app.playing.stepper.forward();
  await app.playing.stepper.replaceRun({ ...app.player.run(), seed: 99 });
  expect(address.fragments).toHaveLength(3);
});

it('Back leaves a stepper that started before the router', async () => {
  const { playing } = (await firstVisit()).app;
  await playing.stepper.forward();
  const { app, address } = await createTestApp({
    hidesTools: true,
    reducedMotion: true,
    beforeStart: (early) => {
      early.player.open(playing.player.run(), playing.player.position());
      early.playing.stepSelection.setState(playing.stepSelection.getState());
    },
  });
  expect(app.playing.stepper.isActive()).toBe(true);
  address.back();
  await app.links.settled();
  expect(app.playing.stepper.isActive()).toBe(false);
});

it('Escape closes an opened node, then the stepper, and then nothing', async () => {
  const page = await firstVisit();
  const { store, playing } = page.app;
  await playing.stepper.forward();
  store.getState().setOpened({ id: 'B1' });
  await pressEscape(page);
  expect([store.getState().opened, playing.stepper.isActive()]).toEqual([null, true]);
  await pressEscape(page);
  expect(playing.stepper.isActive()).toBe(false);
  await pressEscape(page);
  expect(store.getState().course).toBeNull();
});

it('Escape closes a zoom level, and then leaves the lesson for the contents', async () => {
  const page = await createTestApp({ hash: '#q=quorum', reducedMotion: true });
  const { store, questions } = page.app;
  await questions.zoom.showVolume();
  await pressEscape(page);
  expect([questions.zoom.name, store.getState().course]).toEqual([null, null]);
  await pressEscape(page);
  expect(store.getState().course).not.toBeNull();
});

it('the word survives a reload on any screen, and a link carries it before it is written', async () => {
  const page = await firstVisit();
  page.app.playing.word.setState('a&b #é');
  await page.app.questions.open('vdl');
  const { questions, links } = (await page.reload()).app;
  for (const name of ['lose', 'quorum'] as const) {
    await questions.open(name);
    expect(questions.shortUrlHash()).toBeUndefined();
    const friend = await createTestApp({ hash: new URL(links.currentLink()).hash });
    expect(friend.app.questions.moment().word).toBe('a&b #é');
  }
});

it('a presentation goes on from its kills to the first part, with every node up', async () => {
  const { app, move } = await openLesson('#q=home&present');
  const healthy = [];
  for (const direction of [1, 1, -1, 1, 1, 1] as const) {
    await move(direction);
    healthy.push(app.player.view().groups[0]?.healthy);
  }
  expect([healthy, app.lessons.progress()]).toEqual([[5, 4, 5, 4, 3, 6], 'under way']);
  expect(app.store.getState()).toMatchObject({ lesson: 'your-write', presenting: true });
});
