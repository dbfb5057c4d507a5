import { expect, FAST_PLAYBACK, FIRST_VISIT, test } from '../fixtures.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

test('the keyboard skips the picture, and only steps and opened machines are announced', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByRole('timer')).toBeVisible();
  await expect(page.locator('#playback').locator('output, [aria-live]')).toHaveCount(0);
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  const announced = (hasText: RegExp) => page.locator('[aria-live=polite]').filter({ hasText });
  await expect(announced(/ran an UPDATE/)).toHaveCount(1);
  await page.getByRole('button', { name: 'Look inside B1' }).press('Enter');
  await expect(announced(/^Inside B1, in memory: .* On disk/)).toHaveCount(1);
});
