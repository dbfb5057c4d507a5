import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { cell, findLayoutProblems } from '../frame-layout.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';
import { DESKTOP, LAPTOP, PHONE } from '../viewport-sizes.ts';
import { openPanel, waitForViewReady } from '../workbench-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

for (const viewport of [DESKTOP, LAPTOP, PHONE, { width: 734, height: 343 }])
  test(`at ${viewport.width} × ${viewport.height}, the tools move no picture and clip no control`, async ({
    openInNewContext,
  }) => {
    const page = await openInNewContext('/', { viewport, hasTouch: viewport.width < 800 });
    const notchPx = viewport.height < 400 ? 59 : 0;
    const session = await page.context().newCDPSession(page);
    const insets = { left: notchPx, right: notchPx, bottom: notchPx && 21 };
    await session.send('Emulation.setSafeAreaInsetsOverride', { insets });
    await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B2' }));
    await waitUntilSettled(page);
    const fixed = [
      cell(page, 'picture'),
      cell(page, 'header'),
      page.getByRole('button', { name: 'Play', exact: true }),
    ];
    const read = () =>
      Promise.all([
        page.locator('#headline').textContent(),
        ...fixed.map((each) => each.boundingBox()),
      ]);
    const before = await read();
    await page.getByRole('button', { name: 'All tools' }).click();
    await waitForViewReady(page);
    // On an upright phone, the time tools need a row of their own.
    const [headline, picture, ...others] = before;
    const height = picture!.height - (viewport === PHONE ? 30 : 0);
    expect(await read()).toEqual([headline, { ...picture, height }, ...others]);
    for (const panel of ['SQL', 'Inspect'] as const) {
      await openPanel(page, panel);
      await expect(
        page.getByRole('tabpanel', { name: panel }).getByRole('button').first(),
      ).toBeVisible();
      expect(await page.evaluate(findLayoutProblems, notchPx), panel).toEqual([]);
    }
    await page.getByRole('button', { name: 'Fewer tools' }).click();
    await expect(page.getByRole('button', { name: 'All tools' })).toBeFocused();
    expect(await read()).toEqual(before);
  });

test('the column can be widened, and closed for a picture of full width', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openPage(page);
  await page.getByRole('button', { name: 'All tools' }).click();
  const splitter = page.getByRole('separator', { name: 'Panel width' });
  const left = async () => (await cell(page, 'picture').boundingBox())!.x;
  const { x, y } = (await splitter.boundingBox())!;
  const before = await left();
  const readCutOffPx = () =>
    page
      .getByRole('tablist', { name: 'Panels' })
      .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
  expect(await readCutOffPx()).toBe(0);
  await page.mouse.move(x + 4, y + 40);
  await page.mouse.down();
  await page.mouse.move(x + 104, y + 40);
  await page.mouse.up();
  await expect.poll(left).toBeCloseTo(before + 100, 0);
  await splitter.press('Home');
  await expect.poll(left).toBeLessThan(before);
  expect(await readCutOffPx()).toBe(0);
  await splitter.press('Enter');
  await expect.poll(left).toBe(0);
  expect(await page.evaluate(findLayoutProblems, 0)).toEqual([]);
});

test('at 852 × 343, controls, menus and dialogs stay clear of the notch', async ({
  openInNewContext,
}) => {
  const viewport = { width: 852, height: 343 };
  const insets = { left: 59, right: 59, bottom: 21 };
  const page = await openInNewContext('/', { viewport, hasTouch: true });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setSafeAreaInsetsOverride', { insets });
  await page.getByRole('button', { name: 'All tools' }).click();
  await openPanel(page, 'SQL');
  await expect(page.getByRole('textbox', { name: 'SQL' })).toBeVisible();
  expect(await page.evaluate(findLayoutProblems, insets.left)).toEqual([]);
  const popup = page.locator('[role=dialog], [role=menu]');
  const expectInside = async (name: string): Promise<void> => {
    await expect(popup).toBeInViewport();
    const { x, y, width, height } = (await popup.boundingBox())!;
    expect.soft(x, name).toBeGreaterThanOrEqual(insets.left);
    expect.soft(x + width, name).toBeLessThanOrEqual(viewport.width - insets.right);
    expect.soft(y + height, name).toBeLessThanOrEqual(viewport.height - insets.bottom);
    await page.keyboard.press('Escape');
    await expect(popup).toBeHidden();
  };
  for (const name of ['Share', 'Speed: ', 'Simulated time tools']) {
    await page.getByRole('button', { name }).click();
    await expectInside(name);
  }
  for (const key of ['Control+k', '?']) {
    await page.keyboard.press(key);
    await expectInside(key);
  }
});
