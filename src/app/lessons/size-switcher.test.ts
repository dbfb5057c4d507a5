import { describe, expect, it } from 'vitest';
import { openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import {
  createTerabyteRun,
  TERABYTE_PRESET,
  TERABYTE_START_POSITION,
} from '../../scenario/terabyte-run.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { DATABASE_SIZES, databaseSizeOf } from '../run/database-size.ts';
import { tourFragment } from '../tours/tour.testkit.ts';
import { HOME_FRAGMENT } from '../url/fragment.ts';

const visit = (hash: string) => createTestApp({ hash, reducedMotion: true });
const sizeIn = ({ app }: TestApp) => databaseSizeOf(app.player.run());

it('each size keeps its actions, its position and its undo stack', async () => {
  const page = await visit(HOME_FRAGMENT);
  const { player, sizes, store } = page.app;
  player.executeAct({ op: 'crash', target: 'A1' });
  player.executeAct({ op: 'crash', target: 'B1' });
  player.undo();
  const small = [player.run(), player.position(), player.hash()];
  await sizes.open('1 TB');
  expect([sizeIn(page), player.canUndo()]).toEqual(['1 TB', false]);
  expect(store.getState().toasts).toHaveLength(1);
  player.executeAct({ op: 'crash', target: 'C9' });
  const large = player.run();
  store.getState().setOpened(openGroup(41));
  await sizes.open('10 GB');
  expect([player.run(), player.position(), player.hash()]).toEqual(small);
  expect(store.getState()).toMatchObject({ opened: undefined, focusPinned: false, toasts: [] });
  expect(player.redo()).toBe(true);
  await page.app.questions.open('row');
  await sizes.open('1 TB');
  expect([store.getState().screen.kind, player.run()]).toEqual(['first', large]);
});

it.each(['switch', 'Back'])('the notice of another cluster goes on return by %s', async (way) => {
  const { app, address, frames } = await visit(HOME_FRAGMENT);
  app.player.executeAct({ op: 'crash', target: 'A1' });
  await app.sizes.open('1 TB');
  frames.advance(1_000);
  expect(app.store.getState().toasts).toHaveLength(1);
  if (way === 'switch') await app.sizes.open('10 GB');
  else address.back();
  await app.links.settled();
  expect(app.store.getState().toasts).toEqual([]);
});

it('the untouched terabyte has a short address and a history entry', async () => {
  const page = await visit(HOME_FRAGMENT);
  const { app, address, frames } = page;
  await app.sizes.open('1 TB');
  frames.advance(5_000);
  expect([address.fragments.length, address.fragments[1]]).toEqual([2, TERABYTE_FRAGMENT]);
  expect(app.questions.shortUrlHash()).toBe(TERABYTE_FRAGMENT);
  app.player.executeAct({ op: 'crash', target: 'C9' });
  frames.advance(5_000);
  expect(address.fragments[1]).not.toBe(TERABYTE_FRAGMENT);
  expect(app.questions.shortUrlHash()).toBeUndefined();
  address.back();
  await app.links.settled();
  expect(sizeIn(page)).toBe('10 GB');
  await app.sizes.open('1 TB');
  expect(app.player.run().interventions).toHaveLength(1);
});

it('an opened group is the picked one, stays picked, and survives a reload', async () => {
  const page = await visit(TERABYTE_FRAGMENT);
  const { store } = page.app;
  store.getState().setOpened(openGroup(41));
  store.getState().setFocusGroup(7);
  const picked = { focusGroup: 7, focusPinned: true, hidesTools: true };
  const reloaded = (await page.reload()).app.store;
  expect(reloaded.getState()).toMatchObject({ ...picked, opened: openGroup(7) });
  reloaded.getState().setOpened({ id: 'A1' });
  expect(reloaded.getState()).toMatchObject(picked);
});

it('ignores a link’s group that the volume does not have', async () => {
  const link = { run: createTerabyteRun(), at: TERABYTE_START_POSITION, play: false, title: '' };
  const { app } = await visit(encodeLink({ ...link, ui: { open: 'G100', pg: 100 } }));
  expect(app.store.getState()).toMatchObject({ opened: undefined, focusPinned: false });
});

it('opens the terabyte with four connections, while an older link keeps its one and its size', async () => {
  const run = { ...createTerabyteRun(), scenario: TERABYTE_PRESET };
  const older = encodeLink({ run, at: TERABYTE_START_POSITION, play: false, title: '', ui: {} });
  const pages = [await visit(TERABYTE_FRAGMENT), await visit(older)];
  expect(pages.map(({ app }) => app.player.run().scenario.config.connections)).toEqual([4, 1]);
  expect(pages.map(sizeIn)).toEqual(['1 TB', '1 TB']);
});

describe.each(DATABASE_SIZES)('the experiment at %s', (size) => {
  const otherSize = size === '1 TB' ? '10 GB' : '1 TB';
  const victimsIn = ({ app }: TestApp) =>
    app.player.run().interventions.map(({ act }) => 'target' in act && act.target);

  async function killAtSize(target: string): Promise<TestApp> {
    const page = await visit(HOME_FRAGMENT);
    await page.app.sizes.open(size);
    page.app.player.executeAct({ op: 'crash', target });
    return page;
  }

  async function follow({ app }: TestApp, fragment: string): Promise<void> {
    app.links.open(fragment);
    await app.links.settled();
  }

  /** Kills A1, goes to the other size, and opens a run of the first size in which B1 is killed. */
  async function openOtherRun(asTour: boolean): Promise<TestApp> {
    const link = (await killAtSize('B1')).app.links.currentFragment({});
    const page = await killAtSize('A1');
    await page.app.sizes.open(otherSize);
    await follow(
      page,
      asTour ? tourFragment({ title: '', moments: [{ link, caption: '' }] }) : link,
    );
    expect(victimsIn(page)).toEqual(['B1']);
    return page;
  }

  it('outlasts a tour, a kill in that tour, and the logo', async () => {
    const page = await openOtherRun(true);
    page.app.player.executeAct({ op: 'crash', target: 'C1' });
    await follow(page, HOME_FRAGMENT);
    if (size === '1 TB') await page.app.sizes.open(size);
    else page.app.player.undo();
    expect(victimsIn(page)).toEqual(['A1']);
  });

  it('takes the place of a tour’s run of the same size', async () => {
    const page = await openOtherRun(true);
    page.app.links.leaveTour();
    await page.app.sizes.open(size);
    expect(victimsIn(page)).toEqual(['A1']);
  });

  it.each([0, 2])('lies under a link’s run in Undo, after %i reloads', async (reloads) => {
    let page = await openOtherRun(false);
    for (let k = 0; k < reloads; k++) page = await page.reload();
    await page.app.sizes.open(otherSize);
    await page.app.sizes.open(size);
    expect([victimsIn(page), page.app.player.history().past.length]).toEqual([['B1'], 2]);
    page.app.player.undo();
    expect(victimsIn(page)).toEqual(['A1']);
  });
});

it('keeps the step in the history entry that a change of size leaves', async () => {
  const { app, frames, address } = await createTestApp({ hidesTools: true, reducedMotion: true });
  const press = async (action: () => unknown): Promise<void> => {
    await action();
    frames.advance(5_000, 100);
    await app.links.settled();
  };
  await press(app.director.main);
  const step = app.playing.stepSelection.getState();
  await press(() => app.sizes.open('1 TB'));
  expect(app.director.mode()).toBe('live');
  await press(() => address.back());
  expect([app.director.mode(), app.playing.stepSelection.getState()]).toEqual(['stepping', step]);
});
