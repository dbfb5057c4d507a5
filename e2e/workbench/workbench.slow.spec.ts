import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, readFingerprint, seek, waitUntilSettled } from '../page-api.ts';
import { countVisibleControls, countVisibleWords } from '../visible-counts.ts';
import { selectBySearch } from '../workbench-page.ts';

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);

  for (const [width, height] of [
    [1440, 900],
    [390, 844],
  ] as const) {
    test(`the workbench stays within 63 controls and 110 words at ${width} × ${height}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openPage(page);
      await page.getByRole('button', { name: 'All tools' }).click();
      await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeVisible();
      await expect(page.getByRole('slider', { name: 'Time' })).toBeVisible();
      await waitUntilSettled(page);
      // These include a menu and a magnifier for each machine.
      expect(await countVisibleControls(page)).toBeLessThanOrEqual(63);
      expect(await countVisibleWords(page)).toBeLessThanOrEqual(110);
    });
  }
});

test('a labeled Step button advances one key event at every size', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const step = page.getByRole('button', { name: 'Step', exact: true });
  for (const [width, height] of [
    [1440, 900],
    [844, 390],
    [390, 844],
    [320, 568],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(step).toHaveText('Step');
    await expect(step).toBeInViewport({ ratio: 1 });
    const before = await readFingerprint(page);
    await step.click();
    const after = await readFingerprint(page);
    expect(after.position).not.toEqual(before.position);
    await seek(page, before.position);
    await page.keyboard.press(']');
    expect(await readFingerprint(page)).toEqual(after);
  }
});

test('on a phone, the playback buttons stay visible above a node’s inspector panel', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await selectBySearch(page, 'B2');
  await expect(page.getByRole('heading', { name: 'B2' })).toBeInViewport();
  for (const name of ['Play', 'Step', 'Skip to what happens next'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
});
