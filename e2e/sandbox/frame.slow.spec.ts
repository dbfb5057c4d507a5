import { canvasInWindow } from '../../src/graphics/scene/lesson-diagrams/window.testkit.ts';
import { expect, FAST_PLAYBACK, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { cell, findLayoutProblems } from '../frame-layout.ts';
import { openPage } from '../page-api.ts';
import { DESKTOP, LAPTOP, PHONE } from '../viewport-sizes.ts';
import { actionButton, headerPlace, waitForStep } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

test('the keyboard skips the picture, and only steps and opened machines are announced', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByRole('timer')).toBeVisible();
  await expect(
    page.locator('#playback, [data-playback]').locator('output, [aria-live]'),
  ).toHaveCount(0);
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  const announced = (hasText: RegExp) => page.locator('[aria-live=polite]').filter({ hasText });
  await expect(announced(/./).and(page.locator('#headline + p > *'))).toHaveCount(1);
  await page.getByRole('button', { name: 'Look inside B1' }).press('Enter');
  await expect(announced(/^Inside B1, in memory: .* On disk/)).toHaveCount(1);
});

/** Runs in the page. */
function readZonesShare(): number {
  const items = window.redoscope!.displayList() as readonly { id: string; y: number; h: number }[];
  const bands = items.filter(({ id }) => /^zone:.\.band$/.test(id));
  const edges = bands.flatMap(({ y, h }) => [y, y + h]);
  return (Math.max(...edges) - Math.min(...edges)) / innerHeight;
}

const WINDOWS = [
  { ...DESKTOP, minShare: 0.75 },
  { ...LAPTOP, minShare: 0.75 },
  { ...PHONE, minShare: 0.5 },
  { width: 1_366, height: 641 },
  { width: 375, height: 553 },
  { width: 734, height: 343, notchPx: 59 },
  { width: 1_366, height: 650, fontPx: 24 },
  { width: 390, height: 664, fontPx: 24 },
].map((each) => ({ fontPx: 16, notchPx: 0, minShare: 0, ...each }));

for (const { width, height, fontPx, notchPx, minShare } of WINDOWS)
  test(`at ${width} × ${height} with a ${fontPx} px font, nothing overlaps and the main button stays`, async ({
    openInNewContext,
  }) => {
    const device = { viewport: { width, height }, hasTouch: width < 800 };
    const page = await openInNewContext('/', { ...FIRST_VISIT, ...REDUCED_MOTION, ...device });
    const session = await page.context().newCDPSession(page);
    await session.send('Page.enable');
    await session.send('Page.setFontSizes', { fontSizes: { standard: fontPx } });
    const insets = { left: notchPx, right: notchPx, bottom: notchPx && 21 };
    await session.send('Emulation.setSafeAreaInsetsOverride', { insets });
    await page.reload();
    let step = await waitForStep(page);
    await expect(actionButton(page)).toBeInViewport({ ratio: 1 });
    const place = await actionButton(page).boundingBox();
    const check = async (name: string | undefined): Promise<void> => {
      expect.soft(await actionButton(page).boundingBox(), name).toEqual(place);
      expect.soft(await page.evaluate(findLayoutProblems, notchPx), name).toEqual([]);
    };
    await check('the first screen');
    const sizes = [];
    for (let press = 0; press < 5; press++) {
      await actionButton(page).press('Enter');
      step = await waitForStep(page, step);
      await check(step.captionId);
      sizes.push(await cell(page, 'picture').boundingBox());
    }
    expect(sizes).toEqual(Array(5).fill(sizes[0]));
    expect.soft(await page.evaluate(readZonesShare)).toBeGreaterThanOrEqual(minShare);
    expect.soft(await cell(page, 'caption').locator('mark').count()).toBe(1);
    if (fontPx === 16 && notchPx === 0) {
      const { widthPx, heightPx } = canvasInWindow(width, height);
      expect([sizes[0]!.width, sizes[0]!.height].map(Math.round)).toEqual([widthPx, heightPx]);
    }
    for (const [name, section] of Object.entries({
      three: 'Go deeper',
      'practice-vdl': 'Find the VDL',
      log: 'Your own log',
      'read-only': 'Incidents',
    })) {
      // With reduced motion, an incident would first be simulated to its end.
      if (section === 'Incidents') await page.emulateMedia({ reducedMotion: 'no-preference' });
      await openPage(page, `#q=${name}`);
      await expect(headerPlace(page)).toContainText(section);
      await check(name);
    }
  });

