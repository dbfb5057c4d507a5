import { expect, type Locator } from '@playwright/test';

/** Moves a finger from near the left end of `target`, in five steps of `dx` and `dy` pixels. */
export async function swipe(target: Locator, dx: number, dy: number): Promise<void> {
  const session = await target.page().context().newCDPSession(target.page());
  const { x, y, height } = (await target.boundingBox())!;
  for (let k = 0; k < 6; k++) {
    const touchPoints = [{ x: x + 20 + k * dx, y: y + height / 2 + k * dy }];
    await session.send('Input.dispatchTouchEvent', {
      type: k ? 'touchMove' : 'touchStart',
      touchPoints,
    });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

/** Swipes upward at a slant, as a thumb does. The page must scroll, and the slider must stay. */
export async function expectSwipeToScroll(slider: Locator): Promise<void> {
  const readTop = async () => (await slider.boundingBox())!.y;
  const read = () => Promise.all([slider.inputValue(), slider.getAttribute('aria-valuetext')]);
  const [top, before] = [await readTop(), await read()];
  await swipe(slider, 10, -20);
  await expect.poll(readTop).toBeLessThan(top);
  expect(await read()).toEqual(before);
}
