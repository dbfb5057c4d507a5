import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectEventually, test } from '../fixtures.ts';
import { withTimersHeld } from '../hold-timers.ts';
import {
  openPage,
  openRun,
  pressKeys,
  readFingerprint,
  readState,
  readStateWhilePlaying,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { captionRegion, openPanel } from '../workbench-page.ts';

/** A run without a workload. */
const QUIET = { scenario: 'quiet', seed: 41, interventions: [] };
/** A run with a continuous write workload. */
const WRITING = { scenario: 'first-write', seed: 7, interventions: [] };

const slider = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true });
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const readSliderText = async (page: Page): Promise<string> => {
  await waitUntilSettled(page);
  return (await slider(page).getAttribute('aria-valuetext')) ?? '';
};

/** Hovers over the timeline at a fraction of its width. */
async function hoverTimelineAt(page: Page, fraction: number): Promise<void> {
  const box = (await slider(page).boundingBox())!;
  await slider(page).hover({ position: { x: box.width * fraction, y: box.height / 2 } });
}

/** Locates a checkbox item in the Time tools menu or the Speed menu. */
const toggle = (page: Page, name: RegExp) => page.getByRole('menuitemcheckbox', { name });
const timeTools = (page: Page) => button(page, 'Time tools');
const speed = (page: Page) => page.getByRole('button', { name: /^Speed: / });

async function openHistory(page: Page): Promise<void> {
  await timeTools(page).click();
  await page.getByRole('menuitem', { name: 'Run history' }).click();
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('stepping by key event follows a write through its acknowledgments to the commit', async ({
  page,
}) => {
  await openRun(page, QUIET);
  await seek(page, 5_000);
  const initialCommits = (await readState(page)).counters.commits;
  await page.keyboard.press('w');
  for (let beats = 0; beats < 30; beats++) {
    await page.keyboard.press(']');
    if ((await readState(page)).counters.commits > initialCommits) break;
  }
  await openPanel(page, 'Events');
  const rows = page.getByRole('group', { name: 'Event list' }).getByRole('listitem');
  await expect(rows).toContainText([
    /logs a mini-transaction/,
    /sends LSNs? 100\d/,
    /acks LSN 1003\D+1 of 6/,
    /acks LSN 1003\D+2 of 6/,
    /acks LSN 1003\D+3 of 6/,
    /acks LSN 1003\D+4 of 6/,
    /durable/,
    /acknowledges the commit/,
  ]);
});

test('Next commit stops exactly at the event that acknowledges the commit', async ({ page }) => {
  await openRun(page, QUIET);
  await seek(page, 5_000);
  const { counters } = await readState(page);
  await page.keyboard.press('w');
  await page.keyboard.press('}');
  expect((await readState(page)).counters.commits).toBe(counters.commits + 1);
  expect(await readSliderText(page)).toMatch(/acknowledges the commit/);
  await expect(captionRegion(page)).toContainText('acknowledges the commit');
  await page.keyboard.press(',');
  expect((await readState(page)).counters.commits).toBe(counters.commits);
});

test('a step back names the event that it undid, and restores the state, time and narration', async ({
  page,
}) => {
  await openRun(page, WRITING);
  await seek(page, 5_000);
  await page.keyboard.press(']');
  const before = { ...(await readFingerprint(page)), sliderText: await readSliderText(page) };
  await pressKeys(page, '.');
  await withTimersHeld(page, async () => {
    await page.keyboard.press(',');
    await expect(page.getByText(/^Stepped back over: /)).toBeVisible();
  });
  expect({ ...(await readFingerprint(page)), sliderText: await readSliderText(page) }).toEqual(
    before,
  );
  await expect(page.getByText(/^Stepped back over: /)).toBeHidden();
});

test('K and Space toggle playback, but Space on a focused button activates that button', async ({
  page,
}) => {
  await openRun(page, WRITING);
  await page.keyboard.press('k');
  await expect(button(page, 'Pause')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(button(page, 'Play')).toBeVisible();
  await button(page, 'Share').focus();
  await page.keyboard.press('Space');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Play')).toBeVisible();
});

test('the speed is shown as text and can be changed by keyboard or menu', async ({ page }) => {
  await openRun(page, QUIET);
  await expect(speed(page)).toHaveText('1 ms per second');
  await page.keyboard.press('>');
  await expect(speed(page)).toHaveText('5 ms per second');
  await page.keyboard.press('<');
  await page.keyboard.press('<');
  await expect(speed(page)).toHaveText('½ ms per second');
  await page.keyboard.press('\\');
  await expect(speed(page)).toHaveText('1 ms per second');
  await speed(page).click();
  await expectAccessible(page);
  await page.getByRole('menuitemradio', { name: '50 ms', exact: true }).click();
  await expect(speed(page)).toHaveText('50 ms per second');
});

/**
 * A scenario in which failover takes about 30 seconds, from the writer's crash until the new writer
 * serves requests.
 */
const SLOW_FAILOVER = {
  id: 'quiet',
  config: {
    detection: {
      on: true,
      heartbeatUs: 1_000_000,
      segmentUs: 1_000_000,
      endpointUs: 5_000_000,
      instanceUs: 23_000_000,
    },
  },
};

test('Skip idle time skips the waits in a failover, reports each skip, and shows the true time', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize({ width: 800, height: 640 });
  await openRun(page, SLOW_FAILOVER);
  await seek(page, 5_000);
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'W' }));
  await speed(page).click();
  await toggle(page, /^Skip idle time/).click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('k');
  await expect(page.getByText(/^» skipped [\d.]+ m?s$/)).toBeVisible();
  // The wall-clock duration is not asserted here. The store's unit test covers it with a fake
  // clock.
  const role = async () =>
    (await readStateWhilePlaying(page)).instances.find(({ id }) => id === 'R1')?.role;
  await expectEventually.poll(role).toBe('writer');
  await page.keyboard.press('k');
  const { position } = await readState(page);
  expect(position.timeUs).toBeGreaterThan(25_000_000);
  await expect(page.getByText(/^2\d\.\d{3} s$/).first()).toBeVisible();
});

