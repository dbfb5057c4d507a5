/**
 * Fixtures for the Firefox and WebKit tests. Playwright is only the test runner here: the browsers
 * are the system's own builds, driven through the `BrowserTab` interface in `tab.ts`, which
 * `firefox.ts` and `webkit.ts` implement. `BrowserUser` adds waiting and assertions on top of it.
 *
 * The tests in a worker share one browser, one server and the HTTP cache. Each starts with empty
 * storage.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { type Plugin, type PluginOption, preview } from 'vite';
import { BLANK_PATH } from '../page-pool.ts';
import config from '../preview.config.ts';
import { BrowserUser } from './browser-user.ts';
import { BROWSER_TIMEOUT_MS } from './tab.ts';

/** The production build, served from its own origin. */
interface TestSite {
  readonly url: string;
  close(): Promise<void>;
}

/** The service worker would download the whole app, and then serve it to later tests. */
const withholdServiceWorker: Plugin = {
  name: 'withhold-service-worker',
  configurePreviewServer: ({ middlewares }) =>
    void middlewares.use('/sw.js', (_, response) => response.writeHead(404).end()),
};

async function serve(plugins: PluginOption[]): Promise<TestSite> {
  const server = await preview({
    configFile: false,
    plugins,
    preview: { host: '127.0.0.1', port: 0 },
  });
  return { url: server.resolvedUrls?.local[0] ?? '', close: () => server.close() };
}

/** Imports each driver on demand, because the Chromium tests need neither library. */
const openTab = async (browser: string, home: string) =>
  browser === 'Firefox'
    ? (await import('./firefox.ts')).openFirefox(home)
    : (await import('./webkit.ts')).openWebKit(home);

/**
 * A test that runs in the browser named by its project. It fails on page errors and saves a
 * screenshot on failure.
 */
export const test = base.extend<
  { offlineSite: TestSite; visitor: BrowserUser },
  { site: TestSite; workerUser: BrowserUser }
>({
  workerUser: [
    async ({ site }, use, { project }) => {
      const home = mkdtempSync(join(tmpdir(), 'redoscope-'));
      const tab = await openTab(project.name, home);
      await use(new BrowserUser(tab, home, new URL(BLANK_PATH, site.url).href));
      await tab.close();
      rmSync(home, { recursive: true, maxRetries: 10 });
    },
    { scope: 'worker', timeout: 2 * BROWSER_TIMEOUT_MS },
  ],
  site: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
    async ({}, use) => {
      const site = await serve([withholdServiceWorker, config.plugins]);
      await use(site);
      await site.close();
    },
    { scope: 'worker' },
  ],
  // This site has a service worker and no HTTP caching, which could hide a gap in the offline cache.
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  offlineSite: async ({}, use) => {
    const site = await serve([]);
    await use(site);
    await site.close();
  },
  visitor: async ({ workerUser }, use, info) => {
    const { tab } = workerUser;
    await tab.resize(1440, 900);
    await use(workerUser);
    if (info.status !== 'passed') writeFileSync(info.outputPath('end.png'), await tab.screenshot());
    await workerUser.leave();
    await workerUser.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
    });
  },
});
