import { expect, expectAccessible, FIRST_VISIT, test } from '../fixtures.ts';
import { openShareTab } from '../share-panel.ts';

test.use({ ...FIRST_VISIT, permissions: ['clipboard-read', 'clipboard-write'] });

test('embed code can be configured by keyboard, previewed and copied', async ({
  page,
  context,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Kill B1' }).click();
  await openShareTab(page, 'Embed');
  await page.getByText('Preview').click();
  const preview = page.frameLocator('iframe[title=Preview]');
  const caption = preview.getByRole('heading');
  await expect(caption).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await expectAccessible(page);

  await page.getByLabel('Below the picture').focus();
  // On a Mac, an arrow key opens the system's list instead of choosing the next option.
  if (process.platform === 'darwin') await page.getByLabel('Below the picture').selectOption('2');
  else for (let i = 0; i < 2; i++) await page.keyboard.press('ArrowDown');
  await expect(page.getByLabel('Below the picture')).toHaveValue('2');
  await expect(preview.locator('[data-show=sentence]')).toBeVisible();
  await page.getByLabel('Theme').selectOption('dark');
  await expect(preview.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('button', { name: 'Copy code' }).click();
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(readClipboard).toContain('<redo-scope');
  const element = await readClipboard();
  expect(element).toMatch(/^<script async src="[^"]+\/redo-scope\.js"><\/script> <redo-scope src=/);
  expect(element).toMatch(/ show="sentence" theme="dark"><\/redo-scope>$/);

  await page.getByRole('button', { name: 'Copy as iframe' }).click();
  const code = page.getByLabel('Embed code', { exact: true });
  await expect(code).toHaveValue(/<iframe/);
  const frame = await code.inputValue();
  const url = /src="([^"]+)"/.exec(frame)?.[1]?.replaceAll('&amp;', '&') ?? '';
  await page.goto('about:blank');
  await page.goto(url);
  await expect(page.getByRole('heading')).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await expectAccessible(page);
  const openLink = page.getByRole('link', { name: 'Open in Redoscope' });
  const [appPage] = await Promise.all([context.waitForEvent('page'), openLink.click()]);
  await expect(appPage.locator('#headline')).toHaveAttribute('data-caption', /^summary\./);
  await expect(appPage.getByRole('button', { name: 'Restart B1' })).toBeVisible();
  await expect(appPage.getByRole('button', { name: 'All tools' })).toBeVisible();
  await appPage.close();
});
