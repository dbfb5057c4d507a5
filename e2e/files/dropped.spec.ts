import { expect, test } from '../fixtures.ts';
import { begin, go } from '../journey.ts';

test('a sheet that is dropped on the workbench becomes a table', async ({ page }) => {
  await begin(page);
  const dataTransfer = await page.evaluateHandle(() => {
    const carried = new DataTransfer();
    carried.items.add(new File(['\ufeffid;name\r\n1;Åsa\r\n2;<b>Jo</b>\r\n'], 'guests.csv'));
    return carried;
  });
  await page.dispatchEvent('#stage', 'drop', { dataTransfer });
  await expect(page.getByText('guests.csv: 1 table with 2 rows.').first()).toBeVisible();
  const box = page.getByRole('textbox', { name: 'SQL' });
  await box.fill('SELECT name FROM guests');
  await box.press('Enter');
  const cells = page.getByRole('article', { name: 'SELECT name FROM guests' }).getByRole('cell');
  await expect(async () => {
    await go(page, 20);
    expect(await cells.allTextContents()).toEqual(['Åsa', '<b>Jo</b>']);
  }).toPass();
});
