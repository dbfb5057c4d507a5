import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectEventually, test } from '../fixtures.ts';
import {
  openPage,
  openRun,
  readFingerprint,
  readStateWhilePlaying,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { openShareTab } from '../share-panel.ts';
import {
  advanceMs,
  captionRegion,
  openPanel,
  openWarmedUpRun,
  selectBySearch,
  waitForViewReady,
} from '../workbench-page.ts';

// Tests the workbench's empty, degraded and error states. Bad links and storage or clipboard
// failures are in `bad-input.spec.ts`, links from newer versions and offline use in
// `offline.spec.ts`, and printing in `print.spec.ts`.

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const crash = (page: Page, ...targets: readonly string[]): Promise<void> =>
  page.evaluate(async (all) => {
    for (const target of all) await window.redoscope!.intervene({ op: 'crash', target });
  }, targets);

/** A cluster with its workload turned off. */
const IDLE_SCENARIO = { id: 'first-write', config: { workload: { on: false } } };

test('the empty Events panel offers two ways to start writing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, IDLE_SCENARIO);
  await openPanel(page, 'Events');
  const events = page.getByRole('complementary', { name: 'Events' });
  await expect(events).toContainText('No events yet.');
  await expectAccessible(page);
  await events.getByRole('button', { name: /^Start a steady workload/ }).click();
  await events.getByRole('button', { name: /^Write one/ }).click();
  await advanceMs(page, 5);
  await expect(events.getByRole('listitem').first()).toBeVisible();
});

test('an empty selection shows the volume summary, and a filter with no matches can be cleared', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await expect(page.getByRole('heading', { name: 'Cluster volume' })).toBeVisible();
  await openPanel(page, 'Events');
  const filter = page.getByRole('searchbox', { name: 'Filter events' });
  await filter.fill('xyzzy');
  await expect(page.getByText('No events match.')).toBeVisible();
  await page.getByRole('button', { name: 'Clear filters' }).click();
  await expect(page.getByText('No events match.')).toHaveCount(0);
  await expect(filter).toHaveValue('');
});

test('blocked writes show their cause and a button that unblocks them', async ({ page }) => {
  await openWarmedUpRun(page);
  await crash(page, 'A1', 'B1', 'C1');
  await advanceMs(page, 300);
  const blockedCaption = captionRegion(page).getByText(
    /^Writes are blocked: the write quorum needs one more segment in PG \d\.$/,
  );
  await expect(blockedCaption).toBeVisible();
  await expectAccessible(page);
  await captionRegion(page)
    .getByRole('button', { name: /^Restart [ABC]1/ })
    .click();
  await advanceMs(page, 2_000);
  await expect(blockedCaption).toHaveCount(0);
});

test('below the read quorum, the caption shows how many records are not backed up', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await crash(page, 'A1', 'A2', 'B1', 'B2');
  await expect(captionRegion(page)).toContainText(
    /^PG \d has no write quorum: it needs two more segments/,
  );
  await expect(captionRegion(page)).toContainText(/\d+ redo records? (is|are) not backed up yet\./);
  await expectAccessible(page);
});

test('with no replicas left, the caption warns that failover would take longer', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await crash(page, 'R1', 'R2');
  await expect(captionRegion(page)).toContainText(
    'Writes continue. No read replica is left.A failover would have to create a new instance, which takes longer.',
  );
});

test('several out-of-range settings produce one notice that lists them', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const file = {
    format: 'redoscope-scenario',
    version: 1,
    preset: 'first-write',
    config: { allocationLimit: 1e12, connections: 1e9 },
  };
  const chooser = page.waitForEvent('filechooser');
  await selectBySearch(page, 'Open a scenario file');
  const buffer = Buffer.from(JSON.stringify(file));
  await (await chooser).setFiles({ name: 'x.json', mimeType: 'application/json', buffer });
  const notice = page.getByRole('alert').filter({ hasText: 'out of range' });
  await notice.getByText('2 settings were out of range and were adjusted.').click();
  await expect(notice.getByRole('listitem')).toHaveCount(2);
});

