/**
 * Fixtures for the Firefox and WebKit tests. Playwright is only the test runner here: the browsers
 * are the system's own builds, driven through the `BrowserTab` interface in `tab.ts`, which
 * `firefox.ts` and `webkit.ts` implement. `BrowserUser` adds waiting and assertions on top of it.
 *
 * One browser is shared by all tests in a worker. Each test is served from a new origin, so it
 * starts with empty storage.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { preview } from 'vite';
import { BrowserUser } from './browser-user.ts';
import { BROWSER_TIMEOUT_MS } from './tab.ts';

/**
 * The production build, served from an origin that the browser has not visited, so storage and
 * caches are empty.
 */
interface TestSite {
  readonly url: string;
  close(): Promise<void>;
}

const usedUrls = new Set<string>();

async function serveAtNewOrigin(): Promise<TestSite> {
  const server = await preview({ configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  const url = server.resolvedUrls?.local[0] ?? '';
  const close = () => server.close();
  if (!usedUrls.has(url)) {
    usedUrls.add(url);
    return { url, close };
  }
  await close();
  return serveAtNewOrigin();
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
  { site: TestSite; visitor: BrowserUser },
  { workerUser: BrowserUser }
>({
  workerUser: [
    // biome-ignore lint/correctness/noEmptyPattern: the empty pattern tells Playwright that no other fixture is needed
    async ({}, use, { project }) => {
      const home = mkdtempSync(join(tmpdir(), 'redoscope-'));
      const tab = await openTab(project.name, home);
      await use(new BrowserUser(tab, home));
      await tab.close();
      rmSync(home, { recursive: true, maxRetries: 10 });
    },
    { scope: 'worker', timeout: 2 * BROWSER_TIMEOUT_MS },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  site: async ({}, use) => {
    const site = await serveAtNewOrigin();
    await use(site);
    await site.close();
  },
  // Depends on `site` only for teardown order: the browser must leave the page before the server
  // closes.
  visitor: async ({ workerUser, site: _ }, use, info) => {
    const { tab } = workerUser;
    await tab.resize(1440, 900);
    await use(workerUser);
    if (info.status !== 'passed') writeFileSync(info.outputPath('end.png'), await tab.screenshot());
    await workerUser.leave();
  },
});
