import {
  type Browser,
  type BrowserContextOptions,
  type CDPSession,
  chromium,
  type Page,
} from '@playwright/test';
import { findBrowser } from '../setup/browser.mjs';
import type { Build } from './benchmark.ts';

/** A page and the DevTools Protocol session used to measure it. */
export interface BenchPage {
  readonly page: Page;
  readonly cdp: CDPSession;
}

export interface PageOptions {
  /** Opens the workbench. By default, the page opens as on a first visit. */
  readonly workbench?: boolean;
  /** Replaces the desktop's size and input. */
  readonly device?: BrowserContextOptions;
  /** A path or fragment, relative to the site. */
  readonly path?: string;
  /** Lets the service worker install and download the app for offline use. */
  readonly serviceWorker?: boolean;
  /** Runs before the page loads. */
  readonly prepare?: (benchPage: BenchPage) => Promise<unknown>;
}

export function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser();
  return chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--enable-precise-memory-info'],
  });
}

/** Opens the app at desktop size with an empty cache, runs `measure`, and closes the page. */
export async function withPage<T>(
  { browser, url }: Build,
  { workbench, path = '', serviceWorker, device, prepare }: PageOptions,
  measure: (benchPage: BenchPage) => Promise<T>,
): Promise<T> {
  // Stored settings that do not select the sandbox open the workbench.
  const localStorage = workbench ? [{ name: 'redoscope:settings', value: '{}' }] : [];
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    ...device,
    serviceWorkers: serviceWorker ? 'allow' : 'block',
    storageState: { cookies: [], origins: [{ origin: new URL(url).origin, localStorage }] },
  });
  try {
    const page = await context.newPage();
    const cdp = await context.newCDPSession(page);
    await prepare?.({ page, cdp });
    await page.goto(new URL(path, url).href, { waitUntil: 'commit' });
    // Measure thread CPU time, so that other load on the machine does not count against the page.
    await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
    return await measure({ page, cdp });
  } finally {
    await context.close();
  }
}

/** Like `withPage`, but first waits until the console API is ready. */
export const withApp = <T>(
  build: Build,
  options: PageOptions,
  measure: (benchPage: BenchPage) => Promise<T>,
): Promise<T> =>
  withPage(build, options, async (benchPage) => {
    await benchPage.page.waitForFunction(() => window.redoscope?.ready.then(() => true));
    return measure(benchPage);
  });

export async function readCdpMetric(cdp: CDPSession, name: string): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics');
  return metrics.find((each) => each.name === name)?.value ?? Number.NaN;
}

/** Makes the page's main thread `rate` times slower. */
export const throttleCpu = (cdp: CDPSession, rate: number): Promise<unknown> =>
  cdp.send('Emulation.setCPUThrottlingRate', { rate });
