import { describe, expect, it } from 'vitest';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { MAX_UI_SETTINGS } from '../../scenario/links/payload.ts';
import { PRESETS } from '../../scenario/presets.ts';
import { createPausedTestApp, type TestApp } from '../app.testkit.ts';
import { DEFAULT_VIEW_ZOOM } from '../store/ui-state.ts';
import { formatRoute, parseRunRoute } from './route.ts';

const openedIn = ({ app }: TestApp) => app.store.getState().opened;

describe.each([true, false])('an opened machine, with hidesTools %s', (hidesTools) => {
  it.each([
    { id: 'B1' },
    { id: 'W', page: 0 },
    { id: 'A1', step: 5 },
    { id: 'A1', step: 3, lastStep: 4 },
    null,
  ])('survives a shared link and a reload as %o', async (opened) => {
    const test = await createPausedTestApp({ hidesTools });
    test.app.store.getState().setOpened(opened);
    const { hash } = new URL(test.app.links.currentLink());
    expect(openedIn(await createPausedTestApp({ hash }))).toEqual(opened);
    expect(openedIn(await test.reload())).toEqual(opened);
  });

  it('stays open through a kill, and between the first screen and the workbench', async () => {
    const test = await createPausedTestApp({ hidesTools });
    const { setOpened, setHidesTools } = test.app.store.getState();
    setOpened({ id: 'B1' });
    test.app.player.intervene({ op: 'crash', target: 'B1' });
    setHidesTools(!hidesTools);
    setHidesTools(hidesTools);
    expect(openedIn(test)).toEqual({ id: 'B1' });
  });

  it('closes when another scenario or lesson opens', async () => {
    const test = await createPausedTestApp({ hidesTools, reducedMotion: true });
    const { player, store, questions } = test.app;
    const scenario = PRESETS.find(({ id }) => id === 'busy');
    if (!scenario) throw new Error('no such preset');
    store.getState().setOpened({ id: 'B1' });
    player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 0, n: 0 });
    expect(openedIn(test)).toBeUndefined();
    store.getState().setOpened(null);
    await questions.open('own');
    expect(openedIn(test)).toBeUndefined();
  });
});

it.each(['Z9', 'B1:x', 'B1:1:9', '', 7, true])('ignores the key open=%o', async (open) => {
  const hash = encodeLink({ ...DEFAULT_LINK, ui: { open } });
  expect(openedIn(await createPausedTestApp({ hash }))).toBeUndefined();
});

it.each(['log', 'spacetime'] as const)(
  'keeps the zoom and the selected record of the %s view',
  async (view) => {
    const test = await createPausedTestApp();
    const { setTab, setViewZoom, select } = test.app.store.getState();
    const selection = { kind: 'record', id: '1001' } as const;
    const viewZoom = { scale: 12.5, x: null, y: 0.25 };
    setTab(view);
    select(selection);
    setViewZoom(viewZoom);
    const { app } = await createPausedTestApp();
    app.links.openTour({
      title: '',
      moments: [{ link: test.app.links.currentLink(), caption: '' }],
    });
    await app.links.settled();
    expect(app.store.getState()).toMatchObject({ tab: view, selection, viewZoom });
    expect((await test.reload()).app.store.getState()).toMatchObject({ selection, viewZoom });
    app.store.getState().setTab('metrics');
    expect(app.store.getState().viewZoom).toEqual(DEFAULT_VIEW_ZOOM);
  },
);

it.each(['x', '-1,NaN,1e999', true])('ignores the key cam=%o', async (cam) => {
  const { app } = await createPausedTestApp({ hash: encodeLink({ ...DEFAULT_LINK, ui: { cam } }) });
  expect(app.store.getState().viewZoom).toEqual(DEFAULT_VIEW_ZOOM);
});

it('leaves the key out of a link that has too many keys for it', () => {
  const route = parseRunRoute(encodeLink(DEFAULT_LINK), false);
  if (route.kind !== 'run') throw new Error(route.problem.message);
  const full = Object.fromEntries(Array.from({ length: MAX_UI_SETTINGS }, (_, k) => [`k${k}`, k]));
  const decoded = decodeLink(formatRoute({ ...route, ui: { ...full, open: 'B1', cam: '2' } }));
  expect(decoded.ok && decoded.value.link.ui).toEqual(full);
});
