import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { readFingerprint, seek, waitUntilSettled } from '../page-api.ts';

const slider = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true });
const dots = (page: Page) => page.locator('[data-kind=commit]');
const offer = (page: Page) => page.getByRole('button', { name: 'Step through this write' });
const nextStep = (page: Page) => page.getByRole('button', { name: 'Next step' });

async function readTime(page: Page): Promise<number> {
  await waitUntilSettled(page);
  return page.evaluate(() => window.redoscope!.time());
}

async function centerOf(locator: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await locator.boundingBox())!;
  return [x + width / 2, y + height / 2];
}

for (const input of ['mouse', 'touch', 'keyboard'])
  test(`a dot leads to its own write by ${input}`, async ({ openInNewContext }) => {
    const page = await openInNewContext('/', {
      reducedMotion: 'reduce',
      ...(input === 'touch' && { viewport: { width: 393, height: 659 }, hasTouch: true }),
    });
    await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'C2' }));
    await expect(dots(page)).toHaveCount(4);
    await expect(offer(page)).toBeHidden();
    const dot = await centerOf(dots(page).last());
    if (input === 'keyboard') await slider(page).press('PageDown');
    else await (input === 'touch' ? page.touchscreen.tap(...dot) : page.mouse.click(...dot));
    await expect(offer(page)).toBeVisible();
    const commitUs = await readTime(page);
    if (input === 'mouse') await expectAccessible(page);

    if (input === 'keyboard') await page.keyboard.press('Enter');
    else await (input === 'touch' ? offer(page).tap() : offer(page).click());
    await expect(nextStep(page)).toBeFocused();
    const earlierUs = commitUs - (await readTime(page));
    expect(earlierUs).toBeGreaterThan(500);
    expect(earlierUs).toBeLessThan(3_000);
    if (input !== 'mouse') return;

    await expect(page).toHaveURL(/#v1/);
    const stepping = await readFingerprint(page);
    await page.reload();
    await expect(nextStep(page)).toBeVisible();
    expect(await readFingerprint(page)).toEqual(stepping);
    await seek(page, 220_000);
    await expect(page.getByRole('button', { name: /^Restart C2/ }).first()).toBeVisible();
  });

test('a drag goes on beyond what has played, and the axis stands still', async ({
  openInNewContext,
}) => {
  const page = await openInNewContext('/', { reducedMotion: 'reduce' });
  await expect(dots(page)).toHaveCount(4);
  const { x, width } = (await slider(page).boundingBox())!;
  const dot = await centerOf(dots(page).nth(3));
  await page.mouse.move(...dot);
  await page.mouse.down();
  for (const fraction of [0.7, 0.85, 1]) {
    const beforeUs = await readTime(page);
    await page.mouse.move(x + fraction * width, dot[1]);
    expect(await readTime(page)).toBeGreaterThan(beforeUs);
    expect(await centerOf(dots(page).nth(3))).toEqual(dot);
  }
  await expect(dots(page).nth(4)).toBeVisible();
  await page.mouse.up();
  expect(await centerOf(dots(page).nth(3))).toEqual(dot);
});
