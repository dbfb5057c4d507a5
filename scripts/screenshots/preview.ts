/**
 * Takes the link preview and the README's picture: `npx vite build && npx tsx scripts/screenshots/preview.ts`
 */
import { type Browser, chromium } from '@playwright/test';
import { openCommand } from '../../src/node/cli/page/open.ts';
import { open } from '../../src/node/package/redoscope.ts';
import { findBrowser } from '../setup/browser.mjs';

/** A node has died, and the next write is on its way. */
function momentWorthSeeing(): string {
  const redoscope = open('first-write');
  redoscope.seek(3_000);
  redoscope.intervene({ op: 'crash', target: 'B1' });
  redoscope.seek(4_200);
  return redoscope.url();
}

/** The first screen, paused while acks return and one redo record is still in flight. */
async function takeFirstScreen(browser: Browser, address: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
  await page.goto(address);
  await page.evaluate(async () => {
    await window.redoscope?.ready;
    await window.redoscope?.pause();
    await window.redoscope?.seek(3_458);
    await document.fonts.ready;
  });
  await page.screenshot({ path: 'docs/redoscope.png' });
}

async function main(): Promise<void> {
  const address = await openCommand({ name: 'open', port: 0 });
  if (!address.ok) throw new Error(address.problem);
  const executablePath = findBrowser();
  const browser = await chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--force-color-profile=srgb'],
  });
  // 1200 × 630 points, large enough to be read where they are shown at a third of that.
  const page = await browser.newPage({
    viewport: { width: 800, height: 420 },
    deviceScaleFactor: 1.5,
    reducedMotion: 'reduce',
  });
  await page.goto(`${address.value}${momentWorthSeeing()}&embed=1&show=sentence&theme=light`);
  await page.getByText('Five nodes left').waitFor();
  await page.evaluate(() => document.fonts.ready);
  // What leads on from the page leads nowhere from its picture.
  for (const control of [
    page.getByRole('link'),
    page.getByRole('button', { name: /^(Play|Undo)$/ }),
  ])
    await control.evaluateAll((found) => {
      for (const { style } of found as HTMLElement[]) style.display = 'none';
    });
  await page.screenshot({ path: 'public/preview.png' });
  await takeFirstScreen(browser, address.value);
  await browser.close();
}

await main();
// The page would be served for ever.
process.exit();
