import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openPage, pressKeys } from '../page-api.ts';

const node = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^Storage node ${name},`) });
const downNode = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^Storage node ${name}, down`) });

/** Presses a key repeatedly until the focused element's label matches `name`. */
async function pressUntil(page: Page, key: string, name: RegExp): Promise<void> {
  const focused = page.locator(':focus');
  await expect(async () => {
    const label = (await focused.count()) > 0 ? await focused.getAttribute('aria-label') : null;
    if (!name.test(label ?? '')) await pressKeys(page, key);
    expect(label).toMatch(name);
  }).toPass({ intervals: [0] });
}

/** Moves the focus into the cluster diagram and on to B2, using only the keyboard. */
async function focusB2ByKeyboard(page: Page): Promise<void> {
  await pressUntil(page, 'Tab', /^(Clients|Availability Zone A)/);
  await page.keyboard.press('Control+End');
  await pressUntil(page, 'ArrowLeft', /^Storage node B2/);
  await expect(node(page, 'B2')).toBeFocused();
}

test.describe('killing a node', () => {
  test.beforeEach(async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
  });

  test('works by keyboard with arrows and X, and a second X restarts the node', async ({
    page,
  }) => {
    await openPage(page);
    await focusB2ByKeyboard(page);
    await page.keyboard.press('x');
    await expect(downNode(page, 'B2')).toBeFocused();
    await page.keyboard.press('x');
    await expect(page.getByRole('button', { name: /^Storage node B2, restarting/ })).toBeVisible();
  });

  test('works by touch with the inspector button, and Undo reverts it', async ({
    openInNewContext,
  }) => {
    const page = await openInNewContext('/', {
      hasTouch: true,
      isMobile: true,
      viewport: { width: 390, height: 844 },
      reducedMotion: 'reduce',
    });
    const box = (await node(page, 'B2').boundingBox())!;
    expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(40);
    await node(page, 'B2').tap();
    await page.getByRole('menuitem', { name: 'Inspect' }).tap();
    const crash = page.getByRole('group', { name: 'Actions' }).getByRole('button').first();
    await expect(crash).toHaveAccessibleName('Kill B2');
    expect((await crash.boundingBox())!.height).toBeGreaterThanOrEqual(44);
    await crash.tap();
    await expect(downNode(page, 'B2')).toBeVisible();
    await page.getByRole('button', { name: 'Undo' }).tap();
    await expect(page.getByRole('button', { name: /^Storage node B2, healthy/ })).toBeVisible();
  });
});
