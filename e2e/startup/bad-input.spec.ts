import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN, findPreset } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { ENGINE_VERSION } from '../../src/sim/aurora/settings/engine-version.ts';
import { expect, test } from '../fixtures.ts';
import {
  evaluateWhenSettled,
  openPage,
  openRun,
  readFingerprint,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { selectBySearch } from '../workbench-page.ts';

/** Asserts that the workbench is visible and responds to the step key. */
async function expectResponsive(page: Page): Promise<void> {
  await expect(page.getByRole('main', { name: 'Main view' })).toBeVisible();
  const before = await readFingerprint(page);
  await page.keyboard.press('.');
  expect(await readFingerprint(page)).not.toEqual(before);
}

const BUSY: Run = {
  scenario: findPreset('busy')!,
  seed: 7,
  interventions: Array.from({ length: 12 }, (_, i) => ({
    at: { timeUs: 1_000 * i, n: 0 },
    act: { op: 'drop-next', target: `B${1 + (i % 2)}` },
  })),
};
const link = encodeLink({ run: BUSY, at: null, play: false, title: '', ui: {} });

/** Builds a link with an arbitrary payload, bypassing the app's encoder. */
const linkWithPayload = (payload: string): string =>
  `#v1.j.${Buffer.from(payload).toString('base64url')}&t=1ms`;
const payload = (fields: object): string =>
  JSON.stringify({ sc: 'quiet', seed: 1, ev: ENGINE_VERSION, ...fields });
const bomb = deflateRawSync(Buffer.alloc(8 * 1024 * 1024)).toString('base64url');

const BAD_LINKS: readonly (readonly [label: string, fragment: string, message: RegExp])[] = [
  ['damaged', `${link.slice(0, 12)}AAAA${link.slice(16)}`, /damaged|cut off/],
  ['truncated', link.slice(0, Math.floor(link.length / 2)), /cut off/],
  ['oversized', `#v1.j.${'A'.repeat(70_000)}`, /too large/],
  ['a decompression bomb', `#v1.z.${bomb}`, /too large/],
  [
    'from a future version',
    '#v9.d.I0YNAA',
    /newer version of Redoscope \(format v9; this version reads v\d+\)/,
  ],
  ['without a payload', '#&t=5ms', /damaged/],
  ['with an unknown act', linkWithPayload(payload({ iv: [[0, 0, 'format-disk']] })), /format-disk/],
  [
    'with an unknown scenario',
    linkWithPayload(payload({ sc: 'no-such' })),
    /Unknown scenario "no-such"/,
  ],
  ['with an unknown field', linkWithPayload(payload({ script: 'alert(1)' })), /"script"/],
  [
    'with a target that is markup',
    linkWithPayload(payload({ iv: [[0, 0, 'crash', '<b>B2</b>']] })),
    /./,
  ],
];

test('a damaged, truncated, oversized, too new or hostile link shows an error and a way to continue', async ({
  page,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  for (const [label, fragment, message] of BAD_LINKS) {
    await test.step(label, async () => {
      await page.evaluate((text) => {
        location.hash = text;
      }, fragment);
      const problem = page.getByRole('main', { name: 'Link problem' });
      await expect(problem.getByRole('alert')).toHaveText(message);
      await expect(problem.getByRole('alert')).toHaveText(/\.$/);
      // The bad link stays in the URL so that the user can inspect it.
      expect(await page.evaluate(() => location.hash)).toBe(fragment);
      await problem.getByRole('button', { name: 'Show the raw data' }).click();
      const raw = page.getByRole('dialog').getByLabel('Link', { exact: true });
      await expect(raw).toHaveValue(fragment);
      await page.keyboard.press('Escape');
      await expect(problem.getByRole('button', { name: 'Copy details' })).toBeVisible();
      await problem.getByRole('button', { name: 'Open the default scenario' }).click();
      await expectResponsive(page);
    });
  }
});

test('a link still opens after percent-encoding and trailing punctuation, and an unrelated fragment is ignored', async ({
  page,
  openInNewContext,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, `${link.replaceAll('_', '%5F')}%26t%3D5.000ms%26simple%3D1).`);
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  expect(await readFingerprint(page)).toMatchObject({ position: { timeUs: 5_000 } });
  expect(await page.evaluate(() => window.redoscope!.run().scenario.id)).toBe('busy');
  await page.evaluate(() => {
    location.hash = '#top';
  });
  await expect(page.getByRole('main', { name: 'Link problem' })).toHaveCount(0);
  expect(await readFingerprint(page)).toMatchObject({ position: { timeUs: 5_000 } });
  const other = await openInNewContext('/#top');
  expect(await other.evaluate(() => window.redoscope!.run().scenario.id)).toBe('one-group');
  await expect(other.getByRole('main', { name: 'Link problem' })).toHaveCount(0);
});

test('a bad link also shows an error on initial load', async ({ page }) => {
  await openPage(page, `#v1.z.${bomb}`);
  await expect(page.getByRole('alert').filter({ hasText: 'too large' })).toBeVisible();
  await page.getByRole('button', { name: 'Open the default scenario' }).click();
  await expectResponsive(page);
});

test('recovering from a bad link opens the default scenario, not the previous run', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'busy');
  await seek(page, 5_000);
  await page.evaluate(() => {
    location.hash = '#v1.z.broken';
  });
  await page.getByRole('button', { name: 'Open the default scenario' }).click();
  await expect(page.getByRole('main', { name: 'Main view' })).toBeVisible();
  const { scenario, seed } = await evaluateWhenSettled(page, () => window.redoscope!.run());
  expect([scenario.id, seed]).toEqual([DEFAULT_RUN.scenario.id, DEFAULT_RUN.seed]);
});

