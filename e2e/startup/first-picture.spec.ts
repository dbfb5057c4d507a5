import { expect, test } from '../fixtures.ts';
import { holdRequests } from '../page-api.ts';

const SIZES = [
  [1920, 1080],
  [1440, 900],
  [1100, 800],
  [800, 600],
  [390, 844],
  [844, 390],
  [320, 568],
] as const;
const PHONES = [
  [390, 844],
  [844, 390],
] as const;

function testNoLayoutShift([width, height]: readonly [number, number]): void {
  test(`at ${width} × ${height}, the cluster runs before React loads and does not shift afterward`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const release = await holdRequests(page, '**/assets/mount-*.js');
    await page.goto('./');
    const drawing = page.locator('canvas[data-surface]');
    await expect(drawing).toBeVisible();
    await expect(page.getByRole('button')).toHaveCount(0);
    const startUs = await page.evaluate(() => window.redoscope?.time() ?? Number.NaN);
    await expect.poll(() => page.evaluate(() => window.redoscope?.time())).toBeGreaterThan(startUs);
    const before = await drawing.boundingBox();
    release();
    await page.evaluate(() => window.redoscope?.ready);
    await expect(page.getByRole('slider', { name: 'Time' })).toBeVisible();
    expect(await drawing.boundingBox()).toEqual(before);
    await expect(drawing).toHaveCount(1);
  });
}

for (const size of SIZES) testNoLayoutShift(size);

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true });
  for (const size of PHONES) testNoLayoutShift(size);
});

test('shows an error if the rest of the page fails to load', async ({ page, pageErrors }) => {
  await page.route('**/assets/mount-*.js', (route) => route.abort());
  await page.goto('./');
  await expect(page.getByRole('alert')).toHaveText(/could not be loaded. Please reload it/);
  await expect(page.locator('canvas').first()).toBeVisible();
  // The only expected errors are the browser's own messages about the failed request.
  expect(pageErrors.every((each) => each.includes('Failed to load resource'))).toBe(true);
  pageErrors.length = 0;
});
