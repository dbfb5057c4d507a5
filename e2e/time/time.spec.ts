import type { Page } from '@playwright/test';
import type { Position } from '../../src/sim/engine/time.ts';
import { timelineEndUs } from '../../src/web/workbench/playback/timeline-scale.ts';
import { expect, test } from '../fixtures.ts';
import {
  advanceUs,
  openPage,
  openRun,
  pressKeys,
  readFingerprint,
  readState,
  seek,
} from '../page-api.ts';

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

/** A small viewport keeps rendering cheap in tests that take many steps. */
const SMALL_VIEWPORT = { width: 390, height: 844 };

const slider = (page: Page) => page.getByRole('slider', { name: 'Time' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

for (const grain of ['event', 'beat', 'commit'] as const) {
  test(`thirty ${grain} steps forward and thirty back visit the same positions`, async ({
    page,
  }) => {
    await page.setViewportSize(SMALL_VIEWPORT);
    await openPage(page);
    await openRun(page, BUSY_RUN);
    await seek(page, 5_000);
    const { there: forward, back } = await page.evaluate(async (by) => {
      const { step, seek, hash, position } = window.redoscope!;
      const describePosition = () => `${position().timeUs}.${position().n} ${hash()}`;
      // Start on a step boundary, so that stepping back can end at exactly this position.
      await step(by, 1);
      const forward = [describePosition()];
      for (let i = 0; i < 30; i++) {
        await step(by, 1);
        forward.push(describePosition());
      }
      // A seek clears the record of forward steps, so each step back has to search for its target.
      await seek(position());
      const back = [describePosition()];
      for (let i = 0; i < 30; i++) {
        await step(by, -1);
        back.push(describePosition());
      }
      return { there: forward, back };
    }, grain);
    expect(new Set(forward).size).toBe(31);
    expect(back).toEqual(forward.toReversed());
  });
}

interface Step {
  readonly link: string;
  readonly hash: string;
  readonly position: Position;
}

/** Steps forward one event at a time, and records the link, hash and position after each step. */
const recordSteps = (page: Page, steps: number): Promise<readonly Step[]> =>
  page.evaluate(async (times) => {
    const { step, hash, position, url } = window.redoscope!;
    const taken: { link: string; hash: string; position: Position }[] = [];
    for (let i = 0; i < times; i++) {
      await step('event', 1);
      taken.push({ link: url(), hash: hash(), position: position() });
    }
    return taken;
  }, steps);

/** Returns the steps that are followed by another step in the same microsecond. */
const findTies = (steps: readonly Step[]): readonly Step[] =>
  steps.filter(({ position }, i) => steps[i + 1]?.position.timeUs === position.timeUs);

test('a link copied after each of two hundred events opens at that event', async ({ page }) => {
  test.slow();
  await page.setViewportSize(SMALL_VIEWPORT);
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await seek(page, 3_000);
  const steps = await recordSteps(page, 200);
  const reopened = await page.evaluate(async (links) => {
    const { open, hash, position } = window.redoscope!;
    const moments: { link: string; hash: string; position: Position }[] = [];
    for (const link of links) {
      await open(link);
      moments.push({ link, hash: hash(), position: position() });
    }
    return moments;
  }, steps.map(({ link }) => link).toReversed());
  expect(new Set(steps.map(({ hash }) => hash)).size).toBe(200);
  expect(findTies(steps).length).toBeGreaterThan(20);
  expect(reopened.toReversed()).toEqual(steps);
});

test('links to individual events open at those events in a new browser context', async ({
  page,
  openInNewContext,
}) => {
  await page.setViewportSize(SMALL_VIEWPORT);
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await seek(page, 3_900);
  const steps = await recordSteps(page, 60);
  const ties = findTies(steps);
  expect(ties.length).toBeGreaterThan(3);
  const sample = [steps[0]!, ...ties.slice(0, 3), ties.at(-1)!, steps[59]!];
  const other = await openInNewContext('about:blank', { viewport: SMALL_VIEWPORT });
  for (const { link, hash, position } of sample) {
    await other.goto(link);
    await expect(button(other, 'Play')).toBeVisible();
    expect(await readFingerprint(other)).toEqual({ hash, position });
    await other.goto('about:blank');
  }
});

test('dragging the timeline pauses playback and seeks to the position that it reports', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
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
  const usPerPx = timelineEndUs(edge.timeUs) / box.width;
  const targetUs = timelineEndUs(edge.timeUs) * 0.3;
  expect(Math.abs(position.timeUs - targetUs)).toBeLessThanOrEqual(2 * usPerPx);
  await expect(slider(page)).toHaveAttribute('aria-valuenow', `${position.timeUs}`);
  const landed = await readFingerprint(page);
  await openRun(page, BUSY_RUN);
  await seek(page, position);
  expect(await readFingerprint(page)).toEqual(landed);
});

test('the timeline keys pause playback and match the step commands', async ({ page }) => {
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await seek(page, 10_000);
  const visited = await page.evaluate(async () => {
    const { step, hash, seek } = window.redoscope!;
    const visited: string[] = [];
    for (const grain of ['event', 'beat', 'commit'] as const) {
      await step(grain, 1);
      visited.push(hash());
      await step(grain, -1);
      visited.push(hash());
    }
    await seek({ timeUs: 0, n: 0 });
    visited.push(hash());
    return visited;
  });
  await openRun(page, BUSY_RUN);
  await seek(page, 10_000);
  await slider(page).focus();
  const pressed: string[] = [];
  for (const key of [
    'ArrowRight',
    'ArrowLeft',
    'Shift+ArrowRight',
    'Shift+ArrowLeft',
    'PageUp',
    'PageDown',
    'Home',
  ]) {
    await pressKeys(page, key);
    pressed.push((await readFingerprint(page)).hash);
  }
  expect(pressed).toEqual(visited);

  await page.keyboard.press('End');
  const { position, edge } = await readState(page);
  expect(position).toEqual(edge);
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(button(page, 'Play')).toBeVisible();
});

test('a copied link opens paused with the same time, selection and state', async ({
  page,
  context,
  openInNewContext,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page);
  await openRun(page, BUSY_RUN);
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.redoscope!.play(50_000));
  await expect.poll(() => page.evaluate(() => window.redoscope!.time())).toBeGreaterThan(7_000);
  await page.keyboard.press('k');
  await expect(button(page, 'Play')).toBeVisible();
  await page.getByRole('button', { name: /^Storage node B2/ }).click({ position: { x: 20, y: 8 } });
  await expect(page.getByRole('heading', { name: 'B2' })).toBeVisible();
  const clock = () => page.getByText(/^\d+\.\d{3} ms$/).first();
  const moment = await readFingerprint(page);
  const shown = await clock().textContent();
  await page.keyboard.press('c');
  await expect(page.getByText('Link copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const other = await openInNewContext(link, { viewport: { width: 1440, height: 900 } });
  await expect(button(other, 'Play')).toBeVisible();
  await expect(other.getByRole('heading', { name: 'B2' })).toBeVisible();
  await expect(other.getByText(shown!).first()).toBeVisible();
  expect(await readFingerprint(other)).toEqual(moment);
});

test('the URL tracks a paused run without adding history entries', async ({ page }) => {
  await openPage(page);
  await openRun(page, BUSY_RUN);
  const link = () => page.evaluate(() => window.redoscope!.url());
  // Opening a run adds a history entry, so wait for that before counting entries.
  await expect(page).toHaveURL(await link());
  const entries = await page.evaluate(() => history.length);
  await advanceUs(page, 5_000);
  await expect(page).toHaveURL(await link());
  expect(await page.evaluate(() => history.length)).toBe(entries);
});
