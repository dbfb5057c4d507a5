import { HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { expect, expectEventually, test } from '../fixtures.ts';
import { openPage, readFingerprint, readStateWhilePlaying } from '../page-api.ts';
import { shareDialog } from '../share-panel.ts';
import { runSql, sqlResult } from '../sql.ts';
import { captionRegion } from '../workbench-page.ts';

test('the workbench opens without a dialog and starts committing to one protection group', async ({
  page,
}) => {
  await openPage(page, '');
  expect(await page.evaluate(() => window.redoscope!.run().scenario.id)).toBe('one-row');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(captionRegion(page)).toContainText(/six (storage nodes|segments)/);
  const { groups, counters } = await readStateWhilePlaying(page);
  expect(groups).toHaveLength(1);
  await expectEventually
    .poll(async () => (await readStateWhilePlaying(page)).counters.commits)
    .toBeGreaterThan(counters.commits + 1);
});

test('one click kills a node, writes continue, and Undo restores it', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await expect(page.getByRole('button', { name: /^Storage node B2, down/ })).toBeVisible();
  await expect(captionRegion(page)).toContainText('Five nodes left: writes continue.');
  await expect(captionRegion(page)).toContainText('B2 keeps its disk');
  await captionRegion(page).getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByRole('button', { name: /^Storage node B2, healthy/ })).toBeVisible();
});

test('a power button kills and restarts a node', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Kill C1', exact: true }).click();
  await page.getByLabel('Restart C1', { exact: true }).click();
  await expect(
    page.getByRole('button', { name: /^Storage node C1, (restarting|healthy)/ }),
  ).toBeVisible();
});

test('a shared link opens the same moment, with its kill and its SQL', async ({
  page,
  openInNewContext,
}) => {
  const insert = "INSERT INTO orders VALUES (123, 'book')";
  await openPage(page);
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await runSql(page, insert);
  await expect(sqlResult(page, insert)).toContainText('Committed. Round trip:');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await shareDialog(page).getByLabel('Link').inputValue();
  const other = await openInNewContext(link);
  await expect(other.getByRole('button', { name: 'Restart B2' }).first()).toBeVisible();
  expect(await readFingerprint(other)).toEqual(await readFingerprint(page));
});

test('playback does not start automatically with reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.getByText('0.000 ms').filter({ visible: true })).toBeVisible();
});

test('the skip link moves the focus without changing the run', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const hash = await page.evaluate(() => window.redoscope!.hash());
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Skip to the controls' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('#main-button')).toBeFocused();
  expect(await page.evaluate(() => window.redoscope!.hash())).toBe(hash);
});

for (const simple of [true, false])
  test(`playback waits for the opening moment, ${simple ? 'without' : 'with'} tools`, async ({
    page,
  }) => {
    await page.addInitScript((settings) => {
      localStorage.setItem('redoscope:settings', settings);
      // On this clock, the opening seek takes many time slices.
      const now = performance.now.bind(performance);
      performance.now = () => now() * 20;
    }, JSON.stringify({ simple }));
    await openPage(page, '');
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    const { position } = await readStateWhilePlaying(page);
    expect(position.timeUs).toBeGreaterThanOrEqual(HOME_START_POSITION.timeUs);
  });
