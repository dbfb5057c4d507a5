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

const slider = (page: Page) => page.getByRole('slider', { name: 'Load' });

const pictureText = (page: Page): Promise<string> =>
  page.evaluate(() =>
    (window.redoscope!.displayList() as readonly { readonly text?: string }[])
      .flatMap(({ text }) => text ?? [])
      .join('|'),
  );

const backlogMb = async (page: Page): Promise<number> =>
  Number(/backlog: (\d+)/.exec(await pictureText(page))?.[1]);

test('by keyboard, the reader predicts, crashes both and tries another load, which a reload keeps', async ({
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
    if (id !== 'opened') await page.keyboard.press('Enter');
  }
  const sizes: number[] = [];
  for (const load of [600, 150]) {
    await slider(page).press('ArrowLeft');
    await expect(slider(page)).toHaveAttribute('aria-valuetext', `${load} writes per second`);
    await expect.poll(() => backlogMb(page)).toBeLessThan(sizes.at(-1) ?? 1_000);
    await expect(slider(page)).toBeFocused();
    sizes.push(await backlogMb(page));
  }
  await expectAccessible(page);

  const [link, text] = [
    await page.evaluate(() => window.redoscope!.url()),
    await pictureText(page),
  ];
  await page.goto('about:blank');
  await page.goto(link);
  await expect(slider(page)).toHaveAttribute('aria-valuetext', '150 writes per second');
  await expect.poll(() => pictureText(page)).toBe(text);
  await page.getByRole('button', { name: 'Crash both' }).press('Enter');
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'faster.wait');
});

test.describe('on a phone', () => {
  test.use({ ...REDUCED_MOTION, viewport: PHONE, hasTouch: true, isMobile: true });

  test('both databases stay on screen, and a tap changes the load', async ({ page }) => {
    await openPage(page, '#q=failover');
    await answerQuestion(page, async () => {
      await expect.poll(() => pictureText(page)).toMatch(/Aurora.*MySQL/);
      await expect(page.getByRole('img')).toBeInViewport({ ratio: 1 });
      await actionButton(page).click();
    });
    await expect(slider(page)).toBeInViewport({ ratio: 1 });
    await slider(page).tap({ position: { x: 4, y: 10 } });
    await expect.poll(() => backlogMb(page)).toBeLessThan(50);
  });
});
