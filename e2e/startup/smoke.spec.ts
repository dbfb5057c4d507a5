import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from '../fixtures.ts';

test('the page opens without errors, forbids cross-origin and inline scripts, and is accessible while it plays', async ({
  page,
}) => {
  await page.goto('/');
  await expect(page.getByRole('banner')).toBeVisible();
  await expect(page).toHaveTitle(/Redoscope/);
  await expectAccessible(page);
  const policy = page.locator('meta[http-equiv="Content-Security-Policy"]');
  await expect(policy).toHaveAttribute('content', /script-src 'self' 'sha256-[^']+';/);
  await expect(policy).toHaveAttribute('content', /default-src 'self';/);
});

test('the build can be served from any folder', () => {
  const html = readFileSync('dist/index.html', 'utf8');
  // Check only the resources that the page loads. Hyperlinks may point anywhere.
  const resourcePattern = /<(?:script|link|img)\b[^>]*?(?:src|href)="([^"]+)"/g;
  const urls = [...html.matchAll(resourcePattern)].map(([, url]) => url);
  expect(urls.length).toBeGreaterThan(2);
  expect(urls.filter((url) => !url?.startsWith('./'))).toEqual([]);
});

test('the page works from a sub-path', async ({ page, baseURL }) => {
  await page.route(`${baseURL}/some/folder/**`, async (route) => {
    const url = route.request().url().replace('/some/folder/', '/');
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  await page.goto('/some/folder/');
  await expect(page.getByRole('banner')).toBeVisible();
  await page.evaluate(() => window.redoscope!.ready);
  // Leave the page first, so that late requests do not arrive after the route is removed or the
  // test has ended.
  await page.goto('about:blank');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a stored color palette applies to the page and the picture, and can be changed', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.addInitScript(() => {
    const stored = localStorage.getItem('redoscope:settings');
    if (stored === '{}') localStorage.setItem('redoscope:settings', '{"palette":"monochrome"}');
  });
  await page.goto('/?test=1');
  await page.evaluate(() => window.redoscope?.ready);
  await expect(page.locator('html')).toHaveAttribute('data-palette', 'monochrome');
  await expect(page.locator(':root')).toHaveCSS('--ack', '#989898');
  const readDisplayList = () =>
    page.evaluate(() => JSON.stringify(window.redoscope?.displayList()).toLowerCase());
  expect(await readDisplayList()).not.toContain('#7cf2c3');
  await expect(page.getByRole('button', { name: 'Search' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('colours okabe');
  await page.keyboard.press('Enter');
  await expect(page.locator('html')).toHaveAttribute('data-palette', 'okabe-ito');
  await expect.poll(readDisplayList).toContain('#009e73');
});

test('a stored theme overrides the system theme on load', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.addInitScript(() => localStorage.setItem('redoscope:settings', '{"theme":"light"}'));
  await page.goto('/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(246, 247, 250)');
});
