import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';

test.use(REDUCED_MOTION);

test('the guide and the glossary link to each other and fit a phone in both themes', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 568 });
  const expectUsable = async (): Promise<void> => {
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
    await expectAccessibleInBothThemes(page);
  };
  await page.goto('./papers.html');
  await expectUsable();
  await page.locator('#sigmod18-2-3').getByRole('link', { name: 'PGCL', exact: true }).click();
  await expect(page).toHaveURL(/glossary\.html#word-pgcl$/);
  await expect(page.locator('#word-pgcl')).toBeInViewport();
  await expectUsable();
});

test('a link to the former recap page opens the guide, where clicking a row opens its run', async ({
  page,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem('redoscope:settings', JSON.stringify({ theme: 'dark' })),
  );
  await page.goto('./transcript.html#recap-storage');
  const guide = page.getByRole('link', { name: 'guide to the papers', exact: true });
  await expect(guide).toBeInViewport();
  await guide.click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  // Click the icon, to check that the whole row acts as the link.
  await page.locator('#sigmod18-2-3').click({ position: { x: 20, y: 20 } });
  const log = page.getByRole('tab', { name: 'Log', exact: true });
  await expect(log).toHaveAttribute('aria-selected', 'true');
  expect(await page.evaluate(() => window.redoscope!.run().scenario.id)).toBe('figure-3-counted');
});
