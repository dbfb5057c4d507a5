import { expect, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, waitUntilSettled } from '../page-api.ts';
import {
  advanceMs,
  captionRegion,
  chooseView,
  openPanel,
  openWarmedUpRun,
  waitForIdleModules,
} from '../workbench-page.ts';

test('on a phone, selecting a node shows its actions', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await page.getByRole('button', { name: /^Storage node B2/ }).click();
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  await expect(page.getByRole('tab', { name: 'Inspect' })).toHaveAttribute('aria-selected', 'true');
  const actions = page.getByRole('group', { name: 'Actions' });
  await expect(actions.getByRole('button', { name: /^Kill B2/ })).toBeInViewport({ ratio: 1 });
});

test('on a phone, the diagram gets most of the screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await waitUntilSettled(page);
  const drawing = page.getByRole('toolbar', { name: 'Cluster' });
  const { width, height } = (await drawing.boundingBox())!;
  expect(width).toBe(390);
  expect(height).toBeGreaterThan(480);
  // An open panel replaces the timeline, and the diagram and caption stay visible.
  await openPanel(page, 'Inspect');
  await waitUntilSettled(page);
  expect((await drawing.boundingBox())!.height).toBeGreaterThan(360);
  await expect(captionRegion(page)).toBeInViewport({ ratio: 1 });
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B1' }));
  await advanceMs(page, 100);
  const restartButton = captionRegion(page).getByRole('button', { name: 'Restart B1' });
  await expect(restartButton).toBeInViewport({ ratio: 1 });
  await restartButton.click({ trial: true });
});

for (const [width, height] of [
  [844, 390],
  [720, 450],
] as const) {
  test(`nodes do not overlap in a short viewport, ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page);
    const nodes = page
      .getByRole('toolbar', { name: 'Cluster' })
      .getByRole('button', { name: /^Kill (?!Availability)/ });
    await expect(nodes).toHaveCount(9);
    await waitUntilSettled(page);
    const boxes = await nodes.evaluateAll((all) =>
      all.map((each) => {
        const { left, top, right, bottom } = each.getBoundingClientRect();
        return { name: each.getAttribute('aria-label'), left, top, right, bottom };
      }),
    );
    const overlaps = boxes.flatMap((a, index) =>
      boxes
        .slice(index + 1)
        .filter((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map((b) => `${a.name} and ${b.name}`),
    );
    expect(overlaps).toEqual([]);
  });
}

test('in short viewports, a warning is fully visible and does not overlap its button', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await page.evaluate(async () => {
    for (const target of ['A1', 'B1', 'C1'])
      await window.redoscope!.intervene({ op: 'crash', target });
  });
  await advanceMs(page, 200);
  const restore = captionRegion(page).getByRole('button', { name: 'Restart A1' });
  for (const [width, height] of [
    [844, 390],
    [667, 375],
    [720, 450],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(restore).toBeVisible();
    await waitUntilSettled(page);
    const buttonBox = await restore.boundingBox();
    const text = captionRegion(page).getByText(/Three nodes left.*: writes stop/);
    const line = await text.boundingBox();
    const bounds = await captionRegion(page).boundingBox();
    expect(line!.y).toBeGreaterThanOrEqual(bounds!.y);
    expect(line!.y + line!.height).toBeLessThanOrEqual(bounds!.y + bounds!.height);
    expect(line!.y + line!.height).toBeLessThanOrEqual(buttonBox!.y);
    // A trial click fails if another element covers the button.
    await restore.click({ trial: true });
  }
});

for (const [width, height] of [
  [1440, 900],
  [1024, 768],
  [390, 844],
] as const) {
  test(`the diagram keeps its size when the caption changes, ${width}×${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openWarmedUpRun(page, {
      id: 'first-write',
      config: { workload: { perSecond: 20 }, groups: 4 },
    });
    const drawing = page.getByRole('toolbar', { name: 'Cluster' });
    await waitUntilSettled(page);
    const before = await drawing.boundingBox();
    await page.evaluate(async () => {
      await window.redoscope!.intervene({ op: 'crash-zone', az: 'C' });
      await window.redoscope!.intervene({ op: 'crash', target: 'B1' });
      await window.redoscope!.intervene({ op: 'crash', target: 'W' });
    });
    // At this point the failover has started but the repair has not finished.
    await advanceMs(page, 8_000);
    await expect(captionRegion(page)).toContainText('no writer can start');
    await waitUntilSettled(page);
    expect(await drawing.boundingBox()).toEqual(before);
  });
}

