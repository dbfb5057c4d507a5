import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { runSql, sqlInput, sqlResult } from '../sql.ts';
import { expectInvariantsHold, selectBySearch } from '../workbench-page.ts';

test('a replica read misses a forwarded write at eventual consistency and waits for it at session consistency', async ({
  page,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await selectBySearch(page, 'write forwarding');
  await expect(sqlInput(page)).toBeFocused();
  await runSql(page, await sqlInput(page).inputValue());
  await expect(sqlResult(page, 'eventual')).toContainText('0 rows');
  await expect(sqlResult(page, 'eventual')).toContainText('before R1 had your write');

  await page.getByRole('button', { name: 'Try session' }).click();
  await runSql(page, await sqlInput(page).inputValue());
  await expect(sqlResult(page, 'session').getByRole('row', { name: '902 ink' })).toBeVisible();
  await expect(sqlResult(page, 'session')).toContainText(
    /SELECT \(session consistency\) waited \d/,
  );
  await expectAccessible(page);

  await runSql(page, "SET aurora_replica_read_consistency = ''");
  await runSql(page, 'DELETE FROM orders WHERE id = 1010');
  await page.getByRole('button', { name: 'Forward it to the writer' }).click();
  await runSql(page, await sqlInput(page).inputValue());
  await expect(sqlResult(page, 'DELETE')).toContainText('1 row deleted.');
  await expectInvariantsHold(page);

  // The link preserves the session's replica, so a statement sent after reopening it is still
  // forwarded.
  const url = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await openPage(page, new URL(url).hash);
  await runSql(page, 'DELETE FROM orders WHERE id = 1020');
  await expect(sqlResult(page, '1020')).toContainText('DELETE on the writer');
});
