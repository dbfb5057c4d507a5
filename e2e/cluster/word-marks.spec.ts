import type { Page } from '@playwright/test';
import { readDrawn } from '../drawn-machines.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { advanceUs, seek } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use(FIRST_VISIT);

const SIX = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

const readMarked = async (page: Page) =>
  (await readDrawn(page)).flatMap(({ id }) => /^word\.on-(\w+)$/.exec(id)?.[1] ?? []).sort();

const expectMarked = (page: Page, nodes: readonly string[]) =>
  expect.poll(() => readMarked(page)).toEqual(nodes);

async function writeWord(page: Page, word: string): Promise<void> {
  await page.getByRole('textbox', { name: /^Your word/ }).fill(word);
  await page.keyboard.press('Enter');
  await button(page, 'Back to live').click();
  await page.evaluate(() => window.redoscope!.pause());
  await advanceUs(page, 200_000);
}

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('the nodes keep the word through faults, Undo, a link, the tools and a seek', async ({
  page,
}) => {
  await page.goto('/');
  await writeWord(page, 'pear');
  await expectMarked(page, SIX);
  await button(page, 'Kill C1, which holds your word “pear”').click();
  await expect(button(page, 'Restart C1, which holds your word “pear” out of reach')).toBeVisible();
  await button(page, 'Actions for A2').click();
  await page.getByRole('menuitem', { name: 'Destroy its disk' }).click();
  await expectMarked(page, SIX.toSpliced(1, 1));
  await button(page, 'Undo').click();
  await expectMarked(page, SIX);

  await button(page, 'All tools').click();
  await expect(page.locator('#panel')).toBeVisible();
  await expectMarked(page, SIX);
  await button(page, 'Fewer tools').click();
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(button(page, 'Kill A1, which holds your word “pear”')).toBeVisible();
  await seek(page, 100_000);
  await expectMarked(page, []);
  await expect(button(page, 'Kill A1')).toBeVisible();
});

test('“Without it” takes the word away, and a second word replaces the first', async ({ page }) => {
  await page.goto('/');
  await writeWord(page, 'pear');
  await button(page, /^Without it/).click();
  await expectMarked(page, []);
  await writeWord(page, 'plum');
  await writeWord(page, 'fig');
  await expect(button(page, /, which holds your word “fig”$/)).toHaveCount(6);
});

test('six tiles of a phone have a badge, and a key explains it', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.goto('/#q=terabyte');
  await writeWord(page, 'pear');
  await expect.poll(() => readMarked(page)).toHaveLength(6);
  expect((await readDrawn(page)).map(({ id }) => id)).toContain('word.key.tag-text');
});
