import type { Page } from '@playwright/test';
import { expect, expectAccessible, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { expectSwipeToScroll, swipe } from '../time/swipe.ts';
import { questionCaption } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION, hasTouch: true });

const expectCaption = (page: Page, name: string) =>
  expect(questionCaption(page)).toHaveAttribute('data-caption', `sooner.${name}`);

test('the crash follows the mouse, a touch and the keys, and Back returns to it', async ({
  page,
}) => {
  await openPage(page, '#q=sooner');
  const slider = page.getByRole('slider', { name: 'Moment of the crash' });
  await slider.hover({ position: { x: 20, y: 10 } });
  const { x, width } = (await slider.boundingBox())!;
  await page.mouse.down();
  await expectCaption(page, 'lost');
  // No event lies between these two places, so the run follows only when the drag ends.
  const readTime = () => page.evaluate(() => window.redoscope!.time());
  const pressedUs = await readTime();
  const readText = () => slider.getAttribute('aria-valuetext');
  // The text gains its ending once the trials in the background have found it.
  await expect.poll(readText).toContain('discarded');
  const pressedText = await readText();
  await page.mouse.move(x + 40, 200);
  await expect.poll(readText).not.toBe(pressedText);
  const draggedText = await readText();
  expect(await readTime()).toBe(pressedUs);
  await page.mouse.up();
  await expect.poll(readTime).toBeGreaterThan(pressedUs);
  await expect.poll(readText).toBe(draggedText);
  await slider.hover({ position: { x: 20, y: 10 } });
  await page.mouse.down();
  // The drag continues outside the strip.
  await page.mouse.move(x + width * 0.9, 200, { steps: 5 });
  await page.mouse.up();
  await expectCaption(page, 'confirmed');
  for (const key of ['Home', ...Array(4).fill('ArrowRight')]) await page.keyboard.press(key);
  await expect(slider).toHaveAttribute('aria-valuetext', /0\.16 ms, kept.*never confirmed/);
  // After a tap, the key belongs to the lesson again.
  await slider.tap();
  await expectCaption(page, 'unconfirmed');
  await page.keyboard.press('PageDown');
  await expectCaption(page, 'confirmed');
  await slider.tap();
  await expectCaption(page, 'unconfirmed');
  // Messages have buttons only while the handle is at rest.
  const drops = page.getByRole('button', { name: /^Drop the/ });
  await slider.hover();
  await page.mouse.down();
  await page.mouse.move(x + width * 0.3, 200);
  await expect(drops).toHaveCount(0);
  await page.mouse.up();
  await expect(drops).not.toHaveCount(0);
  await expectAccessible(page);
  await expect.poll(readText).toContain('kept');
  const [text, timeUs] = [await readText(), await readTime()];
  await page.getByRole('button', { name: 'See an INSERT write twice' }).click();
  await expect(slider).toBeHidden();
  await page.goBack();
  await expect.poll(readText).toBe(text);
  expect(await readTime()).toBe(timeUs);
  await expectCaption(page, 'unconfirmed');
});

test('in a short window, a vertical swipe and Page Down scroll past the crash', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 480 });
  await openPage(page, '#q=sooner');
  const slider = page.getByRole('slider', { name: 'Moment of the crash' });
  await swipe(slider, 55, 2);
  await expectCaption(page, 'confirmed');
  // A touch screen reader sets the input's value, without a key or a pointer.
  await slider.fill('4');
  await expect(slider).toHaveAttribute('aria-valuetext', /0\.16 ms, kept.*never confirmed/);
  await slider.press('PageDown');
  expect(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
  await expect(slider).toHaveValue('4');
  await slider.press('PageUp');
  await expectSwipeToScroll(slider);
});
