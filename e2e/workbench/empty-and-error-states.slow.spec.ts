import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectEventually, test } from '../fixtures.ts';
import { readStateWhilePlaying, seek, waitUntilSettled } from '../page-api.ts';
import { chooseView, openWarmedUpRun, waitForViewReady } from '../workbench-page.ts';

// Tests the workbench's failures to draw or load. Bad links and storage or clipboard
// failures are in `bad-input.slow.spec.ts`, links from newer versions and offline use in
// `offline.slow.spec.ts`, and printing in `print.slow.spec.ts`.

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

test('a view that fails to draw shows an error card while playback continues', async ({
  page,
  pageErrors,
}) => {
  await openWarmedUpRun(page);
  await tab(page, 'Log').click();
  await expect(page.getByRole('group', { name: /^Log/ })).toBeVisible();
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    Object.assign(window, { fillText });
    CanvasRenderingContext2D.prototype.fillText = function (...args) {
      if (this.canvas.closest('#stage')) throw new Error('injected drawing failure');
      fillText.apply(this, args);
    };
  });
  await page.evaluate(() => window.redoscope!.play(50_000));
  const card = page.getByRole('alert').filter({ hasText: 'could not be drawn' });
  await expect(card).toBeVisible();
  const { counters } = await readStateWhilePlaying(page);
  await expectEventually
    .poll(async () => (await readStateWhilePlaying(page)).counters.commits)
    .toBeGreaterThan(counters.commits);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expectAccessible(page);
  // Any successful redraw removes the button, so the failure must last until the click.
  await page.evaluate(() => {
    const { fillText } = window as unknown as Pick<CanvasRenderingContext2D, 'fillText'>;
    const repair = () => Object.assign(CanvasRenderingContext2D.prototype, { fillText });
    addEventListener('click', repair, { capture: true });
  });
  await card.getByRole('button', { name: 'Try again' }).click();
  await expect(card).toBeHidden();
  await expect(page.getByText(/no copy is missing a record/i).first()).toBeVisible();
  // The injected error is logged. No other error is allowed.
  expect(pageErrors.every((each) => each.includes('injected drawing failure'))).toBe(true);
  pageErrors.length = 0;
});

test('a dialog that fails to load shows a notice, and other dialogs still open', async ({
  page,
  pageErrors,
}) => {
  await page.route('**/assets/share-*.js', (route) => route.abort());
  await openWarmedUpRun(page);
  await page.keyboard.press('s');
  const notices = page.getByRole('region', { name: 'Notices' });
  await expect(notices).toContainText(
    'The dialog could not be opened. Reload the page and try again.',
  );
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard' })).toBeVisible();
  expect(pageErrors.every((each) => /Failed to|share-/.test(each))).toBe(true);
  pageErrors.length = 0;
});

for (const name of ['Log', 'Space-time'] as const) {
  test(`${name} is redrawn after a lost canvas context and after being hidden`, async ({
    page,
  }) => {
    await openWarmedUpRun(page);
    await chooseView(page, name);
    await waitForViewReady(page);
    const canvases = page.locator('#stage canvas[data-surface]');
    await expect(canvases).toHaveCount(1);
    const picture = () =>
      canvases.evaluateAll((all) => all.map((each) => (each as HTMLCanvasElement).toDataURL()));
    await page.evaluate(() => document.fonts.ready);
    await page.mouse.move(0, 0);
    await waitUntilSettled(page);
    const before = await picture();
    await canvases.evaluateAll((all) => {
      for (const each of all as HTMLCanvasElement[]) {
        each.dispatchEvent(new Event('contextlost', { cancelable: true }));
        each.getContext('2d')?.reset();
      }
    });
    expect(await picture()).not.toEqual(before);
    await canvases.evaluateAll((all) => {
      for (const each of all) each.dispatchEvent(new Event('contextrestored'));
    });
    await expect.poll(picture).toEqual(before);
    // Hide the app so that the view has zero size, seek away and back, then show it again.
    await page.evaluate(() => {
      document.getElementById('root')!.style.display = 'none';
    });
    await waitUntilSettled(page);
    await seek(page, 505_000);
    await seek(page, 500_000);
    await page.evaluate(() => {
      document.getElementById('root')!.style.display = '';
    });
    await expect.poll(picture).toEqual(before);
    await expect(page.getByText('could not be displayed')).toHaveCount(0);
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the page shows a poster, a summary of about 200 words, and links to the papers', async ({
    page,
  }) => {
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Amazon Aurora');
    await expect(page.getByRole('img', { name: /six storage nodes in three/ })).toBeVisible();
    await expect(page.getByRole('link', { name: /SIGMOD/ })).toHaveCount(2);
    const story = (await page.getByRole('article').textContent()) ?? '';
    const words = story.trim().split(/\s+/).length;
    expect(words).toBeGreaterThan(170);
    const overflowPx = await page
      .locator('html')
      .evaluate((html) => html.scrollWidth - html.clientWidth);
    expect(overflowPx).toBeLessThanOrEqual(0);
  });
});
