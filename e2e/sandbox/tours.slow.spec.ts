import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { SAMPLE_TOUR, tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { serializeTourFile } from '../../src/scenario/files/tour-file.ts';
import { expect, expectAccessible, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { shareDialog } from '../share-panel.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const bar = (page: Page) => page.getByRole('region', { name: 'Tour' });
const captions = (page: Page) => shareDialog(page).locator('textarea');

async function click(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await button(page, name).click();
}

async function addMoment(page: Page, caption: string): Promise<void> {
  await click(page, 'Share', 'Add this moment');
  await page.keyboard.type(caption);
}

async function openFile(page: Page, buffer: Buffer): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await click(page, 'Open a file');
  await (await chooser).setFiles({ name: 'tour.json', mimeType: 'application/json', buffer });
}

test('an author builds a tour in two tabs, and shares it as a link and a file', async ({
  page,
  context,
}) => {
  await openPage(page);
  await addMoment(page, 'Six nodes');
  const other = await context.newPage();
  await openPage(other, SAMPLE_TOUR.moments[1]!.link);
  await addMoment(other, 'Four');
  await other.close();
  await expect(captions(page)).toHaveText(['Six nodes', 'Four']);
  await button(page, 'Move moment 1 down').press('Enter');
  await expect(button(page, 'Move moment 2 down')).toBeFocused();
  await click(page, 'Remove moment 1');
  await expect(captions(page)).toHaveText(['Six nodes']);
  await expect(button(page, 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');

  await captions(page).first().fill('x'.repeat(501));
  await expect(shareDialog(page).getByRole('alert')).toHaveText(/moment 1 has 501 characters/);
  await captions(page).first().fill('Four');
  const field = page.getByLabel('Link', { exact: true });
  await expect(field).toHaveValue(/#tour=/);
  await expect(captions(page).first()).toBeFocused();
  await expectAccessible(page);
  const link = await field.inputValue();
  const download = page.waitForEvent('download');
  await click(page, 'Save as a file');
  await openFile(page, readFileSync(await (await download).path()));
  await expect(page).toHaveURL(link);
  await page.reload();
  await expect(button(page, 'Restart C1')).toBeVisible();
  await click(page, 'Edit tour');
  await expect(captions(page)).toHaveText(['Four', 'Six nodes']);
});

test('another tour replaces the draft only after the user agrees', async ({ page }) => {
  await openPage(page);
  await addMoment(page, 'Mine');
  const file = serializeTourFile(SAMPLE_TOUR);
  await openFile(page, Buffer.from(file.replace('#q=quorum', 'https://example.org')));
  await expect(page.getByText(/^Moment 5: This is not a link/).first()).toBeVisible();
  await click(page, 'Share');
  await openFile(page, Buffer.from(file));
  await click(page, 'Edit a copy', 'Keep my draft', 'Share');
  await expect(captions(page)).toHaveText(['Mine']);
  await click(page, 'Close', 'Edit a copy', 'Replace my draft');
  await expect(captions(page)).toHaveCount(5);
  await click(page, 'Add this moment');
  await expect(captions(page).last()).toBeInViewport({ ratio: 1 });
  await expect(button(page, 'Close')).toBeInViewport();
  await shareDialog(page).getByRole('button', { name: 'Undo' }).click();
  await expect(captions(page)).toHaveText(['Mine', '']);
});

for (const [layout, suffix, viewport] of [
  ['while presenting', '&present', { width: 1_280, height: 720 }],
  ['on a phone', '', PHONE],
] as const)
  test(`a reader kills a node and follows a tour across screens ${layout}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, tourFragment(SAMPLE_TOUR) + suffix);
    await click(page, 'Kill A1', 'Return to the tour', 'Kill A1');
    await expect(page.locator('#headline')).toContainText('Five nodes left');
    await expectAccessible(page);
    const quote = bar(page).locator('blockquote');
    await expect(quote).toBeHidden();
    const moves = [
      // A presenter's detour ends at the moment where it began.
      ...(suffix ? [['ArrowRight', 0] as const] : []),
      ['ArrowRight', 1],
      ['PageDown', 2],
      ['PageDown', 3],
      ['ArrowRight', 4],
      ['PageUp', 3],
      ['ArrowLeft', 2],
    ] as const;
    for (const [key, index] of moves) {
      await page.keyboard.press(key);
      await expect(quote).toHaveText(SAMPLE_TOUR.moments[index]!.caption);
      await expect(quote).toHaveCSS('direction', index === 1 ? 'rtl' : 'ltr');
      await expect(page).toHaveURL(new RegExp(`&m=${index + 1}${suffix}$`));
      const status = (await page.locator('#headline').boundingBox())!;
      expect(status.y + status.height).toBeLessThanOrEqual((await bar(page).boundingBox())!.y);
    }
    await expect(quote.locator('*')).toHaveCount(0);
    await click(page, 'Explore from here');
    await expect(button(page, 'Step through a write')).toBeInViewport();
    await click(page, 'Leave tour');
    await expect(bar(page)).toBeHidden();
  });

const tourOf = (caption: string, ...links: readonly string[]): string =>
  tourFragment({ title: '', moments: links.map((link) => ({ link, caption })) });

test('a moment without a caption uses its headline', async ({ page }) => {
  await openPage(page, tourOf('', ...SAMPLE_TOUR.moments.slice(2).map(({ link }) => link)));
  const headline = page.locator('#headline');
  await expect(headline).toHaveAttribute('data-caption', 'cluster.writes-stop');
  const { x, width } = (await headline.boundingBox())!;
  expect(x + width).toBeLessThanOrEqual((await bar(page).boundingBox())!.width);
  const headlines = [(await headline.textContent())!];
  for (const id of [/^(cluster|act)\.(?!writes-stop)/, /^quorum\./]) {
    await click(page, 'Next moment');
    await expect(headline).toHaveAttribute('data-caption', id);
    headlines.push((await headline.textContent())!);
  }
  await expect(bar(page).locator('> [aria-live]')).toHaveText(`Moment 3 of 3. ${headlines[2]}`);
  await click(page, 'Edit a copy', 'Copy and edit');
  await expect(shareDialog(page).getByRole('listitem')).toContainText(headlines);
});

test('a lecturer presents with a remote, and the longest caption hides no control', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1_280, height: 720 });
  await openPage(page, tourOf('Why? '.repeat(100), '#q=practice-vdl&seed=7', '#q=read-only'));
  await click(page, 'Present');
  for (const name of ['Show me', '1534'])
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('0');
  await expect(page.locator('#verdict')).toHaveText('Your answer: 1534 (wrong)');
  await page.keyboard.press('PageDown');
  await expect(page.getByText('Step 1 of 5')).toBeVisible();
  await click(page, 'Moment 2');
  await expect(button(page, 'Shorten the DNS cache')).toBeInViewport({ ratio: 1 });
  await click(page, 'Leave tour', 'Exit presentation');
  await expect(page).not.toHaveURL(/present/);
  await expect(button(page, 'Forward')).toBeHidden();
});

test('a student enters an ID, and hands in the answers as one link', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, tourOf('Problem', '#q=practice-vdl&task=vcl', '#q=practice-vdl&seed=7'));
  const id = page.getByLabel('Your student ID or name');
  await id.fill('x'.repeat(65));
  await id.press('Enter');
  await expect(page.getByText('The seed has 65 characters (the limit is 64).')).toBeVisible();
  await id.fill('<b>1234 5678');
  await id.press('Enter');
  await expect(page.locator('#problem')).toHaveText('Practice problem “<b>1234 5678”');
  await click(page, 'Next moment', '1534');
  await page.reload();
  await click(page, 'Share my answers');
  await page.goto(await page.getByLabel('Link', { exact: true }).inputValue());
  await expect(bar(page)).toContainText('0 of 2 right');
  await click(page, 'Moment 2: 1534, wrong');
  await expect(page.locator('#verdict')).toHaveText('Your answer: 1534 (wrong)');
  await expect(button(page, 'Return to the tour')).toBeHidden();
  await expectAccessible(page);
});

test('a phone shows a problem’s question together with its six logs', async ({ page }) => {
  await page.setViewportSize({ width: 393, height: 659 });
  const problems = ['practice-vdl&seed=7', 'practice-recovery&seed=7', 'practice-vdl&seed=9'];
  const links = [...problems, 'log&example=two-groups&ask=vdl'].map((each) => `#q=${each}`);
  await openPage(page, tourOf('Problem', ...links));
  for (const k of links.keys()) {
    if (k === 1) await click(page, '1534');
    if (k > 0) await click(page, 'Next moment');
    await expect(bar(page)).toContainText(`Moment ${k + 1} of`);
    const parts = [page.locator('[data-frame="picture"]'), page.locator('#headline')];
    for (const part of k < 2 ? [...parts, page.locator('#detail')] : parts) {
      await expect(part).toBeInViewport({ ratio: 1 });
      const [box, barBox] = [await part.boundingBox(), await bar(page).boundingBox()];
      expect(box!.y + box!.height).toBeLessThanOrEqual(barBox!.y);
    }
  }
});

test('the bar says that an answer does not count, away from the problem that was set', async ({
  page,
}) => {
  await openPage(page, tourOf('Problem', '#q=practice-vdl&seed=7'));
  await click(page, 'Edit this log');
  await expect(bar(page)).toContainText('An answer in the editor does not count.');
  await click(page, 'Return to the tour', '1534');
  await expect(bar(page)).toContainText('1 of 1 answered');
  await click(page, 'Try another');
  await expect(bar(page)).toContainText('This problem is extra, and does not count.');
});

test('an embedded tour links to the app for a moment that it cannot show', async ({ page }) => {
  const withoutLesson = { ...SAMPLE_TOUR, moments: SAMPLE_TOUR.moments.slice(0, 4) };
  await page.goto(`./${tourFragment(withoutLesson, 2)}&embed=1`);
  await click(page, 'Restart B1', 'Next moment');
  await expect(page.getByRole('alert')).toHaveText('This moment needs the full app.');
  await expect(page.getByRole('link')).toHaveAttribute('href', /#tour=.*&m=4$/);
  await page.keyboard.press('PageUp');
  await expect(button(page, 'Restart B1')).toBeVisible();
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test('Present enlarges Compare without its tools, and a remote steps through a race', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1_536, height: 695 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await click(page, 'All tools');
  await page.getByRole('tab', { name: 'Compare' }).click();
  const picture = page.getByRole('group', { name: /^Compare: Aurora/ });
  const before = (await picture.boundingBox())!.width;
  await click(page, 'Share', 'Present');
  await expect(page.getByRole('tab')).toHaveCount(0);
  await expect
    .poll(async () => (await picture.boundingBox())!.width)
    .toBeGreaterThan(before * 1.25);
  await expect(page.getByText('simulated', { exact: true })).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);

  const headline = page.locator('#headline');
  await page.keyboard.press('PageDown');
  await expect(headline).toContainText('“hello”');
  const first = await headline.textContent();
  await page.keyboard.press('ArrowRight');
  await expect(headline).not.toHaveText(first!);
  await page.keyboard.press('PageUp');
  await expect(headline).toHaveText(first!);
  await expect(button(page, 'Exit presentation')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tab', { name: 'Compare', selected: true })).toBeVisible();
});
