import { type Browser, chromium } from '@playwright/test';
import { executeOpenCommand } from '../../src/node/cli/page/open.ts';
import { findBrowser } from '../setup/browser.mjs';

/** Serves `dist/`, runs `capture` with Chromium and the page's URL, then exits the process. */
export async function captureBuiltPage(
  capture: (browser: Browser, url: string) => Promise<void>,
): Promise<never> {
  const url = await executeOpenCommand({ name: 'open', port: 0 });
  if (!url.ok) throw new Error(url.problem);
  const executablePath = findBrowser();
  const browser = await chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--force-color-profile=srgb'],
  });
  await capture(browser, url.value);
  await browser.close();
  // The server has no shutdown method and would keep the process alive.
  process.exit();
}
