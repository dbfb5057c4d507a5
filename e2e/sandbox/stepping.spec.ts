import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  expectEventually,
  FAST_PLAYBACK,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

const headline = (page: Page) => page.locator('#headline');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function press(page: Page, name: string, captionId: string): Promise<void> {
  await button(page, name).click();
  await expect(headline(page)).toHaveAttribute('data-caption', captionId);
}

test.beforeEach(async ({ page }) => {
  // Reduced motion opens the page paused, so every test follows the same write.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await press(page, 'Step through a write', 'step.in-memory');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await press(page, 'Next step', 'step.sent');
});

test('drops messages by click and by keyboard, with a reload and Undo', async ({ page }) => {
  await press(page, 'Drop the redo to B2', 'drop.can-commit');
  await expect(headline(page)).toContainText('B2');
  await button(page, 'Drop the redo to C1').press('Enter');
  await expect(headline(page)).toContainText('C1');
  await page.reload();
  await expect(headline(page)).toContainText('C1');
  await press(page, 'Undo', 'drop.can-commit');
  await expect(headline(page)).toContainText('B2');
  await expect(button(page, 'Drop the redo to C1')).toBeVisible();
});

test('follows a write through a failover, a reload and Ctrl+Z', async ({ page }) => {
  const outcome = 'failover.write-survived';
  await press(page, 'Kill the writer', 'failover.writer-down');
  await press(page, 'Next step', 'failover.target-restart');
  await press(page, 'Next step', 'failover.promoted');
  await press(page, 'Next step', 'failover.log-end');
  await press(page, 'Next step', outcome);
  await expect(page.getByRole('img', { name: /hello/ })).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.reload();
  await expect(headline(page)).toHaveAttribute('data-caption', outcome);
  await press(page, 'Previous step', 'failover.log-end');
  await page.evaluate(() => window.redoscope!.ready);
  await page.keyboard.press('Control+z');
  await expect(headline(page)).toHaveAttribute('data-caption', 'step.sent');
});

test('on a phone, a stuck write offers the restart that commits it', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await press(page, 'Kill A1', 'step.can-commit');
  await press(page, 'Kill B1', 'step.can-commit');
  await expect(headline(page)).toContainText('B1');
  await press(page, 'Kill C1', 'step.will-stall');
  await press(page, 'Next step', 'step.stored');
  await press(page, 'Next step', 'step.stuck-on-acks');
  await expect(page.locator('#playback').getByRole('button', { name: 'Restart C1' })).toBeFocused();
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press('Enter');
  await expect(headline(page)).toHaveAttribute('data-caption', 'step.can-commit');
  await press(page, 'Next step', 'step.quorum');
  await page.keyboard.press('ArrowRight');
  await expect(headline(page)).toHaveAttribute('data-caption', 'step.committed');
});

test('the keyboard leads from a crash to the page on disk, and on to another word', async ({
  page,
}) => {
  for (const expected of ['step.stored', 'step.quorum', 'step.committed'])
    await press(page, 'Next step', expected);
  await press(page, 'Crash the writer', 'failover.writer-down');
  await expect(button(page, 'Next step')).toBeFocused();
  const ids = ['failover.writer-down'];
  while (!ids.at(-1)!.startsWith('coalescing')) {
    await page.keyboard.press('Enter');
    await expectEventually(headline(page)).not.toHaveAttribute('data-caption', ids.at(-1)!);
    expect(ids.push((await headline(page).getAttribute('data-caption'))!)).toBeLessThan(16);
  }
  expect(ids).toContain('result.survived');
  await expect(button(page, 'Next part')).toBeFocused();
  await button(page, 'Write another').press('Enter');
  await page.keyboard.type('again\n');
  await expect(headline(page)).toContainText('“again”');
});

