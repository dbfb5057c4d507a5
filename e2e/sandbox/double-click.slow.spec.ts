/** A double click does what one click does, unless the control counts presses. */
import type { Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

test.use(FIRST_VISIT);

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Lets the page answer the first click before the second one, as a slow hand would. */
async function clickTwice(page: Page, name: string, answer: () => Promise<void>): Promise<void> {
  await button(page, name).click();
  await answer();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
}

test('the second click on “Grow the volume” does not reach the entry that appears', async ({
  page,
}) => {
  await openPage(page, '#q=terabyte');
  const entry = page.getByRole('region', { name: 'What happened' }).getByRole('button').first();
  await clickTwice(page, 'Grow the volume', () => entry.hover());
  await expect(entry).not.toBeFocused();
  await expect(button(page, 'Pause')).toBeVisible();
});

test('a double click on Pause pauses', async ({ page }) => {
  await openPage(page, '');
  await clickTwice(page, 'Pause', () => expect(button(page, 'Play')).toBeVisible());
  await expect(button(page, 'Play')).toBeVisible();
});

test('Next moment counts both clicks', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#q=talk');
  await clickTwice(page, 'Next moment', () => expect(page).toHaveURL(/m=2/));
  await expect(page).toHaveURL(/m=3/);
});
