import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { findPreset } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { ENGINE_VERSION } from '../../src/sim/aurora/settings/engine-version.ts';
import { expect, test } from '../fixtures.ts';
import { openPage, readFingerprint, waitUntilSettled } from '../page-api.ts';
import { selectBySearch } from '../workbench-page.ts';

/** Asserts that the workbench is visible and responds to the step key. */
async function expectResponsive(page: Page): Promise<void> {
  await expect(page.getByRole('toolbar', { name: 'Cluster' })).toBeVisible();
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
  expect(await other.evaluate(() => window.redoscope!.run().scenario.id)).toBe('one-row');
  await expect(other.getByRole('main', { name: 'Link problem' })).toHaveCount(0);
});

test('a bad link also shows an error on initial load', async ({ page }) => {
  await openPage(page, `#v1.z.${bomb}`);
  await expect(page.getByRole('alert').filter({ hasText: 'too large' })).toBeVisible();
  await page.getByRole('button', { name: 'Open the default scenario' }).click();
  await expectResponsive(page);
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
    // Without readable storage, every visit looks like a first visit and opens the sandbox.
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
  await expect(dialog.getByText(/Press (Ctrl|Cmd)\+C to copy the selected text\./)).toBeVisible();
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
