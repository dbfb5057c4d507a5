import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessible,
  FAST_PLAYBACK,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { actionButton, answerQuestion, waitForStep } from '../sandbox/question-page.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

const size = (page: Page, name: string) => page.getByRole('radio', { name });

const pictureText = (page: Page): Promise<string> =>
  page.evaluate(() =>
    (window.redoscope!.displayList() as readonly { readonly text?: string }[])
      .flatMap(({ text }) => text ?? [])
      .join('|'),
  );

const countUntried = async (page: Page): Promise<number> =>
  (await pictureText(page)).match(/not tried/g)?.length ?? 0;

test('by keyboard, the reader predicts, crashes both and tries each log, which a reload keeps', async ({
  page,
}) => {
  test.slow();
  await openPage(page, '#q=failover');
  let step = await waitForStep(page);
  await page.getByRole('button', { name: 'They tie' }).press('Enter');
  for (const id of ['load', 'wait', 'replay', 'opened']) {
    step = await waitForStep(page, step);
    expect(step.captionId).toBe(`faster.${id}`);
    if (id === 'replay') await expect(page.getByText('Result: “Aurora”')).toBeVisible();
    await expect(actionButton(page)).toBeFocused();
    await page.keyboard.press('Enter');
  }
  await expect(size(page, '64 MB')).toBeChecked();
  await expect.poll(() => countUntried(page)).toBe(1);
  await size(page, '64 MB').press('ArrowRight');
  await expect(size(page, '256 MB')).toBeChecked();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => countUntried(page)).toBe(0);
  await expectAccessible(page);

  const [link, text] = [
    await page.evaluate(() => window.redoscope!.url()),
    await pictureText(page),
  ];
  await page.goto('about:blank');
  await page.goto(link);
  await expect(size(page, '1 GB')).toBeChecked();
  await expect.poll(() => pictureText(page)).toBe(text);
});

test.describe('on a phone', () => {
  test.use({ ...REDUCED_MOTION, viewport: PHONE, hasTouch: true, isMobile: true });

  test('both databases stay on screen, and a tap changes the log', async ({ page }) => {
    await openPage(page, '#q=failover');
    await answerQuestion(page, async () => {
      await expect.poll(() => pictureText(page)).toMatch(/Aurora.*MySQL/);
      await expect(page.getByRole('img')).toBeInViewport({ ratio: 1 });
      await actionButton(page).click();
    });
    await expect(size(page, '256 MB')).toBeInViewport({ ratio: 1 });
    await size(page, '256 MB').tap();
    await expect.poll(() => countUntried(page)).toBe(0);
  });
});
