import type { Page } from '@playwright/test';
import { formatSpokenClockTime } from '../../src/text/time.ts';
import { expect, test } from '../fixtures.ts';
import { openPage, openRun, readFingerprint, readState, seek } from '../page-api.ts';
import { LAPTOP } from '../viewport-sizes.ts';

/** A run with many events, often several in the same microsecond. */
const BUSY_RUN = {
  scenario: 'busy',
  seed: 7,
  interventions: [
    { at: { timeUs: 2_000, n: 0 }, act: { op: 'write', count: 5 } },
    { at: { timeUs: 4_000, n: 0 }, act: { op: 'crash', target: 'B2' } },
    { at: { timeUs: 6_000, n: 1 }, act: { op: 'slow', target: 'C1', on: true } },
    { at: { timeUs: 9_000, n: 0 }, act: { op: 'restore', target: 'B2' } },
  ],
};

const slider = (page: Page) => page.getByRole('slider', { name: 'Time' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('dragging the timeline pauses playback and seeks to the position that it reports', async ({
  page,
}) => {
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await seek(page, 40_000);
  await page.evaluate(() => window.redoscope!.play(1_000));
  await expect(button(page, 'Pause')).toBeVisible();

  const box = (await slider(page).boundingBox())!;
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width * 0.7, y);
  await page.mouse.down();
  await expect(button(page, 'Play')).toBeVisible();
  await page.mouse.move(box.x + box.width * 0.3, y, { steps: 5 });
  await page.mouse.up();

  const { state, edge, position } = await readState(page);
  expect(state).toBe('paused');
  expect(position.timeUs).toBeLessThan(edge.timeUs);
  const handle = (await page.locator('[data-handle]').boundingBox())!;
  expect(Math.abs(handle.x + handle.width / 2 - box.x - box.width * 0.3)).toBeLessThanOrEqual(2);
  expect(await slider(page).getAttribute('aria-valuetext')).toContain(
    formatSpokenClockTime(position.timeUs),
  );
  await expect(slider(page)).toHaveValue('30');
  const landed = await readFingerprint(page);
  await openRun(page, BUSY_RUN);
  await seek(page, position);
  expect(await readFingerprint(page)).toEqual(landed);
});

test('a copied link opens paused with the same time, selection and state', async ({
  page,
  context,
  openInNewContext,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await page.keyboard.press('Escape');
  await seek(page, 7_000);
  await page.evaluate(() => window.redoscope!.play(1_000));
  await page.waitForFunction(() => window.redoscope!.time() > 7_000);
  await page.keyboard.press('k');
  await expect(button(page, 'Play')).toBeVisible();
  await page.getByRole('button', { name: /^Storage node B2/ }).click();
  await page.getByRole('menuitem', { name: 'Inspect' }).click();
  await expect(page.getByRole('heading', { name: 'B2' })).toBeVisible();
  const clock = () =>
    page
      .getByText(/^\d+\.\d{3} ms$/)
      .filter({ visible: true })
      .first();
  const moment = await readFingerprint(page);
  const shown = await clock().textContent();
  await page.keyboard.press('c');
  await expect(page.getByText('Link copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const other = await openInNewContext(link, { viewport: LAPTOP });
  await expect(button(other, 'Play')).toBeVisible();
  await expect(other.getByRole('heading', { name: 'B2' })).toBeVisible();
  await expect(other.getByText(shown!).filter({ visible: true }).first()).toBeVisible();
  expect(await readFingerprint(other)).toEqual(moment);
});
