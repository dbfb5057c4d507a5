import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { openPage, openRun } from '../page-api.ts';
import { advanceMs, clusterButton, openWarmedUpRun, selectAndPressKey } from '../workbench-page.ts';

/**
 * Starts recording the announcements of the status live region. Returns a function that reads them.
 */
async function recordAnnouncements(page: Page): Promise<() => Promise<readonly string[]>> {
  await page.evaluate(() => {
    const region = document.querySelector('[role=status][aria-label=Simulation]')!;
    const announcements: string[] = [];
    Object.assign(window, { announcements });
    new MutationObserver(() => {
      if (region.textContent) announcements.push(region.textContent);
    }).observe(region, { childList: true, characterData: true, subtree: true });
  });
  return () =>
    page.evaluate(() => (window as unknown as { announcements: readonly string[] }).announcements);
}

test('the diagram gives the name, status and contents of each component', async ({ page }) => {
  await openWarmedUpRun(page, { id: 'one-group', config: { workload: { perSecond: 20 } } });
  await selectAndPressKey(page, /^Storage node C1/, 'x');
  await expect(page.getByRole('toolbar', { name: 'Cluster' })).toMatchAriaSnapshot(`
    - toolbar "Cluster":
      - button /^Clients. \\d+ connections?, \\d+ commits? completed$/
      - button "Kill Availability Zone A"
      - button "Availability Zone A, up"
      - button /^Writer, healthy, VDL \\d+/
      - button "Kill A1"
      - button "Look inside A1"
      - button /^Storage node A1/
      - button "Availability Zone B, up"
      - button /^Replica R1, healthy, read point \\d+/
      - button /^Availability Zone C, partly down/
  `);
  for (const name of [
    /^Storage node A1, healthy, holds group 0 slot a$/,
    /^Storage node C1, down, holds group 0 slot e/,
  ])
    await expect(clusterButton(page, name)).toHaveCount(1);
});

test('during playback, steady traffic is announced only as occasional summaries', async ({
  page,
}) => {
  await page.clock.install({ time: 0 });
  await openPage(page);
  await openRun(page, { id: 'first-write', config: { workload: { perSecond: 20 } } });
  const readAnnouncements = await recordAnnouncements(page);
  await page.clock.pauseAt(3_600_000);
  await page.evaluate(() => window.redoscope!.play(1_000_000));
  for (let ms = 0; ms < 20_000; ms += 500) await page.clock.fastForward(500);
  const announcements = await readAnnouncements();
  expect(announcements.length).toBeGreaterThan(0);
  expect(announcements.length).toBeLessThanOrEqual(5);
  for (const sentence of announcements) expect(sentence).toMatch(/^Simulation: .*commit/);
});

test('each step is announced exactly once', async ({ page }) => {
  await openWarmedUpRun(page);
  const readAnnouncements = await recordAnnouncements(page);
  for (let step = 1; step <= 4; step++) {
    await page.keyboard.press(']');
    await expect.poll(async () => (await readAnnouncements()).length).toBe(step);
  }
  for (const sentence of await readAnnouncements()) expect(sentence).toMatch(/^Simulation: /);
});

test('the status announcement names every failed node and says whether writes continue', async ({
  page,
}) => {
  await openWarmedUpRun(page, 'one-group' as unknown as object);
  await selectAndPressKey(page, /^Storage node B1/, 'x');
  await selectAndPressKey(page, /^Storage node C2/, 'x');
  await advanceMs(page, 20);
  const readAnnouncements = await recordAnnouncements(page);
  await page.keyboard.press('n');
  await expect.poll(async () => (await readAnnouncements()).at(-1)).toMatch(/B1.*C2/);
  // Use the last announcement, because events from the elapsed time may be announced first.
  const status = (await readAnnouncements()).at(-1);
  expect(status).toMatch(/4 of 6.*Writes continue/);
  expect(status).not.toMatch(/\bA1\b|\bA2\b/);
});

test('every dialog returns the focus to the element that opened it', async ({ page }) => {
  await openPage(page);
  const share = page.getByRole('button', { name: 'Share', exact: true });
  await share.click();
  await expect(page.getByRole('dialog', { name: /^Share/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(share).toBeFocused();
  const search = page.getByRole('button', { name: 'Search' });
  for (const item of ['Settings', 'About Redoscope', 'Keyboard shortcuts']) {
    await search.click();
    await page.getByRole('combobox', { name: 'Commands and places' }).fill(item);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: item })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(search).toBeFocused();
  }
  await clusterButton(page, /^Storage node B2/).focus();
  for (const key of ['?', 's', 'ControlOrMeta+k']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(clusterButton(page, /^Storage node B2/)).toBeFocused();
  }
});
