import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  expectEventually,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';

test.use(FIRST_VISIT);

const headline = (page: Page) => page.locator('#headline');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function press(page: Page, name: string, expected: string | RegExp): Promise<void> {
  await button(page, name).click();
  await expect(headline(page)).toHaveText(expected);
}

test.beforeEach(async ({ page }) => {
  // Reduced motion opens the page paused, so every test follows the same write.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await press(page, 'Step through a write', /only in the writer’s memory/);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await press(page, 'Next step', /^Only the change/);
});

test('drops messages by click and by keyboard, with a reload and Undo', async ({ page }) => {
  const [first, second] = ['B2', 'C1'].map(
    (id) => `The redo to ${id} is lost: this write can still commit.`,
  ) as [string, string];
  await press(page, 'Drop the redo to B2', first);
  await button(page, 'Drop the redo to C1').press('Enter');
  await expect(headline(page)).toHaveText(second);
  await page.reload();
  await expect(headline(page)).toHaveText(second);
  await press(page, 'Undo', first);
  await expect(button(page, 'Drop the redo to C1')).toBeVisible();
});

test('follows a write through a failover, a reload and Ctrl+Z', async ({ page }) => {
  const outcome = 'The write survived, although its client got an error.';
  await press(page, 'Kill the writer', 'The writer is down.');
  await press(page, 'Next step', /^Failover/);
  await press(page, 'Next step', /^Recovery finds/);
  await press(page, 'Next step', outcome);
  await expect(page.getByRole('img', { name: /hello/ })).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.reload();
  await expect(headline(page)).toHaveText(outcome);
  await press(page, 'Previous step', /^Recovery finds/);
  await page.evaluate(() => window.redoscope!.ready);
  await page.keyboard.press('Control+z');
  await expect(headline(page)).toHaveText(/^Only the change/);
});

test('on a phone, a stuck write offers the restart that commits it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await press(page, 'Kill A1', /can still commit/);
  await press(page, 'Kill B1', /^A1 and B1 are down/);
  await press(page, 'Kill C1', /will stall/);
  await press(page, 'Next step', /writes the records to disk/);
  await press(page, 'Next step', 'This write is stuck at three acks.');
  await expect(page.locator('#playback').getByRole('button', { name: 'Restart C1' })).toBeFocused();
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press('Enter');
  await expect(headline(page)).toHaveText(/^C1 is restarting/);
  await press(page, 'Next step', 'Four acks: the write is durable.');
  await page.keyboard.press('ArrowRight');
  await expect(headline(page)).toHaveText(/is committed/);
});

test('the keyboard leads from a crash to the page on disk, and on to another word', async ({
  page,
}) => {
  for (const expected of [/to disk/, /durable/, /is committed/])
    await press(page, 'Next step', expected);
  await press(page, 'Crash the writer first', 'The writer is down.');
  await expect(button(page, 'Next step')).toBeFocused();
  const headlines = ['The writer is down.'];
  while (await button(page, 'Write another').isHidden()) {
    await page.keyboard.press('Enter');
    await expectEventually(headline(page)).not.toHaveText(headlines.at(-1)!);
    expect(headlines.push((await headline(page).textContent())!)).toBeLessThan(16);
  }
  expect(headlines).toContain('You read “hello”. The commit survived.');
  expect(headlines.at(-1)).toContain('discards');
  await expect(button(page, 'Start the questions')).toBeFocused();
  await button(page, 'Write another').press('Enter');
  await page.keyboard.type('again\n');
  await expect(headline(page)).toHaveText('“again” is only in the writer’s memory.');
});

test('shows a read after four kills', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  for (const node of ['A1', 'A2', 'C1']) await button(page, `Kill ${node}`).click();
  await press(page, 'Kill C2', 'Two nodes left: only reads still work.');
  await press(page, 'Step through a read', /^Read replica R1 needs page/);
  await expect(button(page, 'Next step')).toBeFocused();
  await press(page, 'Next step', /finds an older version/);
  await expect(page.getByRole('button', { name: /^Close B\d$/ })).toBeVisible();
});
