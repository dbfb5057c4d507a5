import type { Page } from '@playwright/test';
import { exampleTourFragment } from '../../scripts/example-tour.ts';
import { tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { holdRequests } from '../page-api.ts';

test.use(FIRST_VISIT);

const runLink = (ui: object): string => {
  const payload = { sc: 'six-copies', seed: 1, ev: 7, iv: [[2_450, -1, 'crash', 'B2']], ui };
  return `#v1.j.${Buffer.from(JSON.stringify(payload)).toString('base64url')}&t=3ms`;
};
const SANDBOX_LINK = `${runLink({})}&simple=1`;

const chunkName = (url: string): string => /([\w-]+)-[\w-]{8}\.js$/.exec(url)?.[1] ?? '';

function recordChunks(page: Page): readonly string[] {
  const names: string[] = [];
  page.on('request', (request) => names.push(chunkName(request.url())));
  return names;
}

/** Each route, with the chunk that only its own screen needs. */
const ROUTES = [
  ['a first-screen link', SANDBOX_LINK, 'app'],
  ['a first-screen link with an opened node', `${runLink({ open: 'B1' })}&simple=1`, 'details'],
  ['the talk beside MySQL', '#q=talk&m=14', 'failover'],
  ['the talk at 1 TB', '#q=talk&m=17', 'account-feed'],
  ['a question', '#q=page', 'page'],
  ['a link to a run in a question', `${runLink({ q: 'three' })}&simple=1`, 'three'],
  ['a chapter', '#ch=s04', 'chapters'],
  ['an edited log', '#q=log', 'log-editor'],
  ['a practice problem', '#q=practice-vdl&seed=7', 'problems'],
  ['a tour that starts at a question', exampleTourFragment('#q=page'), 'page'],
  ['an incident', '#q=read-only', 'incidents'],
  ['a workbench link', runLink({}), 'workbench'],
  ['a link to a view', runLink({ view: 'log' }), 'log-view'],
] as const;

for (const [name, fragment, ownChunk] of ROUTES)
  test(`${name} requests all its code before the simulator arrives, and shows the poster meanwhile`, async ({
    page,
  }) => {
    const chunks = recordChunks(page);
    const release = await holdRequests(page, '**/assets/simulator-*.js');
    await page.goto(`./${fragment}`, { waitUntil: 'commit' });
    await expect(page.getByText('Loading…')).toBeVisible();
    await expect.poll(() => chunks).toContain(ownChunk);
    // The picture must appear without any script that has not been requested by now.
    const early = await page
      .locator('link[rel=modulepreload]')
      .evaluateAll((links) => links.map((link) => (link as HTMLLinkElement).href));
    await page.route(
      '**/*.js',
      (route) => early.includes(route.request().url()) && route.fallback(),
    );
    expect(early.map(chunkName).includes('workbench')).toBe(!/simple|q=|ch=|tour=/.test(fragment));
    release();
    await expect(page.locator('canvas[data-surface]').first()).toBeVisible();
    await expect(page.getByText('Loading…')).toBeHidden();
  });

for (const [name, fragment] of [
  ['a first-screen link', SANDBOX_LINK.replace('t=3ms', 't=2000ms')],
  ['the talk beside MySQL', '#q=talk&m=14'],
])
  test(`${name} is simulated before React has arrived`, async ({ page }) => {
    const release = await holdRequests(page, '**/assets/player-*.js');
    await page.goto(`./${fragment}`, { waitUntil: 'commit' });
    await page.waitForFunction(() => performance.getEntriesByName('redoscope:head-start').length);
    release();
    await expect(page.locator('canvas[data-surface]').first()).toBeVisible();
  });

test('a link shows its picture before its account has loaded', async ({ page }) => {
  const release = await holdRequests(page, '**/assets/*account*.js');
  await page.goto(`./${SANDBOX_LINK}`, { waitUntil: 'commit' });
  await expect(page.getByRole('button', { name: 'Restart B2' })).toBeVisible();
  release();
  await expect(page.getByRole('button', { name: '1 Killed B2' })).toBeVisible();
});

test('under Save-Data, an incident and its Share panel do not load the workbench', async ({
  page,
}) => {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
  const chunks = recordChunks(page);
  await page.goto('./#q=read-only');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('button', { name: 'Copy link' })).toBeVisible();
  await expect.poll(() => chunks).toContain('idle-tasks');
  expect(chunks).not.toContain('workbench');
});

test('a question is drawn without the stepper', async ({ page }) => {
  await holdRequests(page, '**/assets/details-*.js');
  await page.goto('./#q=page', { waitUntil: 'commit' });
  await expect(page.locator('canvas[data-surface]').first()).toBeVisible();
});

test('an idle first screen loads the stepper before the first press', async ({ page }) => {
  const chunks = recordChunks(page);
  await page.goto('./');
  await expect.poll(() => chunks).toContain('details');
});

test('an embed loads neither the app nor its screens', async ({ page }) => {
  const chunks = recordChunks(page);
  await page.goto(`./${runLink({})}&embed=1`);
  await expect(page.getByRole('button', { name: 'Restart B2' })).toBeVisible();
  await page.waitForLoadState('networkidle');
  expect(chunks.filter((name) => ['app', 'shell', 'account-parts'].includes(name))).toEqual([]);
});

test('an embedded tour of plain runs loads neither the app nor its screens', async ({ page }) => {
  const chunks = recordChunks(page);
  const moments = [SANDBOX_LINK, runLink({})].map((link) => ({ link, caption: '' }));
  await page.goto(`./${tourFragment({ title: '', moments })}&embed=1`);
  await expect(page.getByRole('button', { name: 'Restart B2' })).toBeVisible();
  expect(chunks.filter((name) => ['app', 'shell', 'diagrams'].includes(name))).toEqual([]);
});

test('a kill and All tools are kept while the shell and the workbench are still loading', async ({
  page,
}) => {
  const releaseShell = await holdRequests(page, '**/assets/shell-*.js');
  const releaseWorkbench = await holdRequests(page, '**/assets/workbench-*.js');
  await page.goto(`./${SANDBOX_LINK}`, { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Kill A1' }).click();
  await page.getByRole('button', { name: 'All tools' }).click();
  releaseShell();
  await expect(page.getByText('Loading…')).toBeVisible();
  releaseWorkbench();
  await expect(page.getByRole('tablist', { name: 'Panels' })).toBeVisible();
  expect(await page.evaluate(() => window.redoscope!.run().interventions)).toHaveLength(2);
  await expect(page.getByRole('button', { name: 'Fewer tools' })).toBeFocused();
});

for (const [chunk, fragment, remains] of [
  ['app', '#q=page', '.poster'],
  ['shell', SANDBOX_LINK, 'canvas[data-surface]'],
  ['workbench', runLink({}), '.poster'],
] as const)
  test(`if the ${chunk} chunk fails to load, the page says so and is not blank`, async ({
    page,
    pageErrors,
  }) => {
    await page.route(`**/assets/${chunk}-*.js`, (route) => route.abort());
    await page.goto(`./${fragment}`);
    await expect(page.getByRole('alert')).toHaveText(/could not be loaded. Please reload it/);
    await expect(page.locator(remains)).toBeVisible();
    await expect(page.getByText('Loading…')).toBeHidden();
    expect(pageErrors.filter((each) => !/Failed to (load|fetch)/.test(each))).toEqual([]);
    pageErrors.length = 0;
  });
