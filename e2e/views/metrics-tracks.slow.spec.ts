import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectAccessibleInBothThemes, test } from '../fixtures.ts';
import { openPage, openRun, readState } from '../page-api.ts';
import { openPanel, sidePanel, waitForViewReady } from '../workbench-page.ts';

const FAILOVER = {
  format: 'redoscope-scenario',
  version: 1,
  preset: 'one-row',
  seed: 7,
  at: '20s',
  interventions: [{ at: '1s', op: 'crash', target: 'W' }],
};

const tracks = (page: Page) => page.getByRole('slider', { name: 'Metrics: the whole run' });
const readValue = async (page: Page, name: 'min' | 'max' | 'now') =>
  Number(await tracks(page).getAttribute(`aria-value${name}`));
const readPixels = (page: Page) =>
  tracks(page)
    .locator('canvas')
    .first()
    .evaluate((each: HTMLCanvasElement) => each.toDataURL());

async function openTracks(page: Page): Promise<void> {
  await openPage(page);
  await openRun(page, FAILOVER);
  await page.keyboard.press('4');
  await waitForViewReady(page);
  await expect(page.getByText(/Longest wait: 1[78]\ss\./)).toBeAttached();
}

/** Returns a point of the tracks above the middle of the outage's first phase. */
async function aboveOutage(page: Page) {
  const outage = (await page.locator('[data-kind="noticing"]').boundingBox())!;
  const { y, height } = (await tracks(page).boundingBox())!;
  return { x: outage.x + outage.width / 2, y: y + height / 3 };
}

async function expectOnePlayhead(page: Page): Promise<void> {
  const xOf = async (selector: string) => (await page.locator(selector).boundingBox())!.x;
  const distance = async () =>
    Math.abs((await xOf('[data-playhead]')) - (await xOf('[data-handle]')));
  await expect.poll(distance).toBeLessThan(1);
}

test('the pointer reads the tracks above the strip’s outage, and a click or a drag seeks', async ({
  page,
}) => {
  await openTracks(page);
  await expectOnePlayhead(page);
  await expectAccessibleInBothThemes(page);
  const { x, y } = await aboveOutage(page);
  await page.mouse.move(x, y);
  await expect(tracks(page)).toHaveAttribute(
    'aria-valuetext',
    /so far \(1 write waits: no writer\)\. Copies up: 6 of 6\..*W: down; R1: replica/,
  );
  await page.mouse.down();
  const pressed = await readState(page);
  expect(pressed.position.timeUs).toBeGreaterThan(1_000_000);
  expect(pressed.position.timeUs).toBeLessThan(8_000_000);
  await page.mouse.move(x + 30, y, { steps: 3 });
  await page.mouse.up();
  const dragged = await readState(page);
  expect(dragged.position.timeUs).toBeGreaterThan(pressed.position.timeUs);
  expect(dragged.edge.timeUs).toBe(20_000_000);
  await expectOnePlayhead(page);
});

test('the tracks are a slider, on which Page Up goes back', async ({ page }) => {
  await openTracks(page);
  await tracks(page).focus();
  await expect(tracks(page)).toHaveAccessibleDescription(/^Arrow keys move between commits/);
  await expect(tracks(page)).toHaveAttribute('aria-valuetext', /^At 20\.000\ss\. Commit time/);
  expect([await readValue(page, 'min'), await readValue(page, 'max')]).toEqual([0, 20_000]);
  const valueAfter = async (key: string) => {
    await page.keyboard.press(key);
    return readValue(page, 'now');
  };
  expect(await valueAfter('Home')).toBe(0);
  expect(await valueAfter('PageDown')).toBe(1_000);
  expect(await valueAfter('ArrowLeft')).toBeLessThan(1_000);
  expect(await valueAfter('End')).toBe(20_000);
  expect(await valueAfter('PageUp')).toBeLessThan(20_000);
  await expectAccessible(page);
});

test('the focused tracks hold their value during playback', async ({ page }) => {
  await openTracks(page);
  await tracks(page).focus();
  await page.keyboard.press('Space');
  await page.waitForFunction(() => window.redoscope!.time() > 20_000_000);
  const drawn = await readPixels(page);
  await expect.poll(() => readPixels(page)).not.toBe(drawn);
  expect(await readValue(page, 'now')).toBe(20_000);
  await page.keyboard.press('Space');
  await expect.poll(() => readValue(page, 'now')).toBeGreaterThan(20_000);
});

test('Left Arrow and Enter select a transaction, which its link marks', async ({ page }) => {
  await openTracks(page);
  await tracks(page).focus();
  await page.keyboard.press('ArrowLeft');
  const [, txn] = /transaction (\d+)/.exec((await tracks(page).getAttribute('aria-valuetext'))!)!;
  await page.keyboard.press('Enter');
  await expect(sidePanel(page).getByRole('heading', { name: `Transaction ${txn}` })).toBeVisible();
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(`${link}&view=metrics&sel=transaction:${txn}`);
  await waitForViewReady(page);
  await readState(page);
  await expect(sidePanel(page).getByText('Longest wait')).toBeVisible();
  const marked = await readPixels(page);
  await page.keyboard.press('Escape');
  await expect(sidePanel(page).getByRole('heading', { name: /^Transaction/ })).toBeHidden();
  await expect.poll(() => readPixels(page)).not.toBe(marked);
});

test('the table lists the outage, and the chosen chart survives a change of view', async ({
  page,
}) => {
  await openTracks(page);
  await page.keyboard.press('Shift+T');
  await expect(
    page.getByRole('row', { name: /writer killed cannot commit|writer killed .* W: down/ }),
  ).toBeVisible();
  await expect(
    page.getByRole('cell', { name: /^1[78](\.\d)?\ss \(transaction \d+\)$/ }),
  ).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  await expect(tracks(page)).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true });

  test('a tap seeks, and the tracks stay while a panel hides the strip', async ({ page }) => {
    await openTracks(page);
    await expectOnePlayhead(page);
    const { x, y } = await aboveOutage(page);
    await page.touchscreen.tap(x, y);
    expect((await readState(page)).position.timeUs).toBeLessThan(8_000_000);
    await openPanel(page, 'Inspect');
    await expect(sidePanel(page).getByText('Longest wait')).toBeVisible();
    await expect(tracks(page)).toBeVisible();
    await expectAccessible(page);
  });
});
