import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, readState, readStateWhilePlaying } from '../page-api.ts';

/**
 * Ten simulated minutes. That is millions of events, so the seek cannot finish before the test
 * stops it.
 */
const DISTANT_TIME = 't=600s';
const FIRST_RUN = '#v1.j.eyJzYyI6InNpeC1jb3BpZXMiLCJzZWVkIjo3LCJldiI6M30';
const SEEK_ANNOUNCEMENT = /^Going to 10:00\S*\. Choose “Stop here” to cancel\.$/;

const progressBar = (page: Page) => page.getByRole('progressbar', { name: /Going to/ });
const stopButton = (page: Page) => page.getByRole('button', { name: 'Stop here' });

test('a link far into a run shows seek progress and can be stopped', async ({ page }) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}`);
  await expect(progressBar(page)).toBeVisible();
  await expectAccessible(page);
  const before = await page.evaluate(() => window.redoscope!.time());
  // The page stays responsive during the seek.
  await page.getByRole('button', { name: /^Speed: / }).focus();
  await expect.poll(() => page.evaluate(() => window.redoscope!.time())).toBeGreaterThan(before);
  await stopButton(page).click();
  await expect(progressBar(page)).toBeHidden();
  const { state, position } = await readState(page);
  expect(state).toBe('paused');
  expect(position.timeUs).toBeLessThan(600_000_000);
  expect(await page.evaluate(() => window.redoscope!.ready.then(() => 'ready'))).toBe('ready');
});

test('the play key cancels a long seek, and playback can resume from there', async ({ page }) => {
  await openPage(page);
  await page.evaluate(() => void window.redoscope!.seek(600_000_000));
  await expect(progressBar(page)).toBeVisible();
  await page.keyboard.press('k');
  await expect(progressBar(page)).toBeHidden();
  expect((await readState(page)).state).toBe('paused');
  await page.keyboard.press('k');
  await expect.poll(async () => (await readStateWhilePlaying(page)).state).toBe('playing');
});

test('a new seek cancels a long seek', async ({ page }) => {
  await openPage(page);
  const reached = await page.evaluate(async () => {
    const { seek, time } = window.redoscope!;
    const longSeek = seek(600_000_000);
    await seek(2_000);
    await longSeek;
    return time();
  });
  expect(reached).toBe(2_000);
});

test('the sandbox shows and announces a long seek, which can be stopped by keyboard', async ({
  page,
}) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}&simple=1`);
  await expect(progressBar(page)).toBeVisible();
  await expect(page.locator('[aria-live]', { hasText: 'Going to' })).toHaveText(SEEK_ANNOUNCEMENT);
  await expectAccessible(page);
  await page.keyboard.press('Tab');
  await expect(stopButton(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(progressBar(page)).toBeHidden();
  await expect(page.locator('#playback')).toBeFocused();
  expect((await readState(page)).position.timeUs).toBeLessThan(600_000_000);
});

test('a long seek continues after switching to All tools, and can be stopped in an embed', async ({
  page,
}) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}&simple=1`);
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.getByRole('button', { name: 'All tools' })).toBeHidden();
  await expect(page.locator('[aria-live]', { hasText: 'Going to' })).toHaveText(SEEK_ANNOUNCEMENT);
  await stopButton(page).press('Enter');
  await expect(page.locator('#playback')).toBeFocused();

  await page.goto('about:blank');
  await page.goto(`/#${DISTANT_TIME}&embed=1`);
  await stopButton(page).click();
  await expect(progressBar(page)).toBeHidden();
});
