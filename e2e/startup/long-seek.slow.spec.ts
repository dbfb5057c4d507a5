import type { Locator, Page, Route } from '@playwright/test';
import { DEFAULT_LINK, encodeLink } from '../../src/scenario/links/link.ts';
import { createTerabyteRun } from '../../src/scenario/terabyte-run.ts';
import { expect, expectAccessible, expectEventually, test } from '../fixtures.ts';
import { holdTimers } from '../hold-timers.ts';
import { openPage, openRun, readState, readStateWhilePlaying, seek } from '../page-api.ts';
import { openShareTab } from '../share-panel.ts';
import { expectInvariantsHold } from '../workbench-page.ts';

/**
 * Ten simulated minutes. That is millions of events, so the seek cannot finish before the test
 * stops it.
 */
const DISTANT_TIME = 't=600s';
const FIRST_RUN = '#v1.j.eyJzYyI6InNpeC1jb3BpZXMiLCJzZWVkIjo3LCJldiI6M30';
const SEEK_ANNOUNCEMENT = /^Simulating\. Choose “Stop here” to cancel\.$/;

const progressBar = (page: Page) => page.getByRole('progressbar', { name: 'Simulating' });
const announcement = (page: Page) => page.locator('[aria-live]', { hasText: 'to cancel' });
const stopButton = (page: Page) => page.getByRole('button', { name: 'Stop here' });

test('a link far into a run shows seek progress and can be stopped', async ({ page }) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}`);
  await expect(progressBar(page)).toBeVisible();
  await expectAccessible(page);
  const before = await page.evaluate(() => window.redoscope!.time());
  // The page stays responsive during the seek.
  await page.getByRole('button', { name: /^Speed: / }).focus();
  await expect.poll(() => page.evaluate(() => window.redoscope!.time())).toBeGreaterThan(before);
  await stopButton(page).click();
  await expect(progressBar(page)).toBeHidden();
  const { state, position } = await readState(page);
  expect(state).toBe('paused');
  expect(position.timeUs).toBeLessThan(600_000_000);
  expect(await page.evaluate(() => window.redoscope!.ready.then(() => 'ready'))).toBe('ready');
});

test('the play key cancels a long seek, and playback can resume from there', async ({ page }) => {
  await openPage(page);
  await page.evaluate(() => void window.redoscope!.seek(600_000_000));
  await expect(progressBar(page)).toBeVisible();
  await page.keyboard.press('k');
  await expect(progressBar(page)).toBeHidden();
  expect((await readState(page)).state).toBe('paused');
  await page.keyboard.press('k');
  await expect.poll(async () => (await readStateWhilePlaying(page)).state).toBe('playing');
});

test('a long export and MySQL’s catch-up show progress and can be stopped', async ({ page }) => {
  await openPage(page);
  await openRun(page, 'busy');
  await seek(page, 1_500_000);
  const cdp = await page.context().newCDPSession(page);
  /** The slowdown keeps the work from ending before the test stops it. */
  const startAndStop = async (start: Locator, bar: string, stop: string): Promise<void> => {
    await start.focus();
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 10 });
    await page.keyboard.press('Enter');
    await expectEventually(page.getByRole('progressbar', { name: bar })).toBeVisible();
    await page.getByRole('button', { name: stop }).press('Enter');
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await expectEventually(page.getByRole('progressbar', { name: bar })).toBeHidden();
  };
  await openShareTab(page, 'Data');
  const trace = page.getByRole('button', { name: 'Trace for Perfetto' });
  await startAndStop(trace, 'Exporting', 'Cancel');
  await expect(trace).toBeFocused();
  await expect(page.getByText(/^Saved for Perfetto/)).toHaveCount(0);
  await page.keyboard.press('Escape');
  await startAndStop(page.getByRole('tab', { name: 'Compare' }), 'MySQL', 'Stop here');
  expect((await readState(page)).position.timeUs).toBeLessThan(1_500_000);
});

const SEEKING_SCREENS = {
  'the first screen': '/',
  'the workbench': `/${FIRST_RUN}`,
  'a lesson': '/#q=reader',
};

for (const [screen, address] of Object.entries(SEEKING_SCREENS))
  test(`a long seek on ${screen} shows in the caption, and covers nothing`, async ({ page }) => {
    await page.goto(address);
    await page.waitForFunction(() => window.redoscope?.ready.then(() => true));
    await page.evaluate(() => void window.redoscope!.seek(600_000_000));
    const line = page
      .locator('[data-frame=caption]')
      .getByRole('region', { name: 'Seek progress' });
    for (const size of [
      { width: 1536, height: 695 },
      { width: 393, height: 659 },
    ]) {
      await page.setViewportSize(size);
      await expect(line).toBeInViewport({ ratio: 0.99 });
      await expect(stopButton(page)).toBeInViewport({ ratio: 0.5 });
    }
    await stopButton(page).click();
    await expect(progressBar(page)).toBeHidden();
  });

test('an embed shows a long seek in its caption, and can stop one without a caption', async ({
  page,
}) => {
  await page.goto(`/#${DISTANT_TIME}&embed=1`);
  await expect(page.locator('[data-frame=caption]').getByRole('progressbar')).toBeInViewport();
  await page.goto('about:blank');
  await page.goto(`/#${DISTANT_TIME}&embed=1&show=picture`);
  await stopButton(page).click();
  await expect(progressBar(page)).toBeHidden();
});

