import type { BrowserContext, Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';

test.use({ ...FIRST_VISIT, serviceWorkers: 'allow' });

/** Returns a live list of the files that pages and service workers request, without their hashes. */
function recordRequests(context: BrowserContext): readonly string[] {
  const files: string[] = [];
  context.on('request', (request) => {
    const { pathname } = new URL(request.url());
    files.push(pathname.replace(/.*\//, '').replace(/-[\w-]{8}\./, '.') || 'index.html');
  });
  return files;
}

const cachedUrls = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const [name] = await caches.keys();
    const requests = name ? await (await caches.open(name)).keys() : [];
    return requests.map(({ url }) => url).join(' ');
  });

/** Returns the scripts that the page has requested and the service worker has not cached yet. */
async function uncachedScripts(page: Page): Promise<readonly string[]> {
  const cached = await cachedUrls(page);
  // A script has no timing entry until it has arrived, but its preload link is there at once.
  const requested = await page.evaluate(() => [
    ...performance.getEntriesByType('resource').map(({ name }) => name),
    ...[...document.querySelectorAll('link')].map(({ href }) => href),
  ]);
  return requested.filter((url) => /\/assets\/.*\.js$/.test(url) && !cached.includes(url));
}

async function killNode(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Kill A1' }).click();
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'cluster.nodes-down');
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
});

test('under Save-Data, a visit requests only the first screen, which then works offline', async ({
  page,
  context,
}) => {
  const files = recordRequests(context);
  await page.goto('./');
  await expect.poll(() => cachedUrls(page)).toMatch(/simulator-[\w-]+\.js/);
  await page.evaluate(() => navigator.serviceWorker.ready);
  // Whether the icon and the worker's own script are reported depends on the browser.
  const requested = new Set(files.filter((file) => !['favicon.svg', 'sw.js'].includes(file)));
  expect([...requested].sort()).toEqual([
    'database.js',
    'index.html',
    'inter.woff2',
    'jetbrains-mono.woff2',
    'main.css',
    'main.js',
    'playback.js',
    'player.js',
    'rolldown-runtime.js',
    'simulator.js',
  ]);
  await killNode(page);
  await expect(page.getByRole('button', { name: '1 Killed A1' })).toBeVisible();
  // The account loads with the first action, without the app.
  expect(files.filter((file) => /^(app|shell|links|inside)\.js$/.test(file))).toEqual([]);
  await page.getByRole('button', { name: 'Look inside C1' }).click();
  // The inside of a machine loads on first use, and works offline once that download has ended.
  await expect(page.getByRole('button', { name: 'Close C1' })).toBeVisible();
  await expect.poll(() => uncachedScripts(page)).toEqual([]);
  await context.setOffline(true);
  await page.reload();
  await expect(page.getByRole('button', { name: 'Close C1' })).toBeVisible();
  // A1 is still down.
  await page.getByRole('button', { name: 'Kill B1' }).click();
  await expect(page.locator('#headline')).toHaveText(/^Four nodes left/);
});

test('under Save-Data, reading `ready` loads the console API but no question or view', async ({
  page,
  context,
}) => {
  const files = recordRequests(context);
  await page.goto('./');
  await page.evaluate(() => window.redoscope!.ready);
  expect(await page.evaluate(() => window.redoscope!.run().scenario.id)).toBe('one-row');
  await expect.poll(() => cachedUrls(page)).toMatch(/idle-[\w-]+\.js/);
  expect(files.filter((file) => /^(write|workbench|.*-view)\.js$/.test(file))).toEqual([]);
});

test('under Save-Data, a glossary term and the link to the incidents work', async ({ page }) => {
  await page.goto('./');
  await page.locator('[data-term]').first().click();
  await expect(page.locator('[data-term]').first()).toHaveAttribute('aria-expanded', 'true');
  await page.goto('about:blank');
  await page.goto('./');
  await page.getByRole('button', { name: 'Contents' }).click();
  await page.getByRole('link', { name: 'Incidents' }).click();
  await expect(page.getByText(/1290/).first()).toBeVisible();
});

test('under Save-Data, Search downloads the whole app for offline use', async ({
  page,
  context,
}) => {
  await page.goto('./');
  await page.getByRole('button', { name: 'Kill A1' }).waitFor();
  await page.keyboard.press('ControlOrMeta+K');
  await page.getByRole('dialog').getByRole('combobox').fill('offline use');
  await page.getByRole('option', { name: /Download Redoscope for offline use/ }).click();
  await expect(page.getByText('All of Redoscope now works offline.').first()).toBeVisible();
  await context.setOffline(true);
  await page.goto('./glossary.html');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
});

test('under Save-Data, the talk loads no code for its later moments', async ({ page, context }) => {
  const files = recordRequests(context);
  await page.goto('./#q=talk&m=11');
  await expect.poll(() => cachedUrls(page)).toMatch(/idle-[\w-]+\.js/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'result.word');
  expect(files.filter((file) => /^(look-ahead|failover)\.js$/.test(file))).toEqual([]);
});
