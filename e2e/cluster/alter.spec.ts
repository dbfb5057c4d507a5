import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, openRun } from '../page-api.ts';
import { runSql, sqlInput, sqlResult } from '../sql.ts';
import { expectInvariantsHold, selectBySearch } from '../workbench-page.ts';

test('ALTER TABLE adds a column instantly, and a page is converted on its next write', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'quiet');
  await selectBySearch(page, 'Add a column to a table');
  await expect(sqlInput(page)).toHaveValue(/^ALTER TABLE/);
  const alter = await sqlInput(page).inputValue();
  await runSql(page, alter);
  await expect(sqlResult(page, alter)).toContainText('altered to schema version 2');
  await runSql(page, 'UPDATE orders SET quantity = quantity + 4 WHERE id = 1000');
  const explain = 'EXPLAIN SELECT * FROM orders WHERE id < 1100';
  await runSql(page, explain);
  const rows = sqlResult(page, explain).getByRole('row');
  await expect(rows).toHaveText([/Rows/, /6 in v2/, /4 in v1/]);
  await rows.last().getByRole('button').click();
  await expect(page.getByText('stored without quantity')).toBeVisible();
  await expect(page.getByText('1 of 20', { exact: true })).toBeVisible();
  await expectAccessible(page);
  await expectInvariantsHold(page);
});