test('markup in a link is shown as text, and its keys cannot pollute prototypes', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const markup = '<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>';
  const text = payload({
    own: { id: 'mine', title: markup, says: markup },
    title: markup,
    ui: { sel: markup },
  });
  const polluting = text.replace('{', '{"__proto__":{"hacked":1},"constructor":{"prototype":{}},');
  for (const each of [text, polluting]) {
    await page.goto('about:blank');
    await openPage(page, linkWithPayload(each));
    expect(await page.evaluate(() => 'hacked' in window || 'hacked' in {})).toBe(false);
    expect(await page.locator('img, body script:not([src])').count()).toBe(0);
    if (each !== text) continue;
    await expect(page.getByRole('button', { name: /^Scenario: / })).toContainText('<img src=x');
    await page.keyboard.press('s');
    await page.getByRole('button', { name: 'More options' }).click();
    await page.getByRole('dialog').locator('summary', { hasText: 'Include' }).click();
    await page.getByRole('dialog').getByText('What is in this link?').click();
    await expect(page.getByRole('dialog').getByText('<img src=x').first()).toBeAttached();
    expect(await page.locator('img').count()).toBe(0);
  }
});

const BAD_FILES: readonly (readonly [name: string, text: string, message: RegExp])[] = [
  ['cut.json', '{"format": "redoscope-scen', /This is not a scenario file/],
  ['picture.json', '\u0000PNG', /This is not a scenario file/],
  ['other.json', '{"format": "excalidraw", "version": 2}', /This is not a scenario file/],
  [
    'new.json',
    '{"format": "redoscope-scenario", "version": 99, "preset": "quiet"}',
    /newer version of Redoscope \(format v99; this version reads v\d+\)/,
  ],
  ['huge.json', `{"format": "${'x'.repeat(4_100_000)}"}`, /too large to be a scenario/],
];

test('an invalid scenario file shows an error and leaves the run unchanged', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  await openRun(page, 'busy');
  await seek(page, 5_000);
  const before = await readFingerprint(page);
  for (const [name, text, message] of BAD_FILES) {
    const chooser = page.waitForEvent('filechooser');
    await selectBySearch(page, 'Open a scenario file');
    const buffer = Buffer.from(text);
    await (await chooser).setFiles({ name, mimeType: 'application/json', buffer });
    const notice = page.getByRole('alert').filter({ hasText: message });
    await expect(notice).toBeVisible();
    // Dismiss the notice and wait for it to disappear, so that it is not mistaken for the next
    // file's notice.
    await notice.getByRole('button', { name: 'Dismiss' }).dispatchEvent('click');
    await expect(notice).toHaveCount(0);
    expect(await readFingerprint(page)).toEqual(before);
  }
  await expectResponsive(page);
});

for (const failure of ['is unavailable', 'is read-only'] as const) {
  test(`the page works and shows a notice when storage ${failure}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.addInitScript((mode) => {
      const refuse = (): never => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      };
      if (mode === 'is unavailable') {
        Object.defineProperty(window, 'localStorage', { get: refuse });
      } else Storage.prototype.setItem = refuse;
    }, failure);
    await openPage(page);
    // Without readable storage, every visit looks like a first visit and opens the landing page.
    if (failure === 'is unavailable') await page.getByRole('button', { name: 'All tools' }).click();
    await selectBySearch(page, 'Settings');
    await page.getByLabel('Dark').check();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await expect(page.getByText('Browser storage is unavailable')).toBeVisible();
    await page.keyboard.press('Escape');
    await expectResponsive(page);
  });
}

test('if clipboard access is denied, the link is selected for manual copying', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => {
    navigator.clipboard.writeText = () =>
      Promise.reject(new DOMException('Write permission denied.', 'NotAllowedError'));
  });
  await openPage(page);
  await page.keyboard.press('c');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await expect(dialog.getByText('Press Ctrl+C to copy the selected text.')).toBeVisible();
  const field = dialog.getByRole('textbox', { name: 'Link' });
  const selected = await field.evaluate((input: HTMLInputElement) =>
    input.value.slice(input.selectionStart ?? 0, input.selectionEnd ?? 0),
  );
  expect(selected).toBe(await field.inputValue());
  expect(selected).toContain('#v1.');
  // Ctrl+C copies the selection only if its field has the focus.
  await expect(field).toBeFocused();
});

test('the canvas is redrawn after its lost context is restored', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
  const pictures = () =>
    page.evaluate(() =>
      [...document.querySelectorAll<HTMLCanvasElement>('canvas[data-surface]')].map((canvas) =>
        canvas.toDataURL(),
      ),
    );
  await page.evaluate(() => document.fonts.ready);
  await waitUntilSettled(page);
  const before = await pictures();
  await page.evaluate(() => {
    for (const canvas of document.querySelectorAll<HTMLCanvasElement>('canvas[data-surface]')) {
      canvas.dispatchEvent(new Event('contextlost', { cancelable: true }));
      canvas.getContext('2d')?.reset();
    }
  });
  await expect(page.getByText('The browser temporarily cleared the diagram')).toBeVisible();
  expect(await pictures()).not.toEqual(before);
  await page.evaluate(() => {
    for (const canvas of document.querySelectorAll('canvas[data-surface]')) {
      canvas.dispatchEvent(new Event('contextrestored'));
    }
  });
  await expect(page.getByText('The browser temporarily cleared the diagram')).toHaveCount(0);
  await expect.poll(pictures).toEqual(before);
  await expectResponsive(page);
});
