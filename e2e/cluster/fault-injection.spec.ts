import { expect, expectAccessible, test } from '../fixtures.ts';
import { advanceUs, openPage, openRun, waitUntilSettled } from '../page-api.ts';
import { runButton, runSql, sqlInput, sqlResult } from '../sql.ts';
import { expectInvariantsHold, openWarmedUpRun, selectBySearch } from '../workbench-page.ts';

test('a fault injection query blocks writes for the specified interval', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'one-group');
  await selectBySearch(page, 'Inject a fault with a query');
  await expect(sqlInput(page)).toHaveValue(/^ALTER SYSTEM SIMULATE/);
  const query = await sqlInput(page).inputValue();
  await runSql(page, query);
  await expect(sqlResult(page, query)).toContainText('3 of 6 segments');
  const blockedCaption = page
    .getByText('Writes are blocked. A query injected a disk failure.')
    .first();
  await expect(blockedCaption).toBeVisible();
  await expectAccessible(page);
  await advanceUs(page, 2_500_000);
  await expect(blockedCaption).toBeHidden();
  const lag = 'SELECT * FROM information_schema.replica_host_status';
  await runSql(page, lag);
  await expect(sqlResult(page, lag).getByRole('row')).toHaveText([
    /LAG/,
    /^W0\.000/,
    /^R1\d/,
    /^R2\d/,
  ]);
  await expectInvariantsHold(page);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test.beforeEach(({ page }) => openWarmedUpRun(page, { id: 'one-group' }));

  test('Skip ahead jumps to the result of a blocked statement', async ({ page }) => {
    await runSql(page, 'ALTER SYSTEM SIMULATE 100 PERCENT DISK FAILURE FOR INTERVAL 1 SECOND');
    const insert = "INSERT INTO orders VALUES (7, 'tea')";
    await sqlInput(page).fill(insert);
    await runButton(page).tap();
    const skip = sqlResult(page, insert).getByRole('button', { name: 'Skip ahead' });
    await expect(skip).toBeVisible();
    await expect(async () => {
      await waitUntilSettled(page);
      if (await skip.isVisible()) await skip.tap();
      await waitUntilSettled(page);
      expect(await sqlResult(page, insert).textContent()).toContain('1 row inserted');
    }).toPass({ timeout: 120_000 });
  });

  test('the SHOW VARIABLES table fits without being cut off', async ({ page }) => {
    const show = "SHOW VARIABLES LIKE 'innodb%'";
    await runSql(page, show);
    const table = sqlResult(page, show).getByRole('table');
    const [tableBox, resultBox] = [
      await table.boundingBox(),
      await sqlResult(page, show).boundingBox(),
    ];
    expect(tableBox!.width).toBeLessThanOrEqual(resultBox!.width);
  });
});