test('a long caption scrolls by wheel, and the next one starts at its top', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.addStyleTag({ content: '#headline { font-size: 8rem }' });
  const caption = cell(page, 'caption');
  await caption.hover({ position: { x: 4, y: 4 } });
  await page.mouse.wheel(0, 60);
  await expect(caption).toHaveJSProperty('scrollTop', 60);
  await actionButton(page).click();
  await expect(caption).toHaveJSProperty('scrollTop', 0);
  await expect(caption).toHaveAttribute('tabindex', '0');
});

test('a double click on a link below the picture does not kill the node that takes its place', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.getByRole('button', { name: 'Kill A1' }).click();
  const before = await waitForStep(page);
  await page.getByRole('button', { name: 'Step through a read' }).click();
  await waitForStep(page, before);
  const node = page.getByRole('button', { name: 'Kill C2' });
  for (const type of ['mousedown', 'click']) await node.dispatchEvent(type, { detail: 2 });
  await waitForStep(page);
  await expect(node).toBeVisible();
});

test('with forced colors, finished steps differ from those ahead', async ({ openInNewContext }) => {
  const page = await openInNewContext('/#q=quorum', { ...FIRST_VISIT, forcedColors: 'active' });
  const steps = page.getByRole('list', { name: 'Steps' }).getByRole('listitem');
  const ahead = await steps.last().evaluate((each) => getComputedStyle(each).backgroundColor);
  await expect(steps.first()).not.toHaveCSS('background-color', ahead);
});

test('with forced colors, a write stepped to its commit marks the steps so far', async ({
  openInNewContext,
}) => {
  const options = { ...FIRST_VISIT, forcedColors: 'active', reducedMotion: 'reduce' } as const;
  const page = await openInNewContext('/', options);
  for (const id of ['in-memory', 'sent', 'stored', 'quorum', 'committed']) {
    await page.locator('#main-button').click();
    await expect(page.locator('#headline')).toHaveAttribute('data-caption', `step.${id}`);
  }
  const colors = await page
    .getByRole('list', { name: 'Steps' })
    .getByRole('listitem')
    .evaluateAll((steps) => steps.map((step) => getComputedStyle(step).backgroundColor));
  const isMarked = colors.map((color) => color !== colors.at(-1));
  expect(isMarked).toEqual([...Array(5).fill(true), ...Array(7).fill(false)]);
});

test('an embed on a phone gives half of its published height to the picture', async ({ page }) => {
  await page.goto('/#embed=1');
  for (const height of [400, 480, 560]) {
    await page.setViewportSize({ width: 358, height });
    expect((await cell(page, 'picture').boundingBox())!.height).toBeGreaterThanOrEqual(height / 2);
    expect(await page.evaluate(findLayoutProblems, 0)).toEqual([]);
  }
});

test.describe('without subgrid, as in Chrome 114', () => {
  test.use({ coldCache: true, ...REDUCED_MOTION });

  test('every cell keeps its place, and F6 reaches the picture', async ({
    page,
    openInNewContext,
  }) => {
    await page.route('**/*.css', async (route) => {
      const response = await route.fetch();
      await route.fulfill({
        response,
        body: (await response.text()).replaceAll('subgrid', 'unknown'),
      });
    });
    for (const fragment of ['', '#q=sooner', '#q=log', '#q=own']) {
      const usual = await openInNewContext(`/${fragment}`);
      await page.goto('about:blank');
      await openPage(page, fragment);
      for (const size of [PHONE, LAPTOP]) {
        for (const each of [page, usual]) await each.setViewportSize(size);
        await expect(async () => {
          for (const name of ['picture', 'caption', 'bar'])
            expect(await cell(page, name).boundingBox(), `${fragment} ${name}`).toEqual(
              await cell(usual, name).boundingBox(),
            );
        }).toPass({ timeout: 30_000 });
      }
      await expect(page.locator('#stage')).toHaveCSS('display', 'contents');
    }
    await page.locator('#header').press('F6');
    await expect(cell(page, 'picture')).toBeFocused();
  });
});
