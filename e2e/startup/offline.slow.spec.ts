import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { exampleTourFragment } from '../../scripts/example-tour.ts';
import { expect, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, readState, seek } from '../page-api.ts';
import { namePublicSite, PUBLIC_SITE } from '../share-panel.ts';
import { chooseView } from '../workbench-page.ts';

test.use(REDUCED_MOTION);

/** Waits until the service worker has cached the app and controls the page. */
const waitForServiceWorker = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    if (navigator.serviceWorker.controller) return;
    await new Promise((resolve) =>
      navigator.serviceWorker.addEventListener('controllerchange', resolve, { once: true }),
    );
  });

async function followTour(page: Page): Promise<void> {
  await page.reload();
  await page.getByRole('button', { name: 'Moment 5' }).click();
  await expect(page.getByRole('button', { name: 'End of tour' })).toBeVisible();
  await expect(page.getByRole('main')).toContainText('Practice');
}

async function openViews(page: Page): Promise<void> {
  await openPage(page);
  await seek(page, 20_000);
  expect((await readState(page)).counters.commits).toBeGreaterThan(3);
  for (const name of ['Log', 'Space-time', 'Metrics', 'Lab', 'Cluster']) {
    await chooseView(page, name);
    await expect(page.getByRole('tabpanel').first()).toBeVisible();
    await expect(page.getByText('could not be shown')).toHaveCount(0);
    // The Lab's experiments run in workers.
    if (name === 'Lab')
      await expect(page.getByText(/^([1-9]\d* of \d+ runs|Simulated: [1-9])/)).toBeVisible();
  }
}

async function openLinkAndStaticPages(page: Page): Promise<void> {
  await seek(page, 5_000);
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(link);
  await page.evaluate(() => window.redoscope!.ready);
  expect(await page.evaluate(() => window.redoscope!.time())).toBe(5_000);
  await page.goto('./papers.html#spanner');
  await expect(page.getByRole('heading', { name: 'Spanner' })).toBeInViewport();
  await page.goto('./glossary.html#word-vdl');
  await expect(page.locator('#word-vdl')).toBeInViewport();
  await page.goto('./transcript.html#s05');
  await expect(
    page.getByRole('heading', { name: 'What a commit waits for', exact: true }),
  ).toBeInViewport();
}

async function saveWebPageAndReconnect(page: Page): Promise<void> {
  const context = page.context();
  await openPage(page);
  // Some Chromium versions report emulated offline mode to a page only if the mode changes after
  // the page has loaded.
  await context.setOffline(false);
  await context.setOffline(true);
  await page.evaluate(namePublicSite, PUBLIC_SITE);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  // The offline notice appears only in the Share dialog.
  await expect(dialog.getByText('Offline.', { exact: true })).toBeVisible();
  await expect(page.getByText(/Offline/)).toHaveCount(1);
  await dialog.getByRole('button', { name: 'More options' }).click();
  await dialog.getByRole('tab', { name: 'Web page' }).click();
  const saved = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save web page' }).click();
  await saved;
  await dialog.getByRole('tab', { name: 'Link' }).click();
  await context.setOffline(false);
  await expect(dialog.getByText('Offline.', { exact: true })).toHaveCount(0);
}

test.describe(() => {
  // This gives the test its own context, so that its cache cannot serve the next test.
  test.use({ serviceWorkers: 'allow' });

  test('after one visit, the whole app works offline', async ({ page, context }) => {
    test.slow();
    await openPage(page, exampleTourFragment());
    await waitForServiceWorker(page);
    await context.setOffline(true);
    await test.step('the tour, to its end', () => followTour(page));
    await test.step('every view', () => openViews(page));
    await test.step('a link and the static pages', () => openLinkAndStaticPages(page));
    await test.step('the Share dialog', () => saveWebPageAndReconnect(page));
  });
});

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/**
 * Returns the path that a static host would redirect to. It adds the folder's trailing slash and,
 * if `dropsHtml` is set, strips the .html extension.
 */
function redirectTarget(path: string, folder: string, dropsHtml: boolean): string {
  if (`${path}/` === folder) return folder;
  return dropsHtml ? path.replace(/(index)?\.html$/, '') : path;
}
/** Returns the file that a static host serves for `path`, adding .html if it has no extension. */
const resolveFile = (path: string): string => (extname(path) === '' ? `${path}.html` : path);

interface Host {
  readonly server: Server;
  readonly base: string;
  deployNewVersion(): void;
}

/**
 * Serves the build under `folder` on a new server that can simulate deploying a newer version. With
 * `dropsHtml`, it redirects to URLs without the .html extension.
 */
