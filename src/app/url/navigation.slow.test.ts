import { describe, expect, it } from 'vitest';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import type { AppServices } from '../app.ts';
import { activePanel } from '../store/active-panel.ts';
import { SANDBOX_SCREEN } from '../store/navigation/screen.ts';
import { fragmentOf, HOME_FRAGMENT } from './fragment.ts';

const firstVisit = () => createTestApp({ hidesTools: true, reducedMotion: true });
const openAfresh = (link: string) => createTestApp({ hash: fragmentOf(link), reducedMotion: true });

/** Describes what the user sees, without using the code that creates links. */
async function observe({ app }: TestApp) {
  await app.links.settled();
  const state = app.store.getState();
  const { screen, sliderSteps, asTable, linkTitle, hidesTools } = state;
  return {
    screen,
    sliderSteps,
    asTable,
    linkTitle,
    opened: state.opened,
    panel: hidesTools ? null : activePanel(state),
    headline: hidesTools ? app.questions.caption()?.headline : undefined,
    step: app.playing.stepSelection.getState(),
    at: app.player.position(),
    hash: app.player.hash(),
  };
}

const SCREENS: Record<string, (app: AppServices) => unknown> = {
  'All tools': ({ commands }) => commands.find(({ id }) => id === 'simple')!.run(),
  'a view as a table': ({ store }) => {
    store.getState().setTab('log');
    store.getState().setAsTable(true);
  },
  'a question': ({ questions }) => questions.open('quorum'),
  'a zoomed question': ({ questions }) =>
    questions.open('quorum').then(() => questions.zoom.showVolume()),
  'a question with an opened node': ({ questions, store }) =>
    questions.open('quorum').then(() => store.getState().setOpened({ id: 'B1' })),
  'the answers': ({ questions }) => questions.open('answers'),
  'the incident list': ({ links }) => links.open('#q=incidents'),
  'an incident': ({ links }) => links.open('#q=stale-read'),
  'the drill': ({ links }) => links.open('#q=drill'),
  'a chapter': ({ questions }) => questions.open('s05.count'),
  'a chapter by its address': ({ links }) => links.open('#ch=s07'),
  'a puzzle by its address': ({ links }) => links.open('#ch=s15.late-replica'),
  'a puzzle': async (app) => {
    await app.questions.open('s15.stop-commits');
    app.player.executeAct({ op: 'crash', target: 'B1' });
    app.questions.setSlider(0, 1);
  },
};

it.each(Object.keys(SCREENS))(
  'keeps %s across a link, Back, Forward and a reload',
  async (name) => {
    const page = await firstVisit();
    const { app, address } = page;
    app.player.executeAct({ op: 'crash', target: 'A1' });
    await app.playing.stepper.forward();
    await app.playing.stepper.forward();
    const first = await observe(page);
    expect(first.step).not.toBeNull();
    await SCREENS[name]!(app);
    await app.links.settled();
    app.player.step('event', -1);
    const second = await observe(page);
    expect(second.screen).not.toEqual(SANDBOX_SCREEN);
    expect(second.step).toBeNull();

    const linked = await openAfresh(app.links.currentLink({ title: '<b>Look</b>' }));
    expect(await observe(linked)).toEqual({ ...second, linkTitle: '<b>Look</b>' });
    linked.address.type(HOME_FRAGMENT);
    expect(await observe(linked)).toEqual(await observe(await firstVisit()));

    address.back();
    expect(await observe(page)).toEqual(first);
    address.forward();
    expect(await observe(page)).toEqual(second);
    expect(await observe(await page.reload())).toEqual(second);
    // The first screen, the stepper and this screen each have an entry.
    expect(address.fragments).toHaveLength(3);
  },
);

