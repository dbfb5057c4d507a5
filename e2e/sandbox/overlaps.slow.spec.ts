import type { Locator, Page } from '@playwright/test';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const PROJECTOR = { width: 1_280, height: 720 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Returns the texts of the parts that another element covers at their center or near a side. */
const findCovered = (parts: Locator): Promise<readonly string[]> =>
  parts.filter({ visible: true }).evaluateAll((all) =>
    all.flatMap((part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      const tops = [0.1, 0.5, 0.7].map((share) =>
        document.elementFromPoint(x + share * width, y + height / 2),
      );
      return tops.every((top) => part.contains(top)) ? [] : (part.ariaLabel ?? part.textContent);
    }),
  );

async function reloadAt(page: Page, timeUs: number): Promise<void> {
  await page.evaluate((us) => window.redoscope!.seek(us), timeUs);
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
}

test('a reload keeps Undo, and a failover’s replay has one way out', async ({ page }) => {
  await openPage(page, '');
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'W' }));
  await reloadAt(page, 25_000_000);
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', /^summary/);
  await expect(button(page, 'Undo')).toBeVisible();
  await page.locator('#main-button').click();
  await page.keyboard.press('Space');
  const bar = page.locator('#playback button');
  for (const _ of [1, 2, 3]) {
    await button(page, 'Next step').click();
    await expect(page.locator('#headline')).not.toHaveAttribute('aria-busy');
    await expect(bar).toHaveCount(4);
    expect(await findCovered(bar)).toEqual([]);
  }
  await button(page, 'Leave the replay').click();
  await button(page, 'Undo').click();
  await expect.poll(() => page.evaluate(() => window.redoscope!.run().interventions)).toEqual([]);
});

for (const viewport of [PROJECTOR, { width: 1_440, height: 810 }])
  test(`a presented tour covers no control at a width of ${viewport.width}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, '#q=talk&m=16&present');
    await expect
      .poll(() => findCovered(page.getByText('Moment 16 of 18', { exact: true })))
      .toEqual([]);
    await button(page, 'Explore from here').click();
    await expect(page.getByRole('region', { name: 'What happened' })).toBeAttached();
    await expect.poll(() => findCovered(page.locator('#playback button'))).toEqual([]);
  });

test('on a phone, Compare shows its whole caption after a reload', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, '');
  await button(page, 'Other things to try').click();
  await page.getByRole('menuitem', { name: 'Compare with MySQL' }).click();
  await button(page, 'Crash during a burst').click();
  await expect(page.locator('[data-burst-controls]')).toBeVisible();
  await reloadAt(page, 25_000_000);
  await expect(page.locator('#headline')).toContainText('MySQL opened');
  const bottomOf = async (selector: string) => {
    const { y, height } = (await page.locator(selector).boundingBox())!;
    return y + height;
  };
  const { y: linksTop } = (await page.locator('#caption > div:last-child').boundingBox())!;
  expect(await bottomOf('#headline + p')).toBeLessThanOrEqual(
    Math.min(linksTop, await bottomOf('#caption')),
  );
});