test('a new seek cancels a long seek', async ({ page }) => {
  await openPage(page);
  const reached = await page.evaluate(async () => {
    const { seek, time } = window.redoscope!;
    const longSeek = seek(600_000_000);
    await seek(2_000);
    await longSeek;
    return time();
  });
  expect(reached).toBe(2_000);
});

test('the sandbox shows and announces a long seek, which can be stopped by keyboard', async ({
  page,
}) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}&simple=1`);
  await expect(progressBar(page)).toBeVisible();
  await expect(announcement(page)).toHaveText(SEEK_ANNOUNCEMENT);
  await expectAccessible(page);
  await page.keyboard.press('Tab');
  await expect(stopButton(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(progressBar(page)).toBeHidden();
  await expect(page.locator('#playback')).toBeFocused();
  expect((await readState(page)).position.timeUs).toBeLessThan(600_000_000);
});

test('a long seek continues after switching to All tools, and can be stopped in an embed', async ({
  page,
}) => {
  await page.goto(`/${FIRST_RUN}&${DISTANT_TIME}&simple=1`);
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.getByRole('button', { name: 'All tools' })).toBeHidden();
  await expect(announcement(page)).toHaveText(SEEK_ANNOUNCEMENT);
  await expect(page.getByRole('tab', { name: 'Cluster' })).toBeVisible();
  await page.locator('#caption').getByRole('button', { name: 'Stop here' }).press('Enter');
  await expect(page.locator('#playback')).toBeFocused();

  await page.goto('about:blank');
  await page.goto(`/#${DISTANT_TIME}&embed=1`);
  await expect(announcement(page)).toHaveText(SEEK_ANNOUNCEMENT);
  await stopButton(page).click();
  await expect(progressBar(page)).toBeHidden();
});

function failoverLink(timeUs: number): string {
  const kill = { at: { timeUs: 50_000, n: 0 }, act: { op: 'crash', target: 'W' } } as const;
  const run = { ...createTerabyteRun(), interventions: [kill] };
  return `/${encodeLink({ ...DEFAULT_LINK, run, at: { timeUs, n: 0 } })}`;
}

const summary = (page: Page) => page.locator('[data-caption^="summary."]');

test('a link lists its actions beside one line of progress, and Stop sums up the run so far', async ({
  page,
}) => {
  await page.goto(`${failoverLink(600_000_000)}&simple=1`);
  await expect(page.locator('#caption').getByRole('progressbar')).toBeVisible();
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(
    'Killed the writer',
  );
  await expect(page.getByRole('progressbar')).toHaveCount(1);
  await stopButton(page).click();
  await expect(summary(page)).toBeVisible();
  await expect(page.getByRole('progressbar')).toHaveCount(0);
  await page.getByRole('button', { name: /^Continue to/ }).press('Enter');
  await expect(page.locator('#caption').getByRole('progressbar')).toBeVisible();
});

for (const [screen, suffix] of [
  ['first screen', '&simple=1'],
  ['workbench', ''],
])
  test(`a link to the ${screen} waits for its account, and is checked in the worker`, async ({
    page,
  }) => {
    await page.addInitScript(holdTimers, 'never');
    // A head start would record the link by itself, and a reloaded page has none.
    await page.addInitScript(() =>
      Object.defineProperty(PerformanceNavigationTiming.prototype, 'type', { value: 'reload' }),
    );
    const account = new Promise<Route>((resolve) => void page.route(/account-parts.*js/, resolve));
    await page.goto(failoverLink(21_000_000) + suffix, { waitUntil: 'commit' });
    // The announcement comes after a second, in which the seek could have gone far.
    await expect(announcement(page)).toBeAttached();
    const countEvents = async () => (await readStateWhilePlaying(page)).counters.events;
    // How far the seek gets before it is held depends on the machine, but then it must stand still.
    const held = await countEvents();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    expect(await countEvents()).toBe(held);
    await (await account).continue();
    await expect(summary(page)).toBeVisible();
    expect(await countEvents()).toBeGreaterThan(held);
    await expectInvariantsHold(page);
    expect(page.workers()).toHaveLength(1);
  });

test('a link’s title shows during its seek', async ({ page }) => {
  const link = { ...DEFAULT_LINK, at: { timeUs: 600_000_000, n: 0 }, title: 'Ten minutes' };
  await page.goto(`/${encodeLink(link)}&simple=1`);
  await expect(page.getByRole('region', { name: 'Link title' })).toContainText('Ten minutes');
  await expect(progressBar(page)).toBeVisible();
});

test('a link opens in a background tab, where neither frames nor timers run', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperties(document, {
      hidden: { value: true },
      visibilityState: { value: 'hidden' },
    });
    const never = () => 0;
    Object.assign(window, {
      setTimeout: never,
      requestAnimationFrame: never,
      requestIdleCallback: never,
    });
  });
  await page.goto(`${failoverLink(10_000_000)}&simple=1`);
  await expect(summary(page)).toBeAttached();
});
