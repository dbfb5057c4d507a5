import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import {
  openWarmedUpRun,
  selectBySearch,
  waitForIdleModules,
  waitForViewReady,
} from '../workbench-page.ts';

/** Counts the page objects in a PDF. */
const countPdfPages = (pdf: Buffer): number =>
  (pdf.toString('latin1').match(/\/Type\s*\/Page\b(?!s)/g) ?? []).length;

/** Switches to print media and returns the printed sheet. */
async function showPrintedSheet(page: Page) {
  await page.emulateMedia({ media: 'print', colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  const sheet = page.getByRole('article', { name: 'Printed sheet' });
  await expect(sheet).toBeVisible();
  return sheet;
}

for (const [name, groups] of [
  ['Cluster', 4],
  ['Log', 4],
  ['Space-time', 4],
  ['Fleet', 4],
  ['Metrics', 4],
] as const) {
  test(`${name} prints as one to three pages with its quorum table`, async ({ page }) => {
    await openWarmedUpRun(page);
    await page.getByRole('tab', { name, exact: true }).click();
    await waitForViewReady(page);
    await waitForIdleModules(page);
    // Capture the sheet's text at the moment the browser starts the print layout.
    await page.evaluate(() =>
      addEventListener('beforeprint', () => {
        const text = document.querySelector('article[aria-label="Printed sheet"]')?.textContent;
        Object.assign(window, { onPaper: text });
      }),
    );
    for (const format of ['A4', 'Letter'] as const) {
      const pages = countPdfPages(await page.pdf({ format, preferCSSPageSize: false }));
      expect(pages).toBeGreaterThanOrEqual(1);
      expect(pages).toBeLessThanOrEqual(3);
    }
    const onPaper = await page.evaluate(() => (window as unknown as { onPaper: string }).onPaper);
    expect(onPaper).toContain('Write quorums');
    const sheet = await showPrintedSheet(page);
    await expect(sheet.getByRole('heading', { level: 1 })).toContainText(name);
    await expect(sheet).toContainText('simulated');
    await expect(sheet).toContainText(await page.evaluate(() => window.redoscope!.url()));
    const quorums = sheet.getByRole('table').getByRole('row');
    await expect(quorums).toHaveCount(groups + 1);
    await expect(quorums.nth(1)).toContainText(/PG \d\s*6 of 6\s*4\/6 of abcdef\s*writes continue/);
    await expect(sheet.getByRole('heading', { name: 'Recent key events' })).toBeVisible();
    // The figure must be vector graphics, not a bitmap.
    const texts = await sheet.locator('figure svg text').count();
    expect(texts).toBeGreaterThan(name === 'Log' ? 9 : 10);
    expect(await sheet.locator('img, canvas').count()).toBe(0);
    // Metrics has no separate legend, because its charts label their own marks.
    const marks = await sheet.locator('section', { hasText: 'Legend' }).locator('li svg').count();
    expect(marks > 5).toBe(name !== 'Metrics');
  });
}

test('the printed sheet is white, has readable text of at least 9 pt, and has no controls', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await waitForIdleModules(page);
  const sheet = await showPrintedSheet(page);
  await expect(page.getByRole('button')).toHaveCount(0);
  await expectAccessible(page, 'color-contrast');
  const styles = await page.evaluate(() => {
    const article = document.querySelector('article[aria-label="Printed sheet"]') as HTMLElement;
    const textElements = [...article.querySelectorAll('h1, h2, p, td, th, li, time, figcaption')];
    return {
      paper: getComputedStyle(document.body).backgroundColor,
      smallest: Math.min(
        ...textElements.map((each) => Number.parseFloat(getComputedStyle(each).fontSize)),
      ),
    };
  });
  // 9 pt is 12 px.
  expect(styles).toEqual({ paper: 'rgb(255, 255, 255)', smallest: 12 });
  await expect(sheet.getByText('Redo record', { exact: true })).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.emulateMedia({ media: 'screen' });
  await expect(sheet).toHaveCount(0);
  await expect(page.getByRole('main', { name: 'Main view' })).toBeVisible();
});

test('if the print module fails to load, printing shows an error and the page keeps working', async ({
  page,
  pageErrors,
}) => {
  await page.route('**/assets/idle-*.js', (route) => route.abort());
  await page.addInitScript(() => {
    window.print = () => Object.assign(window, { printed: true });
  });
  await openWarmedUpRun(page);
  await selectBySearch(page, 'Print this moment');
  const notices = page.getByRole('region', { name: 'Notices' });
  await expect(notices).toContainText('Printing could not be loaded. Reload the page to print.');
  await expect(page.getByRole('main', { name: 'Main view' })).toBeVisible();
  expect(await page.evaluate(() => 'printed' in window)).toBe(false);
  expect(pageErrors.every((each) => /Failed to|idle-/.test(each))).toBe(true);
  pageErrors.length = 0;
});

test('the print command prints the sheet and pauses playback', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => {
      dispatchEvent(new Event('beforeprint'));
      const sheet = document.querySelector('article[aria-label="Printed sheet"]');
      Object.assign(window, { printed: sheet?.textContent ?? '' });
      dispatchEvent(new Event('afterprint'));
    };
  });
  await openWarmedUpRun(page);
  await page.evaluate(() => window.redoscope!.play(1_000));
  await selectBySearch(page, 'Print this moment');
  const printed = () => page.evaluate(() => (window as unknown as { printed?: string }).printed);
  await expect.poll(printed).toContain('Write quorums');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});
