import { expect, FIRST_VISIT, test } from '../fixtures.ts';

test.use(FIRST_VISIT);

test('pointing at the hexagon explains it, and a click there makes the crash the subject', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const writer = page.getByRole('button', { name: 'Kill the writer' });
  const { width, height } = (await writer.boundingBox())!;
  const position = { x: width * 0.8, y: height / 2 };
  await writer.hover({ position });
  await expect(page.getByRole('tooltip')).toContainText('Each sector');
  await writer.click({ position });
  await expect(page.getByRole('img', { name: /^Highlighted/ })).toBeVisible();
  await expect(page.getByRole('tooltip')).toHaveCount(0);
});
