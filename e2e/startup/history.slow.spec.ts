import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, openRun } from '../page-api.ts';
import { waitForIdleModules } from '../workbench-page.ts';

const linkWithSeed = (seed: number): string =>
  encodeLink({ run: { ...DEFAULT_RUN, seed }, at: null, play: false, title: '', ui: {} });

const describeRun = (page: Page) =>
  page.evaluate(() => {
    const { scenario, seed, interventions } = window.redoscope!.run();
    return `${scenario.id} ${seed} ${interventions.length}`;
  });

test('Back restores the previous run with its interventions, and Forward restores the next', async ({
  page,
}) => {
  await openPage(page, linkWithSeed(11));
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B1' }));
  await page.evaluate((link) => {
    location.hash = link;
  }, linkWithSeed(22));
  await expect.poll(() => describeRun(page)).toBe('first-write 22 0');
  await openRun(page, 'quiet');
  await expect(page).toHaveURL(await page.evaluate(() => window.redoscope!.url()));
  await page.goBack();
  await expect.poll(() => describeRun(page)).toBe('first-write 22 0');
  await page.goBack();
  await expect.poll(() => describeRun(page)).toBe('first-write 11 1');
  await page.goForward();
  await expect.poll(() => describeRun(page)).toBe('first-write 22 0');
});

test('a new link opens even while the page has a URL update pending', async ({ page }) => {
  await openPage(page, linkWithSeed(11));
  // The first intervention loads code lazily, so trigger that load here. Otherwise the next
  // intervention could be delayed until after the new link has opened, and be applied to the wrong
  // run.
  await page.evaluate(() => window.redoscope!.intervene({ op: 'slow', target: 'A1', on: true }));
  await expect(page).toHaveURL(await page.evaluate(() => window.redoscope!.url()));
  await page.evaluate((link) => {
    // Simulate a navigation whose hashchange event has not fired yet.
    history.pushState(null, '', link);
    return window.redoscope!.intervene({ op: 'crash', target: 'B1' });
  }, linkWithSeed(22));
  await expect.poll(() => describeRun(page)).toBe('first-write 22 0');
});

test('a view whose chunk was removed by a new build offers a reload that keeps the run', async ({
  page,
  pageErrors,
}) => {
  await page.route(/assets\/log-view-/, (route) => route.fulfill({ status: 404 }));
  await openPage(page, linkWithSeed(11));
  await waitForIdleModules(page);
  await page.route(
    ({ pathname }) => pathname === '/',
    (route) => route.fulfill({ body: '<meta name="build" content="newer" />' }),
  );
  await page.getByRole('tab', { name: 'Log' }).click();
  const reload = page.getByRole('button', { name: 'Reload and resume here' });
  await expect(reload).toBeVisible();
  await expect(page.getByText('This is our bug')).toBeHidden();
  await page.unrouteAll();
  await reload.click();
  await expect(page.getByRole('group', { name: /^Log: / })).toBeVisible();
  expect(await describeRun(page)).toBe('first-write 11 0');
  expect(pageErrors.every((each) => /Failed to|Unable to|log-view|404/.test(each))).toBe(true);
  pageErrors.length = 0;
});

test('a reload during playback continues from the same position', async ({ page }) => {
  const timeUs = () => page.evaluate(() => window.redoscope!.position().timeUs);
  await openPage(page, linkWithSeed(11));
  await page.evaluate(() => window.redoscope!.play(20_000));
  await expect.poll(timeUs).toBeGreaterThan(40_000);
  const before = await timeUs();
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
  expect(await timeUs()).toBeGreaterThanOrEqual(before);
});

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);

  test('Back, Forward and the logo move between the screens', async ({ page }) => {
    const headline = page.locator('#headline');
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./');
    await page.getByRole('button', { name: 'Kill A1' }).click();
    await page.getByRole('button', { name: 'All tools' }).click();
    await page.getByRole('button', { name: 'Fewer tools' }).waitFor();
    await page.goBack();
    await expect(headline).toHaveAttribute('data-caption', /^summary\./);
    await expect(page.getByRole('button', { name: 'Restart A1' })).toBeVisible();
    await page.goForward();
    await page.getByRole('link', { name: 'Redoscope', exact: true }).click();
    await page.getByRole('button', { name: 'Contents' }).click();
    await page.getByRole('link', { name: 'Incidents' }).click();
    await expect(headline).toHaveText(/What’s wrong/);
    await page.getByRole('link', { name: /^Redoscope/ }).click();
    await expect(headline).toHaveAttribute('data-caption', 'cluster.healthy');
    await page.goto('./#q=quorum');
    await expect(headline).not.toHaveAttribute('data-caption', 'cluster.healthy');
    await page.getByRole('link', { name: /^Redoscope/ }).click();
    await expect(headline).toHaveAttribute('data-caption', 'cluster.healthy');
  });

  test('Page Down starts the stepper, and Back and Escape leave it', async ({ page }) => {
    const steps = page.getByRole('list', { name: 'Steps' });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page);
    await page.keyboard.press('PageDown');
    await expect(steps).toBeVisible();
    await page.goBack();
    await expect(steps).toBeHidden();
    await page.goForward();
    await expect(steps).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(steps).toBeHidden();
  });
});