test('an internal engine error shows a card with Copy report and Step back', async ({
  page,
  context,
  pageErrors,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openWarmedUpRun(page);
  const before = await readFingerprint(page);
  // Inject an engine failure by breaking `Math.imul`. The random number generator uses it whenever
  // a message is sent.
  await page.evaluate(() => {
    Object.assign(window, { imul: Math.imul });
    Math.imul = () => {
      throw new Error('VDL above VCL');
    };
    window.redoscope!.step('commit', 1);
  });
  const card = page.getByRole('alert').filter({ hasText: 'internal error' });
  await expect(card).toContainText('VDL above VCL. This is a bug in Redoscope.');
  await page.evaluate(() => {
    Math.imul = (window as unknown as Pick<Math, 'imul'>).imul;
  });
  await expectAccessible(page);
  await card.getByRole('button', { name: 'Copy report' }).click();
  await expect(card.getByRole('button', { name: 'Copied' })).toBeVisible();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toMatch(/VDL above VCL[\s\S]*#v1\.[\s\S]*State hash \w+[\s\S]*first-write/);
  await card.getByRole('button', { name: 'Step back' }).click();
  await expect(card).toHaveCount(0);
  expect((await readFingerprint(page)).position.timeUs).toBeLessThanOrEqual(
    before.position.timeUs + 100_000,
  );
  // The invariant checker runs its own copy of the engine and hits the same error.
  expect(pageErrors.every((each) => each.includes('VDL above VCL'))).toBe(true);
  pageErrors.length = 0;
});

test('a view that fails to draw shows an error card while playback continues', async ({
  page,
  pageErrors,
}) => {
  await openWarmedUpRun(page);
  await tab(page, 'Log').click();
  await expect(page.getByRole('group', { name: /^Log/ })).toBeVisible();
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    Object.assign(window, { fillText });
    CanvasRenderingContext2D.prototype.fillText = function (...args) {
      if (this.canvas.closest('#stage')) throw new Error('injected drawing failure');
      fillText.apply(this, args);
    };
  });
  await page.evaluate(() => window.redoscope!.play(50_000));
  const card = page.getByRole('alert').filter({ hasText: 'could not be drawn' });
  await expect(card).toBeVisible();
  const { counters } = await readStateWhilePlaying(page);
  await expectEventually
    .poll(async () => (await readStateWhilePlaying(page)).counters.commits)
    .toBeGreaterThan(counters.commits);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expectAccessible(page);
  await page.evaluate(() => {
    const { fillText } = window as unknown as Pick<CanvasRenderingContext2D, 'fillText'>;
    CanvasRenderingContext2D.prototype.fillText = fillText;
  });
  await card.getByRole('button', { name: 'Try again' }).click();
  await expect(card).toBeHidden();
  await expect(page.getByText(/^The durable LSN \(VDL\) is \d+/).first()).toBeVisible();
  // The injected error is logged. No other error is allowed.
  expect(pageErrors.every((each) => each.includes('injected drawing failure'))).toBe(true);
  pageErrors.length = 0;
});

test('a dialog that fails to load shows a notice, and other dialogs still open', async ({
  page,
  pageErrors,
}) => {
  await page.route('**/assets/share-*.js', (route) => route.abort());
  await openWarmedUpRun(page);
  await page.keyboard.press('s');
  const notices = page.getByRole('region', { name: 'Notices' });
  await expect(notices).toContainText(
    'The dialog could not be opened. Reload the page and try again.',
  );
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog', { name: 'Keyboard' })).toBeVisible();
  expect(pageErrors.every((each) => /Failed to|share-/.test(each))).toBe(true);
  pageErrors.length = 0;
});

test('a protection group without records shows which pages will appear there', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, IDLE_SCENARIO);
  await tab(page, 'Log').click();
  await page.getByRole('combobox', { name: 'Protection group' }).selectOption('0');
  await openShareTab(page, 'Picture');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'SVG', exact: true }).click();
  const stream = await (await download).createReadStream();
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  const svg = Buffer.concat(chunks).toString('utf8');
  expect(svg).toContain('PG 0 has no redo records yet.');
  expect(svg).toMatch(/Writes to pages \d+–\d+ appear here\./);
});

test('the speed button shows when playback cannot keep up', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page);
  await openRun(page, 'busy');
  await page.evaluate(() => window.redoscope!.play(60_000_000));
  const speed = page.getByRole('button', { name: /^Speed: / });
  await expect(speed).toContainText(/\d+× slower than set/);
  await speed.click();
  await page.getByRole('menuitemradio', { name: '1 ms', exact: true }).click();
  await expect(speed).toHaveText('1 ms per second');
});

for (const name of ['Log', 'Space-time', 'Fleet'] as const) {
  test(`${name} is redrawn after a lost canvas context and after being hidden`, async ({
    page,
  }) => {
    await openWarmedUpRun(page);
    await tab(page, name).click();
    await waitForViewReady(page);
    const canvases = page.locator('#stage canvas[data-surface]');
    await expect(canvases).toHaveCount(1);
    const picture = () =>
      canvases.evaluateAll((all) => all.map((each) => (each as HTMLCanvasElement).toDataURL()));
    await page.evaluate(() => document.fonts.ready);
    await page.mouse.move(0, 0);
    await waitUntilSettled(page);
    const before = await picture();
    await canvases.evaluateAll((all) => {
      for (const each of all as HTMLCanvasElement[]) {
        each.dispatchEvent(new Event('contextlost', { cancelable: true }));
        each.getContext('2d')?.reset();
      }
    });
    expect(await picture()).not.toEqual(before);
    await canvases.evaluateAll((all) => {
      for (const each of all) each.dispatchEvent(new Event('contextrestored'));
    });
    await expect.poll(picture).toEqual(before);
    // Hide the app so that the view has zero size, seek away and back, then show it again.
    await page.evaluate(() => {
      document.getElementById('root')!.style.display = 'none';
    });
    await waitUntilSettled(page);
    await seek(page, 505_000);
    await seek(page, 500_000);
    await page.evaluate(() => {
      document.getElementById('root')!.style.display = '';
    });
    await expect.poll(picture).toEqual(before);
    await expect(page.getByText('could not be displayed')).toHaveCount(0);
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the page shows a poster, a summary of about 200 words, and links to the papers', async ({
    page,
  }) => {
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Amazon Aurora');
    await expect(page.getByRole('img', { name: /six storage nodes in three/ })).toBeVisible();
    await expect(page.getByRole('link', { name: /SIGMOD/ })).toHaveCount(2);
    const story = (await page.getByRole('article').textContent()) ?? '';
    const words = story.trim().split(/\s+/).length;
    expect(words).toBeGreaterThan(170);
    const overflowPx = await page
      .locator('html')
      .evaluate((html) => html.scrollWidth - html.clientWidth);
    expect(overflowPx).toBeLessThanOrEqual(0);
  });
});
