import { expect, expectAccessible, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { shareDialog } from '../share-panel.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

test('a lecturer gives the talk by clicker, and edits a copy', async ({ page }) => {
  await openPage(page, '#q=course');
  await page.getByRole('link', { name: 'The talk' }).press('Enter');
  await expect(page).toHaveURL(/#q=talk&m=1$/);
  const headline = page.locator('#headline');
  const moves = [
    ['PageDown', 2, 3, 'step.quorum'],
    ['ArrowRight', 5, 8, 'step.stuck-on-acks'],
    ['PageDown', 6, 14, 'faster.opened'],
    ['ArrowRight', 9, 18, 'cluster.healthy'],
    ['PageUp', 5, 13, 'faster.load'],
    ['ArrowLeft', 9, 4, 'read.reconstructed'],
  ] as const;
  for (const [key, presses, moment, caption] of moves) {
    for (let count = 0; count < presses; count++) await page.keyboard.press(key);
    await expect(headline).toHaveAttribute('data-caption', caption);
    await expect(page).toHaveURL(new RegExp(`#q=talk&m=${moment}$`));
    if (moment === 14) await expectAccessible(page);
  }
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.getByLabel('Link', { exact: true })).toHaveValue(/#q=talk&m=1$/);
  for (const name of ['Close', 'Edit a copy', 'Copy and edit'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(page.getByLabel('Caption of moment 1', { exact: true })).toBeInViewport();
  await shareDialog(page).getByLabel('Caption of moment 18').fill('Questions?');
  await expect(page.getByLabel('Link', { exact: true })).toHaveValue(/#tour=/);
});

test('a question is a detour with one caption, which the clicker follows back to the talk', async ({
  page,
}) => {
  await openPage(page, '#q=talk&m=3&present');
  const [quote, headline] = [page.locator('#tour blockquote'), page.locator('#headline')];
  await expect(quote).toBeVisible();
  // Enter is a remote's key too, unless the user moves by Tab.
  await page.keyboard.press('Tab');
  await page.getByRole('button', { name: 'Questions' }).press('Enter');
  await expect(page.getByRole('option').first()).toContainText('Why only the log?');
  await page.getByRole('option', { name: /How many nodes can fail/ }).click();
  await expect(headline).toHaveText(/^What if a whole/);
  await expect(quote).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(headline).toHaveText(/writes continue/);
  await page.keyboard.press('PageUp');
  await expect(headline).toHaveText(/^What if a whole/);
  await page.keyboard.press('PageUp');
  await expect(quote).toBeVisible();

  await page.getByRole('button', { name: 'Kill C2' }).click();
  await expect(quote).toBeHidden();
  await expect(headline).toBeVisible();
  await page.getByRole('button', { name: 'Back to the talk' }).click();
  await expect(quote).toBeVisible();
  await expect(page).toHaveURL(/#q=talk&m=3&present$/);
});

test('the wall answers a kill during a failover', async ({ page }) => {
  await openPage(page, '#q=talk&m=11&present');
  await page.getByRole('button', { name: 'Kill C2' }).click();
  await expect(page.locator('#caption').getByRole('status')).toHaveText('C2 is down.');
  await expect(page.locator('#caption').getByRole('status')).toBeInViewport({ ratio: 1 });
});

test('the code of a later moment loads while the lecturer speaks', async ({ page }) => {
  const lesson = page.waitForRequest(/\/failover-[\w-]+\.js$/);
  await openPage(page, '#q=talk&m=12');
  await lesson;
  await page.keyboard.press('PageDown');
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'faster.load');
});
