import { expect, test } from '../fixtures.ts';
import { openPage, readStateWhilePlaying } from '../page-api.ts';
import { openPanel, selectBySearch } from '../workbench-page.ts';

test('panels and dialogs open during playback on a throttled CPU', async ({ page }) => {
  test.slow();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await openPage(page);
  await page.evaluate(() => window.redoscope!.play(50_000));
  await openPanel(page, 'Inspect');
  await expect(page.getByRole('heading', { name: 'Cluster volume' })).toBeVisible();
  await openPanel(page, 'SQL');
  await expect(page.getByRole('textbox', { name: 'SQL' })).toBeVisible();
  await selectBySearch(page, 'Show the legend');
  await expect(page.getByText('Redo record', { exact: true }).first()).toBeVisible();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
  expect((await readStateWhilePlaying(page)).state).toBe('playing');
});
