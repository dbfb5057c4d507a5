import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { preview } from 'vite';
import { BrowserUser } from './browser-user.ts';
import { BROWSER_TIMEOUT_MS } from './tab.ts';

/** The built page at an origin where the browser has never been: a first visit, with nothing kept. */
interface TestSite {
  readonly url: string;
  /** From then on it cannot be reached. */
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

/** Each only where it is used: Chromium's tests need neither library. */
const openTab = async (browser: string, home: string) =>
  browser === 'Firefox'
    ? (await import('./firefox.ts')).openFirefox(home)
    : (await import('./webkit.ts')).openWebKit(home);

/** A test in the browser that its project is named after. It fails on errors in the page, and leaves a picture. */
export const test = base.extend<{ site: TestSite; visitor: BrowserUser }, { regular: BrowserUser }>(
  {
    regular: [
      // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from it that no other fixture is needed
      async ({}, use, { project }) => {
        const home = mkdtempSync(join(tmpdir(), 'redoscope-'));
        const tab = await openTab(project.name, home);
        await use(new BrowserUser(tab, home));
        await tab.close();
        rmSync(home, { recursive: true, maxRetries: 10 });
      },
      { scope: 'worker', timeout: 2 * BROWSER_TIMEOUT_MS },
    ],
    // biome-ignore lint/correctness/noEmptyPattern: as above
    site: async ({}, use) => {
      const site = await serveAtNewOrigin();
      await use(site);
      await site.close();
    },
    // It needs the site only so that it leaves before that is closed.
    visitor: async ({ regular, site: _ }, use, info) => {
      const { tab } = regular;
      await tab.resize(1440, 900);
      await use(regular);
      if (info.status !== 'passed')
        writeFileSync(info.outputPath('end.png'), await tab.screenshot());
      await regular.leave();
    },
  },
);