async function serve(folder: string, { dropsHtml = false } = {}): Promise<Host> {
  const [, built = ''] = /name="build" content="(\w+)"/.exec(
    await readFile('dist/index.html', 'utf8'),
  )!;
  let version = built;
  const server = createServer(async ({ url = '/' }, response) => {
    const pathname = decodeURI(new URL(url, 'http://localhost').pathname);
    const location = redirectTarget(pathname, folder, dropsHtml);
    if (location !== pathname) {
      response.writeHead(308, { location: encodeURI(location) }).end();
      return;
    }
    const name = resolveFile(pathname.slice(folder.length) || 'index');
    try {
      const body = await readFile(join('dist', name));
      response.setHeader('content-type', TYPES[extname(name)] ?? 'application/octet-stream');
      const containsVersion = name === 'sw.js' || name === 'index.html';
      response.end(containsVersion ? body.toString().replaceAll(built, version) : body);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    server,
    base: encodeURI(`http://127.0.0.1:${port}${folder}`),
    deployNewVersion: () => {
      version = 'newer';
    },
  };
}

test('the app is cached under any path, and offers to reload when a new version is deployed', async ({
  browser,
}) => {
  const { server, base, deployNewVersion } = await serve('/some where/else/');
  const context = await browser.newContext({ serviceWorkers: 'allow', reducedMotion: 'reduce' });
  const page = await context.newPage();
  const foreign: string[] = [];
  context.on('request', (request) => {
    if (!`${request.url()}/`.startsWith(base) && !/^(blob|data):/.test(request.url()))
      foreign.push(request.url());
  });
  try {
    // Omit the trailing slash, as users often do. The server redirects to the folder.
    await page.goto(base.slice(0, -1));
    await page.evaluate(() => window.redoscope!.ready);
    await waitForServiceWorker(page);
    const notice = page
      .getByRole('status')
      .filter({ hasText: 'A new version of Redoscope is available' });
    await expect(notice).toHaveCount(0);
    deployNewVersion();
    await page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.update());
    await expect(notice).toBeVisible();
    const loaded = page.waitForEvent('load');
    await notice.getByRole('button', { name: 'Reload' }).click();
    await loaded;
    await page.evaluate(() => window.redoscope!.ready);
    await expect(notice).toHaveCount(0);
    await context.setOffline(true);
    await page.reload();
    await page.evaluate(() => window.redoscope!.ready);
    expect(foreign).toEqual([]);
  } finally {
    await context.close();
    server.close();
  }
});

test('on a host that strips .html, pages open offline, and a reload brings a new version without an offer', async ({
  browser,
}) => {
  const { server, base, deployNewVersion } = await serve('/some/where/', { dropsHtml: true });
  const context = await browser.newContext({ serviceWorkers: 'allow', reducedMotion: 'reduce' });
  const page = await context.newPage();
  try {
    await page.goto(base);
    await page.evaluate(() => window.redoscope!.ready);
    await waitForServiceWorker(page);
    for (const offline of [true, false]) {
      await context.setOffline(offline);
      await page.goto(`${base}transcript.html#s05`);
      await expect(
        page.getByRole('heading', { name: 'What a commit waits for', exact: true }),
      ).toBeInViewport();
      await page.goto(`${base}index.html`);
      await page.evaluate(() => window.redoscope!.ready);
    }
    deployNewVersion();
    await page.reload();
    await page.evaluate(() => window.redoscope!.ready);
    // The new worker deletes the previous cache when it takes over.
    await expect
      .poll(() => page.evaluate(() => caches.keys()))
      .toEqual([expect.stringMatching(/newer$/)]);
    await expect(page.getByText('A new version of Redoscope is available')).toHaveCount(0);
    server.close();
    server.closeAllConnections();
    await page.reload();
    await expect(page.locator('meta[name=build]')).toHaveAttribute('content', 'newer');
  } finally {
    await context.close();
    server.close();
  }
});

test('a link from a newer version offers to reload', async ({ page }) => {
  await openPage(page, '#v9.d.I0YNAA');
  const problem = page.getByRole('main', { name: 'Link problem' });
  await expect(problem.getByRole('alert')).toContainText('newer version');
  const loaded = page.waitForEvent('load');
  await problem.getByRole('button', { name: 'Reload' }).click();
  await loaded;
  expect(new URL(page.url()).hash).toBe('#v9.d.I0YNAA');
});

test('opened as a file, the page explains that it needs a server and links to the chapters', async ({
  browser,
}) => {
  // Use a page outside the fixtures, because browsers log errors for the requests that they block
  // on file: URLs.
  const page = await browser.newPage();
  try {
    await page.goto(pathToFileURL('dist/index.html').href);
    await expect(page.getByRole('heading', { name: 'Redoscope needs a web server' })).toBeVisible();
    await page.getByRole('link', { name: 'the whole course' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/How Amazon Aurora stores/);
    // The transcript's style sheet also loads from a file.
    await expect(page.locator('body')).toHaveCSS('font-family', /Inter/);
  } finally {
    await page.close();
  }
});

test('an old browser gets no `light-dark()`, and is told which versions work', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(HTMLElement.prototype, 'showPopover'));
  await openPage(page);
  const surface = await page.evaluate(() =>
    getComputedStyle(document.documentElement).getPropertyValue('--surface'),
  );
  expect(surface.trim()).toMatch(/^#\w+$/);
  const notice = page.getByRole('button', { name: /Firefox 125/ });
  await notice.click();
  await expect(notice).toHaveCount(0);
});
