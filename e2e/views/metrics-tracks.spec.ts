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

const tracks = (page: Page) => page.getByRole('group', { name: 'Metrics: the whole run' });
const readout = (page: Page) => page.locator('#view-readout');

async function openTracks(page: Page): Promise<void> {
  await openPage(page);
  await openRun(page, FAILOVER);
  await page.keyboard.press('5');
  await waitForViewReady(page);
  await expect(tracks(page).getByRole('img')).toHaveAccessibleName(/Longest wait: [67]\.\d\ss\./);
}

/** Returns a point of the tracks above the middle of the strip's outage. */
async function aboveOutage(page: Page) {
  const outage = (await page.locator('[data-kind="stopped"]').boundingBox())!;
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
  await expect(readout(page)).toHaveText(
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

test('Left Arrow and Enter select a transaction, which its link marks', async ({ page }) => {
  await openTracks(page);
  await tracks(page).focus();
  await page.keyboard.press('ArrowLeft');
  const [, txn] = /transaction (\d+)/.exec((await readout(page).textContent())!)!;
  const pixels = () =>
    tracks(page)
      .locator('canvas')
      .first()
      .evaluate((each: HTMLCanvasElement) => each.toDataURL());
  await page.keyboard.press('Enter');
  await expect(sidePanel(page).getByRole('heading', { name: `Transaction ${txn}` })).toBeVisible();
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(`${link}&view=metrics&sel=transaction:${txn}`);
  await waitForViewReady(page);
  await readState(page);
  await expect(sidePanel(page).getByText('Longest wait')).toBeVisible();
  const marked = await pixels();
  await page.keyboard.press('Escape');
  await expect(sidePanel(page).getByRole('heading', { name: /^Transaction/ })).toBeHidden();
  await expect.poll(pixels).not.toBe(marked);
});

test('the table lists the outage, and the chosen chart survives a change of view', async ({
  page,
}) => {
  await openTracks(page);
  await page.keyboard.press('Shift+T');
  await expect(
    page.getByRole('row', { name: /writer killed cannot commit|writer killed .* W: down/ }),
  ).toBeVisible();
  await expect(page.getByRole('cell', { name: /^[67]\.\d\ss \(transaction \d+\)$/ })).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Shift+T');
  await page.getByRole('button', { name: 'All charts' }).click();
  await page.keyboard.press('2');
  await page.keyboard.press('5');
  await expect(page.getByRole('group', { name: 'Metrics: all charts' })).toBeVisible();
  await page.getByRole('button', { name: 'Back to the tracks' }).click();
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
