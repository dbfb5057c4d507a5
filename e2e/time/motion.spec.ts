import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openPage, openRun, pressKeys, readFingerprint, readState, seek } from '../page-api.ts';

declare global {
  interface Window {
    /** The total number of `requestAnimationFrame` calls since the page loaded. */
    frameRequests?: number;
    /** Simulates the browser hiding or showing the tab. */
    setHidden?: (hidden: boolean) => void;
  }
}

const readFrameRequests = (page: Page) => page.evaluate(() => window.frameRequests!);
/**
 * Waits for the frame request count to stop changing, then returns it. Animations that were in
 * progress, and code that is still loading, may request a few more frames.
 */
async function readSettledFrameRequests(page: Page): Promise<number> {
  await page.waitForLoadState('networkidle');
  let last = -1;
  const isStill = async () => {
    const before = last;
    last = await readFrameRequests(page);
    return last === before;
  };
  await expect.poll(isStill, { intervals: [2_000] }).toBe(true);
  return last;
}
const pauseButton = (page: Page) => page.getByRole('button', { name: 'Pause', exact: true });

/**
 * Locates the main canvas only. The timeline's canvas repaints at most ten times a second, so it
 * can lag behind the run.
 */
const stageCanvas = (page: Page) => page.locator('canvas[data-surface]');
const pixels = (page: Page) =>
  stageCanvas(page).evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    window.frameRequests = 0;
    window.requestAnimationFrame = (callback) => {
      window.frameRequests!++;
      return request(callback);
    };
    let hidden = false;
    Object.defineProperty(document, 'visibilityState', {
      get: () => (hidden ? 'hidden' : 'visible'),
    });
    Object.defineProperty(document, 'hidden', { get: () => hidden });
    window.setHidden = (now) => {
      hidden = now;
      document.dispatchEvent(new Event('visibilitychange'));
    };
  });
});

test('a paused page requests no animation frames', async ({ page }) => {
  await openPage(page);
  await expect(pauseButton(page)).toBeVisible();
  await expect.poll(() => readFrameRequests(page)).toBeGreaterThan(5);
  await page.keyboard.press('k');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const before = await readSettledFrameRequests(page);
  // A fixed wait is needed, because the test asserts that nothing happens during it.
  await page.waitForTimeout(2_000);
  expect(await readFrameRequests(page)).toBe(before);
  expect(await page.evaluate(() => window.redoscope!.frameStats())).toMatchObject({
    requestedWhilePaused: 0,
  });
});

test('a hidden page stops playback and resumes from the same time', async ({ page }) => {
  await openPage(page);
  await page.evaluate(() => window.redoscope!.play(1_000));
  await expect.poll(() => readFrameRequests(page)).toBeGreaterThan(5);
  await page.evaluate(() => window.setHidden!(true));
  const before = await readSettledFrameRequests(page);
  const timeUs = await page.evaluate(() => window.redoscope!.time());
  // A fixed wait is needed, because the test asserts that nothing happens during it.
  await page.waitForTimeout(2_000);
  expect(await readFrameRequests(page)).toBe(before);
  expect(await page.evaluate(() => window.redoscope!.time())).toBe(timeUs);
  const resumedUs = await page.evaluate(async () => {
    window.setHidden!(false);
    await new Promise((resolve) => requestAnimationFrame(resolve));
    return window.redoscope!.time();
  });
  // Playback must not catch up on the two hidden seconds, which would equal 2 ms of simulated time.
  expect(resumedUs - timeUs).toBeLessThan(500);
  await expect.poll(() => page.evaluate(() => window.redoscope!.time())).toBeGreaterThan(resumedUs);
});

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