const SELECTIONS: readonly (readonly [query: string, heading: RegExp])[] = [
  // This case must come first: once a component is selected, Search also offers a command that
  // matches this query.
  ['Availability Zone B', /^AZ B/],
  ['W, writer', /^Writer/],
  ['R1, replica', /^R1/],
  ['B2', /^B2/],
  ['PG 1, protection group', /^Group 1/],
  ['#1002', /1,?002/],
];

test('on a small screen, the first two actions of any selection are visible', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openWarmedUpRun(page);
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  const actions = inspector.getByRole('group', { name: 'Actions' }).getByRole('button');
  for (const [query, heading] of SELECTIONS) {
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('combobox', { name: 'Commands and places' }).fill(query);
    await page.keyboard.press('Enter');
    await expect(inspector.getByRole('heading', { name: heading })).toBeVisible();
    for (const action of [actions.first(), actions.nth(1)])
      await expect(action).toBeInViewport({ ratio: 1 });
  }
});

test.describe('with a cold cache', () => {
  test.use({ coldCache: true });

  test('the layout does not shift while the page loads', async ({ page }) => {
    await page.addInitScript(() => {
      const seen = { shift: 0 };
      Object.assign(window, { seen });
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries())
          seen.shift += (entry as PerformanceEntry & { readonly value: number }).value;
      }).observe({ type: 'layout-shift', buffered: true });
    });
    await openPage(page);
    await expect(page.getByRole('slider', { name: 'Time' })).toBeVisible();
    // Wait for the content that loads after the first picture.
    await waitForIdleModules(page);
    await page.evaluate(() => document.fonts.ready);
    const shift = await page.evaluate(
      () => (window as unknown as { readonly seen: { readonly shift: number } }).seen.shift,
    );
    expect(shift).toBeLessThan(0.02);
  });
});

test('at 200% zoom, F6 reaches every region and no content is cut off', async ({
  openInNewContext,
}) => {
  const page = await openInNewContext('/', {
    viewport: { width: 720, height: 450 },
    deviceScaleFactor: 2,
    reducedMotion: 'reduce',
  });
  await page.keyboard.press('Escape');
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  const regions = new Set<string>();
  for (let i = 0; i < 8; i++) {
    await page.keyboard.press('F6');
    regions.add(await evaluateWhenSettled(page, () => document.activeElement?.id ?? ''));
  }
  for (const name of ['header', 'stage', 'caption', 'panel', 'playback'])
    expect([...regions]).toContain(name);
  await waitUntilSettled(page);
  for (const name of ['Inspect', 'SQL', 'Events'])
    await expect(page.getByRole('tab', { name, exact: true })).toBeVisible();
  const overflowPx = await evaluateWhenSettled(
    page,
    () => document.documentElement.scrollWidth - innerWidth,
  );
  expect(overflowPx).toBeLessThanOrEqual(0);
});

test('tabs have enough padding for a focus ring, and table cells are spaced apart', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openWarmedUpRun(page);
  /** Measures the gap between each element's left edge and its text. */
  const bounds = (elements: readonly Element[]) =>
    elements.map((element) => {
      const range = document.createRange();
      range.selectNodeContents(element);
      const [text, box] = [range.getBoundingClientRect(), element.getBoundingClientRect()];
      return { name: element.textContent, before: text.left - box.left };
    });
  await page.getByRole('tab', { name: 'Compare' }).click();
  const cells = page.getByRole('table', { name: /^Both systems/ }).locator('tbody td');
  await expect(cells.nth(3)).toContainText('ms');
  expect((await cells.evaluateAll(bounds)).filter(({ before }) => before < 11)).toEqual([]);
  await chooseView(page, 'Lab');
  await expect(page.getByRole('tablist', { name: 'Experiments' })).toBeVisible();
  const tabs = await page.getByRole('tab').evaluateAll(bounds);
  expect(tabs.filter(({ before }) => before < 5)).toEqual([]);
});

test('the six tabs fit', async ({ page }) => {
  await openWarmedUpRun(page);
  const tabs = page.getByRole('tablist', { name: 'Views' });
  for (const width of [1000, 1280]) {
    await page.setViewportSize({ width, height: 700 });
    await expect(tabs.getByRole('tab')).toHaveCount(6);
    expect(await tabs.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0);
  }
});