test('an intervention in the past starts a new branch, and the previous branch can be restored', async ({
  page,
}) => {
  await openRun(page, WRITING);
  await seek(page, 16_000);
  const former = await readFingerprint(page);
  await seek(page, 6_000);
  await page.getByRole('button', { name: /^Storage node B2/ }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('x');
  const notice = page.getByText(
    'This starts a new branch. The previous one is kept in the run history.',
  );
  await expect(notice).toBeVisible();
  await hoverTimelineAt(page, 0.6);
  await expect(slider(page)).toContainText(/Other branch: Without “B2 killed/);

  await button(page, 'Switch back').click();
  await expect
    .poll(async () => (await readState(page)).hosts.every(({ state }) => state === 'up'))
    .toBe(true);
  await seek(page, former.position);
  expect(await readFingerprint(page)).toEqual(former);

  await openHistory(page);
  const dialog = page.getByRole('dialog', { name: 'Run history' });
  await expectAccessible(page);
  await dialog.getByRole('button', { name: /^Switch to: B2 killed/ }).press('Enter');
  await expect(dialog).toBeHidden();
  await expect(timeTools(page)).toBeFocused();
  await expect(page.getByRole('button', { name: /^Storage node B2.*down/ })).toBeVisible();
  await openHistory(page);
  await dialog.getByRole('button', { name: /^B2 down/ }).click();
  await expect.poll(async () => (await readState(page)).position.timeUs).toBeLessThan(7_000);
});

test('the timeline shows write availability and failed components, and remembers its scale', async ({
  page,
}) => {
  await openRun(page, {
    ...WRITING,
    interventions: [
      { at: { timeUs: 4_000, n: 0 }, act: { op: 'crash-zone', az: 'C' } },
      { at: { timeUs: 8_000, n: 0 }, act: { op: 'crash', target: 'B2' } },
    ],
  });
  await seek(page, 18_000);
  expect(await readSliderText(page)).toMatch(/writes blocked: PG \d has 3 of 6 segments$/);
  await hoverTimelineAt(page, 0.3);
  await expect(slider(page)).toContainText(/writes continue: PG \d has 4 of 6 segments/);
  await expect(slider(page)).toContainText('Availability Zone C down');
  await hoverTimelineAt(page, 0.6);
  await expect(slider(page)).toContainText(/writes blocked: PG \d has 3 of 6 segments/);
  await expect(slider(page)).toContainText('B2 down');
  await expectAccessible(page);

  const scaleToggle = toggle(page, /^Scale the timeline/);
  await timeTools(page).click();
  await scaleToggle.click();
  await expect(scaleToggle).toBeChecked();
  await page.keyboard.press('Escape');
  const box = (await slider(page).boundingBox())!;
  await slider(page).click({ position: { x: box.width * 0.2, y: box.height / 2 } });
  const { timeUs } = (await readState(page)).position;
  expect(timeUs).toBeGreaterThan(0);
  expect(timeUs).toBeLessThan(18_000);
  await page.reload();
  await page.evaluate(() => window.redoscope!.ready);
  await timeTools(page).click();
  await expect(scaleToggle).toBeChecked();
});

test('playback loops between two handles that can be moved by keyboard', async ({ page }) => {
  await openRun(page, WRITING);
  await seek(page, 10_000);
  await timeTools(page).click();
  await toggle(page, /^Loop around/).click();
  await page.keyboard.press('Escape');
  const from = page.getByRole('slider', { name: 'Loop start' });
  const to = page.getByRole('slider', { name: 'Loop end' });
  const before = Number(await from.getAttribute('aria-valuenow'));
  await from.focus();
  await page.keyboard.press('ArrowLeft');
  await expect
    .poll(async () => Number(await from.getAttribute('aria-valuenow')))
    .toBeLessThan(before);
  await expectAccessible(page);
  const [fromUs, toUs] = [from, to].map(async (end) =>
    Number(await end.getAttribute('aria-valuenow')),
  );
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.keyboard.press('k');
  await expect
    .poll(async () => (await readStateWhilePlaying(page)).position.timeUs, { intervals: [50] })
    .toBeLessThan(9_000);
  const { position } = await readStateWhilePlaying(page);
  expect(position.timeUs).toBeGreaterThanOrEqual(await fromUs!);
  expect(position.timeUs).toBeLessThanOrEqual(await toUs!);
  await page.keyboard.press('k');
  await to.focus();
  await page.keyboard.press('Delete');
  await expect(from).toHaveCount(0);
  await expect(slider(page)).toBeFocused();
});

test('at the end of a scripted run, the play button becomes Replay', async ({ page }) => {
  await openRun(page, {
    ...QUIET,
    interventions: [{ at: { timeUs: 998_000, n: 0 }, act: { op: 'crash', target: 'B2' } }],
  });
  await seek(page, 997_000);
  await page.keyboard.press('k');
  await expectEventually(button(page, 'Replay')).toBeVisible();
  expect((await readState(page)).position.timeUs).toBe(1_000_000);
  await button(page, 'Replay').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect
    .poll(async () => (await readStateWhilePlaying(page)).position.timeUs)
    .toBeLessThan(900_000);
});

test('on a phone, all time tools are available and the timeline is at least 44 px tall to touch', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await speed(page).click();
  await toggle(page, /^Skip idle time/).click();
  await expect(toggle(page, /^Skip idle time/)).toBeChecked();
  await page.keyboard.press('Escape');
  await timeTools(page).click();
  for (const name of [/^Scale the timeline/, /^Loop around/]) await toggle(page, name).click();
  await expect(toggle(page, /^Scale the timeline/)).toBeChecked();
  await expect(toggle(page, /^Stop looping/)).toBeChecked();
  await page.keyboard.press('Escape');
  const hit = await slider(page).evaluate((track) => {
    const { height } = getComputedStyle(track, '::after');
    return Number.parseFloat(height);
  });
  expect(hit).toBeGreaterThanOrEqual(44);
  await expect(page.getByRole('slider', { name: 'Loop start' })).toBeVisible();
  await expectAccessible(page);
});