describe('the position', () => {
  it('survives a reload during playback', async () => {
    const page = await createTestApp();
    page.frames.advance(5_000);
    const before = await observe(page);
    const reloaded = await page.reload();
    expect(await observe(reloaded)).toEqual(before);
    expect(reloaded.app.player.state()).toBe('playing');
  });

  it.each<[string, (page: TestApp) => void]>([
    ['a typed link', ({ address }) => address.type('#q=incidents')],
    ['another run', ({ app: { player } }) => player.open({ ...player.run(), seed: 9 })],
  ])('is restored by Back after playback was left for %s', async (_, leave) => {
    const page = await createTestApp();
    page.frames.advance(5_000);
    const before = await observe(page);
    leave(page);
    expect(await observe(page)).not.toEqual(before);
    page.address.back();
    expect(await observe(page)).toEqual(before);
  });

  it('after a reload is the target of an unfinished seek', async () => {
    const { app, frames, reload } = await firstVisit();
    const target = { timeUs: 900_000, n: 0 };
    frames.costMs = 50;
    app.player.seek(target);
    expect(app.player.state()).toBe('seeking');
    expect((await reload()).app.player.position()).toEqual(target);
  });

  it('after a reload is the target of an unfinished step', async () => {
    const { app, reload } = await createTestApp();
    app.player.step('commit', 1);
    expect(app.player.state()).toBe('stepping');
    const reloaded = await reload();
    app.player.finishStep();
    expect(reloaded.app.player.position()).toEqual(app.player.position());
  });
});

describe('in a chapter that was opened from its part', () => {
  async function openChapterFromQuestion() {
    const page = await openAfresh('#q=failures');
    const question = await observe(page);
    await page.app.questions.open('s09');
    return { page, question };
  }

  it('a link to another question opens that question', async () => {
    const { page } = await openChapterFromQuestion();
    page.address.type('#q=three');
    expect(await observe(page)).toEqual(await observe(await openAfresh('#q=three')));
  });

  it('going back from its first step returns to the part and its run', async () => {
    const { page, question } = await openChapterFromQuestion();
    await page.app.director.move(-1);
    expect(await observe(page)).toEqual(question);
  });
});

it.each(['#q=quorum', '#ch=s05'])(
  'abandons %s if the user goes back while it loads',
  async (hash) => {
    const page = await firstVisit();
    const first = await observe(page);
    page.address.type(hash);
    const loading = page.app.links.settled();
    page.address.back();
    await loading;
    expect(await observe(page)).toEqual(first);
    expect(page.address.fragments[1]).toBe(hash);
  },
);

it('keeps a link’s title across a reload, until another scenario opens', async () => {
  const { app } = await (await openAfresh(encodeLink({ ...DEFAULT_LINK, title: 'Look' }))).reload();
  expect(app.store.getState().linkTitle).toBe('Look');
  await app.questions.open('quorum');
  expect(app.store.getState().linkTitle).toBe('');
});

it('opens the run of a link whose puzzle is unknown', async () => {
  const { app } = await openAfresh(encodeLink({ ...DEFAULT_LINK, ui: { puzzle: 'nope' } }));
  expect(app.store.getState()).toMatchObject({
    screen: SANDBOX_SCREEN,
    toasts: [{ text: 'There is no puzzle “nope”.' }],
  });
});

it('stays below 100 history updates in 30 seconds of switching views', async () => {
  const { app, address, frames } = await createTestApp({ reducedMotion: true });
  for (let i = 0; i < 300; i++) {
    app.store.getState().setTab(i % 2 ? 'log' : 'metrics');
    await app.links.settled();
    frames.advance(100);
  }
  expect(address.writeCount).toBeLessThan(100);
  frames.advance(3_000);
  expect(address.href()).toBe(app.links.currentLink());
});

it('returns from All tools to the same step, and remembers the return for the next visit', async () => {
  const page = await firstVisit();
  const { app, address } = page;
  const toggleTools = () => SCREENS['All tools']!(app);
  await app.playing.stepper.forward();
  const before = await observe(page);
  for (const goBack of [toggleTools, () => address.back()]) {
    toggleTools();
    // The steps would hide the panels.
    expect((await observe(page)).step).toBeNull();
    goBack();
    expect(await observe(page)).toEqual(before);
    expect(app.store.getState().settings.simple).toBe(true);
  }
});

it('a reload keeps changes that reach the address bar while the new page is being fetched', async () => {
  const page = await createTestApp({ hash: '#q=lose', reducedMotion: true });
  page.app.questions.setSlider(0, 1);
  page.app.questions.setSlider(1, 1);
  const requested = page.address.hash;
  page.address.requestReload();
  page.frames.advance(2_000);
  expect(page.address.hash).not.toBe(requested);
  expect((await page.reload()).app.store.getState().sliderSteps).toEqual([1, 1]);
});

it('a reload opens a link that was typed just before it', async () => {
  const { address } = await createTestApp({ hash: '#q=lose', reducedMotion: true });
  address.type('#q=vdl', () => address.unload());
  expect((await createTestApp({ address })).app.store.getState().lesson).toBe('vdl');
});
