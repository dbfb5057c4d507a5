/** Captures the link preview image: `npx vite build && node scripts/screenshots/preview.ts` */
import { open } from '../../src/node/package/redoscope.ts';
import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { captureBuiltPage } from './built-page.ts';

/** Returns a link to a moment at which storage node C1 has crashed and a write has reached its quorum. */
function previewLink(): string {
  const redoscope = open(createHomeRun());
  redoscope.seek(HOME_START_POSITION.timeUs);
  redoscope.intervene({ op: 'crash', target: 'C1' });
  redoscope.seek(HOME_START_POSITION.timeUs + 1_780);
  return redoscope.url();
}

await captureBuiltPage(async (browser, url) => {
  // Produces a 1200 × 630 image. Scaling up a small viewport keeps the text legible when the
  // preview is shown at a third of that size.
  const page = await browser.newPage({
    viewport: { width: 1_000, height: 525 },
    deviceScaleFactor: 1.2,
    reducedMotion: 'reduce',
  });
  await page.goto(`${url}${previewLink()}&embed=1&show=picture&theme=light`);
  await page.getByRole('img', { name: /C1 down/ }).waitFor();
  await page.evaluate(() => document.fonts.ready);
  // Hide links and buttons, which cannot be clicked in a static image.
  for (const control of [
    page.getByRole('link'),
    page.getByRole('button', { name: /^(Play|Undo)$/ }),
  ])
    await control.evaluateAll((found) => {
      for (const { style } of found as HTMLElement[]) style.display = 'none';
    });
  await page.screenshot({ path: 'public/preview.png' });
});
