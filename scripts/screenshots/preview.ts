/** Captures the link preview image: `npx vite build && npx tsx scripts/screenshots/preview.ts` */
import { open } from '../../src/node/package/redoscope.ts';
import { captureBuiltPage } from './built-page.ts';

/**
 * Returns a link to a moment at which storage node B1 has crashed and the next write is in flight.
 */
function previewLink(): string {
  const redoscope = open('first-write');
  redoscope.seek(3_000);
  redoscope.intervene({ op: 'crash', target: 'B1' });
  redoscope.seek(4_200);
  return redoscope.url();
}

await captureBuiltPage(async (browser, url) => {
  // Produces a 1200 × 630 image. Scaling up a small viewport keeps the text legible when the
  // preview is shown at a third of that size.
  const page = await browser.newPage({
    viewport: { width: 800, height: 420 },
    deviceScaleFactor: 1.5,
    reducedMotion: 'reduce',
  });
  await page.goto(`${url}${previewLink()}&embed=1&show=sentence&theme=light`);
  await page.getByText('Five nodes left').waitFor();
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
