import { expect, expectAccessible, FIRST_VISIT, test } from '../fixtures.ts';
import { readFingerprint } from '../page-api.ts';

test.use(FIRST_VISIT);

test('a link opens with its summary, and the keys step through its replay', async ({ page }) => {
  const headline = page.locator('#headline');
  const main = page.locator('#main-button');
  const press = async (key: string, captionId: string): Promise<void> => {
    await page.keyboard.press(key);
    await expect(headline).toHaveAttribute('data-caption', captionId);
  };
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  for (const node of ['A1', 'B1', 'C1'])
    await page.getByRole('button', { name: `Kill ${node}` }).click();
  await page.evaluate(async () => {
    await window.redoscope!.ready;
    await window.redoscope!.seek(900_000);
  });
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
  await expect(headline).toHaveAttribute('data-caption', 'summary.stopped');
  await expect(main).toHaveText('Watch it happen');

  await main.focus();
  await press('Enter', 'cluster.healthy');
  await expect(main).toHaveText('Pause');
  await press('Space', 'cluster.healthy');
  await expect(main).toHaveText('Play');
  await press('PageDown', 'cluster.nodes-down');
  await press('ArrowRight', 'cluster.bare-quorum');
  await press('PageUp', 'cluster.nodes-down');
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(headline).toHaveAttribute('data-caption', 'cluster.bare-quorum');
  await expect(page.getByRole('slider')).toBeVisible();
  await expectAccessible(page);
  await page.reload();
  await expect(headline).toHaveAttribute('data-caption', 'cluster.bare-quorum');
  await expect(main).toHaveText('Play');
  await page.evaluate(() => window.redoscope!.ready);
  await main.focus();
  await press('Escape', 'summary.stopped');
  await expect(main).toBeFocused();

  await press('Enter', 'cluster.healthy');
  await page.getByRole('button', { name: 'Kill A2' }).press('Enter');
  const afterKill = await readFingerprint(page);
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
  expect(await readFingerprint(page)).toEqual(afterKill);
  await page.goBack();
  await expect(headline).toHaveAttribute('data-caption', 'summary.stopped');

  await page.keyboard.press('p');
  await expect(page.locator('#presenter')).toBeAttached();
  await main.click();
  await expect(headline).toHaveAttribute('data-caption', 'cluster.healthy');
  for (const id of ['nodes-down', 'bare-quorum', 'writes-stop'])
    await press('ArrowDown', `cluster.${id}`);
  await press('ArrowDown', 'summary.stopped');
  await expect(main).toHaveText('Step through a write');
});