test('shows a read after four kills', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  for (const node of ['A1', 'A2', 'C1']) await button(page, `Kill ${node}`).click();
  await press(page, 'Kill C2', 'cluster.below-read-quorum');
  await press(page, 'Step through a read', 'read.request');
  await expect(button(page, 'Next step')).toBeFocused();
  await press(page, 'Next step', 'read.old-version');
  await expect(page.getByRole('button', { name: /^Close B\d$/ })).toBeVisible();
});

test('names a reconstruction during playback, and reads it again from memory', async ({ page }) => {
  await page.goto('/');
  await expect(headline(page)).toHaveText('Old page + redo = current page.', { timeout: 20_000 });
  await expect(headline(page)).toHaveAttribute('aria-live', 'off');
  await button(page, 'Read it again').press('Enter');
  await expect(headline(page)).toHaveAttribute('data-caption', 'result.cache-hit');
  await expect(button(page, 'Resume')).toBeFocused();
  await expect(page).toHaveURL(/#v1/);
  await page.reload();
  await expect(headline(page)).toHaveAttribute('data-caption', 'result.cache-hit');
});

test('adds a replica, and reads from it by keyboard', async ({ page }) => {
  await page.goto('/');
  await button(page, 'Add a replica in Availability Zone C').press('Enter');
  await button(page, 'Read from R2').press('Enter');
  await expect(headline(page)).toContainText('Read replica R2 needs page');
  await expect(button(page, 'Next step')).toBeFocused();
});

test('writes a typed word before it reads from a new replica', async ({ page }) => {
  await page.goto('/');
  await button(page, 'Add a replica in Availability Zone C').press('Enter');
  await expect(button(page, 'Read from R2')).toBeVisible();
  await page.getByRole('textbox', { name: /^Your word/ }).fill('zebra');
  const main = page.locator('#main-button');
  await expect(main).toHaveText('Step through a write');
  await main.click();
  await expect(headline(page)).toContainText('“zebra”');
});

test('drags a write, kills the writer there, and follows the failover on the strip', async ({
  page,
}) => {
  const slider = page.getByRole('slider', { name: 'Simulated time since the UPDATE' });
  const { x, y, width } = (await slider.boundingBox())!;
  const dragTo = async (share: number, captionId: string) => {
    await page.mouse.move(x + width * 0.3, y + 12);
    await page.mouse.down();
    await page.mouse.move(x + width * share, y - 40, { steps: 3 });
    await expect(headline(page)).toHaveAttribute('data-caption', captionId);
    await page.mouse.up();
  };
  await dragTo(0.62, 'between.awaiting-acks');
  const text = await slider.getAttribute('aria-valuetext');
  expect(text).toContain('between On disk and Quorum');
  await page.reload();
  await expect(slider).toHaveAttribute('aria-valuetext', text!);
  await slider.press('Home');
  await expect(headline(page)).toHaveAttribute('data-caption', 'step.in-memory');
  await slider.press('PageUp');
  await expect(headline(page)).toHaveAttribute('data-caption', 'step.sent');
  await dragTo(0.62, 'between.awaiting-acks');
  await press(page, 'Kill the writer', 'failover.writer-down');
  await press(page, 'Next step', 'failover.target-restart');
  await expect(page.getByRole('region', { name: 'Live run' })).toContainText('noticing');
  await page.keyboard.press('Escape');
  await expect(slider).toBeHidden();
  await expect(page.locator('#main-button')).toBeFocused();
});

test('after a fault, the main button and Page Down read the word back', async ({ page }) => {
  const main = page.locator('#main-button');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await button(page, 'Back to live').click();
  await expect(main).toHaveText('Step through a write');
  for (const [node, read] of [
    ['A1', () => main.click()],
    ['C1', () => main.press('PageDown')],
  ] as const) {
    await page.getByRole('button', { name: new RegExp(`^Kill .*${node}`) }).click();
    await expect(main).toHaveText('Read “hello” back');
    await expect(button(page, 'Step through a write')).toBeVisible();
    await read();
    await expect(headline(page)).toHaveAttribute('data-caption', /^read\./);
    await button(page, 'Back to live').click();
    await expect(main).toHaveText('Step through a write');
  }
});
