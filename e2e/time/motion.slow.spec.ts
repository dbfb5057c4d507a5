import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openPage, openRun, pressKeys, readFingerprint, readState, seek } from '../page-api.ts';

const stageCanvas = (page: Page) => page.locator('canvas[data-surface]');
const pixels = (page: Page) =>
  stageCanvas(page).evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

test('with reduced motion, each key event is a distinct still picture', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  expect((await readState(page)).state).toBe('paused');
  await openRun(page, 'quiet');
  // Use the API, because the keyboard shortcut would also play the run until the write commits.
  await page.evaluate(() => window.redoscope!.intervene({ op: 'write', count: 1 }));
  // Skip the first key event. The first two occur inside the writer, so they have the same picture
  // and differ only in their captions.
  await pressKeys(page, ']');
  const seen = new Set<string>();
  for (let beat = 0; beat < 4; beat++) {
    await pressKeys(page, ']');
    const moment = await readFingerprint(page);
    const picture = await pixels(page);
    // A fixed wait is needed, because the test asserts that nothing changes during it.
    await page.waitForTimeout(200);
    expect(await readFingerprint(page)).toEqual(moment);
    expect(await pixels(page)).toBe(picture);
    seen.add(picture);
  }
  expect(seen.size).toBe(4);
});

test('with reduced motion, playback shows a sequence of still pictures', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.keyboard.press('Escape');
  await seek(page, 5_000);
  await page.keyboard.press('k');
  // The canvas must not change while playback stays at one simulated moment, however long that is.
  const pictures = await stageCanvas(page).evaluate(async (canvas: HTMLCanvasElement) => {
    const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const moment = () => `${window.redoscope!.hash()} ${window.redoscope!.time()}`;
    const seen = new Map<string, Set<string>>();
    while (seen.size < 4) {
      const before = moment();
      await nextFrame();
      await nextFrame();
      // Skip this sample if the run advanced, because the new moment may not be painted yet.
      if (moment() !== before) continue;
      seen.set(before, (seen.get(before) ?? new Set()).add(canvas.toDataURL()));
    }
    return [...seen.values()].map(({ size }) => size);
  });
  expect(pictures).toEqual([1, 1, 1, 1]);
});
