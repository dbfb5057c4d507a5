import type { Locator, Page } from '@playwright/test';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, readFingerprint, seek, waitUntilSettled } from '../page-api.ts';
import { countVisibleControls, countVisibleWords } from '../visible-counts.ts';
import { selectBySearch } from '../workbench-page.ts';

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);

  for (const [width, height] of [
    [1440, 900],
    [390, 844],
  ] as const) {
    test(`the workbench stays within 58 controls and 110 words at ${width} × ${height}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openPage(page);
      await page.getByRole('button', { name: 'All tools' }).click();
      await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeVisible();
      await expect(page.getByRole('slider', { name: 'Time' })).toBeVisible();
      await waitUntilSettled(page);
      // These include a magnifier for each of the nine machines, the control plane and S3.
      expect(await countVisibleControls(page)).toBeLessThanOrEqual(58);
      expect(await countVisibleWords(page)).toBeLessThanOrEqual(110);
    });
  }
});

type Role = Parameters<Page['getByRole']>[0];
type Control = readonly [role: Role, name: string | RegExp];

/** The workbench's controls, grouped by the sequence of clicks that reveals them. */
const CONTROL_PATHS: readonly (readonly [
  clicks: readonly Control[],
  controls: readonly Control[],
])[] = [
  [
    [],
    [
      ...['Cluster', 'Log', 'Space-time', 'Fleet', 'Metrics', 'Compare', 'Lab'].map(
        (name) => ['tab', name] as const,
      ),
      ...['Simple view', 'Share', 'Play', 'Step', 'Skip to what happens next'].map(
        (name) => ['button', name] as const,
      ),
      ['slider', 'Time'],
    ],
  ],
  [
    [['button', /^Scenario: /]],
    [
      ['option', 'Disk latency spikes'],
      ['textbox', 'Seed'],
      ['button', /^Settings/],
    ],
  ],
  [
    [['button', 'Search']],
    [
      ...[/^Show the legend/, /^Show the view as a table/, /^Follow one write/].map(
        (name) => ['option', name] as const,
      ),
      ...[/\d+ invariants hold/, /^Keyboard shortcuts/, /^Settings/, /^Dark theme/, /^Print/].map(
        (name) => ['option', name] as const,
      ),
      ...[/^Open a scenario file/, /^Save this run as a file/, /^About/].map(
        (name) => ['option', name] as const,
      ),
    ],
  ],
  [
    [['tab', 'SQL']],
    [
      ...[/^Read one order/, /^Add an order/, /^Update the order/, /^Start a transaction/].map(
        (name) => ['button', name] as const,
      ),
      ['textbox', 'SQL'],
      ['combobox', 'Send to'],
      ...['Run', /^Write\b/, /^Steady/].map((name) => ['button', name] as const),
    ],
  ],
  [
    [
      ['tab', 'SQL'],
      ['button', 'Load and session options'],
    ],
    [
      ['menuitem', /^Read/],
      ['menuitem', /^Write 20/],
      ['menuitem', 'Open another session'],
      ['menuitemradio', '100 transactions per second'],
    ],
  ],
  [
    [['tab', 'Events']],
    [
      ['searchbox', 'Filter events'],
      ['button', /^Why: /],
    ],
  ],
  [
    [
      ['tab', 'Events'],
      ['searchbox', 'Filter events'],
    ],
    [
      'Key events',
      'All events',
      'Trace',
      'Selection',
      'Transaction',
      'Failures',
      'Reads',
      'Changes',
    ].map((name) => ['button', name] as const),
  ],
  [
    [
      ['tab', 'Inspect'],
      ['group', 'More'],
    ],
    [
      ...[/^Volume complete LSN/, /^Volume durable LSN/, /^Volume epoch/, /^Geometry epoch/].map(
        (name) => ['button', name] as const,
      ),
    ],
  ],
  [
    [['button', 'Time tools']],
    [
      ...[/^Previous event/, /^Next event/, /^Previous key event/, /^Next key event/].map(
        (name) => ['menuitem', name] as const,
      ),
      ...[/^Next commit/, /^Go to the latest event/, /^Pause on/, /^Run history/].map(
        (name) => ['menuitem', name] as const,
      ),
      ['menuitemcheckbox', /^Loop around/],
      ['menuitemcheckbox', /^Scale the timeline/],
    ],
  ],
  [
    [['button', /^Speed: /]],
    [
      ['menuitemradio', '50 ms'],
      ['menuitemcheckbox', /^Skip idle time/],
    ],
  ],
];

const locateControl = (page: Page, [role, name]: Control): Locator =>
  page.getByRole(role, { name, exact: typeof name === 'string' }).first();

for (const [clicks, controls] of CONTROL_PATHS) {
  const path = clicks.map(([, name]) => String(name)).join(', then ') || 'no clicks';
  test(`controls are at most two clicks away: after ${path}`, async ({ page }) => {
    expect(clicks.length).toBeLessThanOrEqual(2);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page);
    await page.evaluate(() => window.redoscope!.seek(5_000));
    for (const click of clicks) {
      if (click[1] === 'More') await page.getByText('More', { exact: true }).click();
      else await locateControl(page, click).click();
    }
    for (const control of controls) await expect(locateControl(page, control)).toBeVisible();
  });
}

test('Undo and Redo each take one click or shortcut', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const isDown = page.getByRole('button', { name: /^Storage node B2, down/ });
  await page.getByRole('button', { name: 'Kill B2', exact: true }).click();
  await expect(isDown).toBeVisible();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(isDown).toBeHidden();
  await page.keyboard.press('Control+Shift+Z');
  await expect(isDown).toBeVisible();
});

test('a labeled Step button advances one key event at every size', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const step = page.getByRole('button', { name: 'Step', exact: true });
  for (const [width, height] of [
    [1440, 900],
    [844, 390],
    [390, 844],
    [320, 568],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(step).toHaveText('Step');
    await expect(step).toBeInViewport({ ratio: 1 });
    const before = await readFingerprint(page);
    await step.click();
    const after = await readFingerprint(page);
    expect(after.position).not.toEqual(before.position);
    await seek(page, before.position);
    await page.keyboard.press(']');
    expect(await readFingerprint(page)).toEqual(after);
  }
});

test('on a phone, the playback buttons stay visible above a node’s inspector panel', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await selectBySearch(page, 'B2');
  await expect(page.getByRole('heading', { name: 'B2' })).toBeInViewport();
  for (const name of ['Play', 'Step', 'Skip to what happens next'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
});
