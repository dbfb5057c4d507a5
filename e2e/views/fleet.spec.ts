import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled } from '../page-api.ts';
import { advanceMs, captionRegion, expandSection, openWarmedUpRun } from '../workbench-page.ts';

const hexGrid = (page: Page) =>
  page.getByRole('group', { name: 'Fleet: one hexagon per protection group' });
const readout = (page: Page) => page.locator('#view-readout');
const statistic = (page: Page, name: string) =>
  page.getByRole('term').filter({ hasText: name }).locator('+ dd');
const sizeSelect = (page: Page) => page.getByLabel('Volume size');

/** Applies the interventions, then advances 20 ms. */
async function intervene(page: Page, ...acts: readonly object[]): Promise<void> {
  for (const each of acts)
    await page.evaluate((act) => window.redoscope!.intervene(act as never), each);
  await advanceMs(page, 20);
}

test.beforeEach(async ({ page }) => {
  await openWarmedUpRun(page);
  await page.keyboard.press('4');
  await expect(hexGrid(page)).toBeVisible();
});

test('arrow keys move between groups and segments, and Enter selects', async ({ page }) => {
  await hexGrid(page).focus();
  await page.keyboard.press('ArrowRight');
  await expect(readout(page)).toHaveText(
    /^Group 0: 6 of 6 copies are available: write quorum intact\. Pages: \d+ shop, 5 system \(storage treats them all alike\)\. PGCL \d+/,
  );
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'Group 1' })).toBeVisible();
  await page.keyboard.press('Shift+ArrowRight');
  await expect(readout(page)).toHaveText(/^Group 1, copy a on A3: up to date\./);
  await page.keyboard.press('Enter');
  await expect(inspector.getByText(/^Copy \(segment\)/)).toBeVisible();
  await expectAccessible(page);
});

test('hovering over a node previews its loss, and killing it updates the counts', async ({
  page,
}) => {
  await expandSection(page, 'What if');
  const node = page.getByRole('button', { name: /^Losing A1 takes away 2 copies/ });
  await node.hover();
  await expect(readout(page)).toHaveText(
    'Losing A1 takes away 2 copies. Then every protection group has at least 5 of 6 copies (2 have exactly 5).',
  );
  await intervene(page, { op: 'crash', target: 'A1' });
  await expect(statistic(page, 'Groups with 5 copies up')).toHaveText('2');
  await expect(page.getByRole('button', { name: /^A1 \(2 copies\): down/ })).toBeVisible();
});

test('a button grows the volume by 10 GB', async ({ page }) => {
  await expect(page.getByRole('heading', { name: /^40 GB.* 4 groups on 12 nodes$/ })).toBeVisible();
  await page.getByRole('button', { name: 'Grow by 10 GB' }).click();
  await advanceMs(page, 100);
  await expect(page.getByRole('heading', { name: /^50 GB.* 5 groups on 12 nodes$/ })).toBeVisible();
});

test('a segment under repair is described with its progress and source', async ({ page }) => {
  await intervene(page, { op: 'lose', target: 'B2' });
  await advanceMs(page, 4_000);
  await page.keyboard.press('Shift+T');
  await expect(page.getByRole('row', { name: /^Group 0/ })).toContainText(
    /B\d: \d+% copied from [ABC]\d, replacing copy d/,
  );
});

test('the run extrapolates to 128 TiB with AZ+1 down, and groups and nodes can be searched', async ({
  page,
}) => {
  await intervene(page, { op: 'crash-zone', az: 'C' }, { op: 'crash', target: 'A1' });
  await sizeSelect(page).selectOption('13108');
  await expect(page.getByText('Extrapolated from this run, not simulated in full.')).toBeVisible();
  await expect(statistic(page, 'Groups with 4 copies up')).toHaveText('13,076');
  await expect(statistic(page, 'Groups without write quorum')).toHaveText('32');
  const find = page.getByRole('searchbox', { name: 'Group or storage node' });
  await find.fill('group 7');
  await find.press('Enter');
  await expect(readout(page)).toHaveText(/^Group 7: /);
  await find.fill('PG 812');
  await find.press('Enter');
  await expect(readout(page)).toHaveText(/^Group 812: 4 of 6 copies are available\. Extrapolated/);
  await find.fill('A400');
  await find.press('Enter');
  await expect(readout(page)).toHaveText(
    /^Losing A400 takes away 3[12] copies\. Then every protection group has at least 3/,
  );
  await expectAccessible(page);
});

test('the fleet can be shown as a table', async ({ page }) => {
  await page.keyboard.press('Shift+T');
  const table = page.getByRole('region', { name: 'Data table' });
  await expect(table.getByRole('row')).toHaveCount(5);
  await expect(table.getByRole('row', { name: /^Group 2/ })).toContainText('6 of 6');
  await expectAccessible(page);
});

for (const [width, height] of [
  [1024, 768],
  [390, 844],
] as const)
  test(`fits ${width} × ${height} without overflow or accessibility violations`, async ({
    page,
  }) => {
    await sizeSelect(page).selectOption('1024');
    await page.setViewportSize({ width, height });
    await expect(hexGrid(page)).toBeVisible();
    await expect(
      captionRegion(page).getByText('calculated from this run. Every group has all its copies.'),
    ).toBeVisible();
    const spareWidth = await evaluateWhenSettled(page, () => {
      const { scrollWidth, clientWidth } = document.documentElement;
      return clientWidth - scrollWidth;
    });
    expect(spareWidth).toBeGreaterThanOrEqual(0);
    await expectAccessible(page);
  });

test('the fleet size is saved in the link and restored by Back', async ({ page }) => {
  await sizeSelect(page).selectOption('1024');
  await expect(page).toHaveURL(/#v1/);
  const link = await evaluateWhenSettled(page, () => window.redoscope!.url());
  await page.getByRole('tab', { name: 'Log' }).click();
  await page.goBack();
  await expect(hexGrid(page)).toBeVisible();
  await expect(sizeSelect(page)).toHaveValue('1024');
  const other = await page.context().newPage();
  await other.goto(link);
  await expect(hexGrid(other)).toBeVisible();
  await expect(sizeSelect(other)).toHaveValue('1024');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the Grow button is not covered by another element', async ({ page }) => {
    await page.getByRole('tab', { name: 'Inspect' }).tap();
    // Playwright's tap fails if another element would intercept it.
    await page.getByRole('button', { name: 'Grow by 10 GB' }).tap();
    await advanceMs(page, 100);
    await expect(
      page.getByRole('heading', { name: /^50 GB.* 5 groups on 12 nodes$/ }),
    ).toBeVisible();
  });

  test('the hexagons stay visible and respond to taps while a panel is open', async ({ page }) => {
    await page.getByRole('tab', { name: 'Events' }).tap();
    await expect
      .poll(async () => (await hexGrid(page).boundingBox())?.height ?? 0)
      .toBeGreaterThan(80);
    const { width, height } = (await hexGrid(page).boundingBox())!;
    await hexGrid(page).tap({ position: { x: width / 2 - 20, y: height / 2 } });
    await expect(readout(page)).toHaveText(/^Group \d\b.* 6 of 6 copies are available/);
    await page.getByRole('button', { name: 'Kill AZ C' }).tap();
    await advanceMs(page, 20);
    await expect(readout(page)).toHaveText(/^Group \d: 4 of 6 copies are available/);
  });
});
