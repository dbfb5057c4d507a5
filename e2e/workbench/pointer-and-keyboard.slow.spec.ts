import type { Page } from '@playwright/test';
import { VIEW_TABS } from '../../src/app/store/views.ts';
import { expect, test } from '../fixtures.ts';
import {
  evaluateWhenSettled,
  openPage,
  openRun,
  pressKeys,
  readState,
  waitUntilSettled,
} from '../page-api.ts';
import {
  chooseMenuItem,
  clusterButton,
  openPanel,
  openWarmedUpRun,
  selectBySearch,
  waitForViewReady,
} from '../workbench-page.ts';

/** Lists the visible controls that are narrower or shorter than `minPx`. */
const findSmallControls = (page: Page, minPx: number) =>
  page.evaluate((min) => {
    const all = document.querySelectorAll<HTMLElement>(
      'button, a[href], input, select, textarea, summary, [role=separator]',
    );
    const isShown = (each: HTMLElement): boolean =>
      each.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      !each.closest('[aria-hidden=true], [inert]') &&
      !each.matches('.visually-hidden, .visually-hidden *');
    // Two kinds of control are exempt. Glossary terms are inline text, which WCAG 2.5.8 allows.
    // Skip links are only for keyboards.
    const isExempt = (each: HTMLElement): boolean =>
      getComputedStyle(each).cursor === 'help' || each.matches('[data-skip], a[href^="#"]');
    // Clicking a label activates its control, so measure the label if there is one.
    const boxOf = (each: HTMLElement) => (each.closest('label') ?? each).getBoundingClientRect();
    return [...all]
      .filter((each) => isShown(each) && !isExempt(each))
      .filter((each) => {
        const { width, height } = boxOf(each);
        return width > 0 && (width < min - 0.5 || height < min - 0.5);
      })
      .map((each) => {
        const { width, height } = boxOf(each);
        const name = each.getAttribute('aria-label') ?? each.textContent?.trim() ?? each.tagName;
        return `${name}: ${Math.round(width)} × ${Math.round(height)}`;
      });
  }, minPx);

async function forEachView(page: Page, check: (view: string) => Promise<void>): Promise<void> {
  await openPage(page);
  for (const [i, { id, title }] of VIEW_TABS.entries()) {
    await page.keyboard.press(String(i + 1));
    await expect(page.locator(`#views-${id}-panel`)).toBeVisible();
    await waitForViewReady(page);
    await check(title);
  }
}

for (const [width, height] of [
  [1440, 900],
  [1024, 768],
] as const) {
  test(`at ${width} × ${height}, every control is at least 24 px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await forEachView(page, async (view) =>
      expect(await findSmallControls(page, 24), view).toEqual([]),
    );
  });
}

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test('every control is at least 44 px', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await forEachView(page, async (view) =>
      expect(await findSmallControls(page, 44), view).toEqual([]),
    );
  });

  test('on a phone, the main view is at least 400 px tall and every node is at least 44 px', async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page);
    await waitUntilSettled(page);
    const stage = await page.locator('[data-frame=picture]').boundingBox();
    expect(stage!.height).toBeGreaterThanOrEqual(400);
    const nodes = clusterButton(page, /^Storage node/);
    expect(await nodes.count()).toBe(6);
    for (const box of await Promise.all((await nodes.all()).map((node) => node.boundingBox()))) {
      expect(box!.width).toBeGreaterThanOrEqual(44);
      expect(box!.height).toBeGreaterThanOrEqual(44);
    }
  });
});

const closeButton = (page: Page, id = '') => clusterButton(page, new RegExp(`^Close ${id}`));

test('the wheel opens the machine under the pointer, and closes it', async ({ page }) => {
  await openWarmedUpRun(page);
  await clusterButton(page, /^Storage node B2/).hover();
  await page.mouse.wheel(0, -120);
  await expect(closeButton(page, 'B2')).toBeVisible();
  // The wheel is ignored until the gesture that opened the node has ended.
  await expect(async () => {
    await page.mouse.wheel(0, 120);
    expect(await closeButton(page).count()).toBe(0);
  }).toPass();
  // A one-finger drag scrolls the page.
  const touch = await page
    .getByRole('toolbar', { name: 'Cluster' })
    .evaluate((diagram) => getComputedStyle(diagram).touchAction);
  expect(touch).toBe('pan-x pan-y');
});

test('the zoom keys open and close the selected machine', async ({ page }) => {
  await openWarmedUpRun(page);
  const node = clusterButton(page, /^Storage node B2/);
  await chooseMenuItem(page, /^Storage node B2/, /^Inspect$/);
  for (const [open, close] of [
    ['f', 'f'],
    ['+', '-'],
    ['=', '0'],
  ] as const) {
    await page.keyboard.press(open);
    await expect(closeButton(page, 'B2')).toBeVisible();
    await expect(node).toBeFocused();
    await page.keyboard.press(close);
    await expect(closeButton(page)).toHaveCount(0);
  }
  // With nothing selected or focused, zooming in opens the writer.
  await node.blur();
  await pressKeys(page, 'Escape', '+');
  await expect(closeButton(page, 'the writer')).toBeVisible();
});

test('X shows the cluster, where a click kills, and then acts on the focused node', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.getByRole('tab', { name: 'Log' }).click();
  await page.keyboard.press('x');
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
  await clusterButton(page, /^Kill B2/).click({ position: { x: 20, y: 8 } });
  await expect(clusterButton(page, /^Restart B2/)).toBeVisible();
  await pressKeys(page, 'ArrowUp', 'x');
  const down = (await readState(page)).hosts.filter(({ state }) => state === 'down');
  expect(down.map(({ id }) => id)).toEqual(['B1', 'B2']);
});

test('shortcuts do not fire while typing in a field or when turned off', async ({ page }) => {
  await openWarmedUpRun(page);
  await chooseMenuItem(page, /^Storage node B2/, /^Inspect$/);
  await openPanel(page, 'Events');
  await page.getByRole('searchbox', { name: 'Filter events' }).focus();
  const readInterventions = () =>
    evaluateWhenSettled(page, () => window.redoscope!.run().interventions);
  const before = await evaluateWhenSettled(page, () => window.redoscope!.hash());
  await page.keyboard.type('xzdiwrbu');
  expect(await readInterventions()).toHaveLength(0);
  expect(await evaluateWhenSettled(page, () => window.redoscope!.hash())).toBe(before);

  await selectBySearch(page, 'Settings');
  await page.getByLabel('Single-key shortcuts').uncheck();
  await page.keyboard.press('Escape');
  await clusterButton(page, /^Storage node B2/).focus();
  for (const key of ['x', 'z', 'd', 'i', 'w', 'r', 'b', 'k', 'l', '.', ']', '2', '?', 's', 'g'])
    await page.keyboard.press(key);
  expect(await readInterventions()).toHaveLength(0);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
});

test('every command in the help dialog can be found in Search', async ({ page }) => {
  await openWarmedUpRun(page);
  await openRun(page, 'first-write');
  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(help.getByRole('term').first()).toBeVisible();
  const listed = await help.getByRole('term').allTextContents();
  expect(listed.length).toBeGreaterThan(40);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Search' }).click();
  const palette = page.getByRole('dialog', { name: 'Search' });
  const missing: string[] = [];
  for (const title of listed) {
    await palette.getByRole('combobox').fill(title);
    await waitUntilSettled(page);
    const offered = await palette.getByRole('option').allTextContents();
    if (!offered.some((each) => each.startsWith(title))) missing.push(title);
  }
  // Search does not list itself, and it lists each theme under its own name.
  expect(missing).toEqual(['Search', 'Theme: system']);
});
