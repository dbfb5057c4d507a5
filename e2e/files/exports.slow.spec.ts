import { readFile } from 'node:fs/promises';
import { inflateSync } from 'node:zlib';
import type { Download, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { VIEW_TABS } from '../../src/app/store/views.ts';
import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { expect, expectAccessible, expectAccessibleInBothThemes, test } from '../fixtures.ts';
import { withTimersHeld } from '../hold-timers.ts';
import {
  evaluateWhenSettled,
  openRun,
  readFingerprint,
  seek,
  waitUntilSettled,
} from '../page-api.ts';
import { namePublicSite, openShareTab, PUBLIC_SITE, shareDialog } from '../share-panel.ts';
import {
  chooseMenuItem,
  chooseView,
  openWarmedUpRun,
  waitForViewReady,
} from '../workbench-page.ts';

const viewTab = (page: Page, name: string) =>
  page.getByRole('tablist', { name: 'Views' }).getByRole('tab', { name, exact: true });

async function openTab(page: Page, name: 'Link' | 'Picture' | 'Data' | 'Web page'): Promise<void> {
  await waitUntilSettled(page);
  if (await shareDialog(page).isVisible())
    await shareDialog(page).getByRole('tab', { name }).click();
  else await openShareTab(page, name);
}

/** Expands a collapsed section of the Share dialog. */
const expandRow = (page: Page, row: RegExp) =>
  shareDialog(page).locator('summary').filter({ hasText: row, visible: true }).click();

const choose = (page: Page, label: string, option: string | RegExp | number) =>
  shareDialog(page)
    .getByLabel(label)
    .selectOption(typeof option === 'number' ? { index: option } : { label: String(option) });

async function downloadFile(page: Page, button: string | RegExp): Promise<Buffer> {
  const [download]: [Download, unknown] = await Promise.all([
    page.waitForEvent('download'),
    shareDialog(page).getByRole('button', { name: button, exact: true }).click(),
  ]);
  return readFile(await download.path());
}

/** The light load of these runs is a setting of the user's, so their link stays out by default. */
const addLink = (page: Page) =>
  shareDialog(page)
    .getByLabel(/^Add the link/)
    .check();

const readCurrentLink = (page: Page): Promise<string> =>
  evaluateWhenSettled(page, () => window.redoscope!.url());

/**
 * Parses a PNG independently of the app. Returns its size, its text metadata, and the number of
 * distinct bytes in its image data, which shows whether anything is drawn.
 */
function readPng(bytes: Buffer) {
  expect(bytes.subarray(0, 8).toString('latin1')).toBe('\x89PNG\r\n\x1a\n');
  const texts: Record<string, string> = {};
  const data: Buffer[] = [];
  for (let at = 8; at < bytes.length;) {
    const length = bytes.readUInt32BE(at);
    const type = bytes.toString('latin1', at + 4, at + 8);
    const body = bytes.subarray(at + 8, at + 8 + length);
    if (type === 'tEXt' || type === 'iTXt') {
      const [keyword = '', ...rest] = body.toString('utf8').split('\0');
      texts[keyword] = rest.at(-1) ?? '';
    }
    if (type === 'IDAT') data.push(body);
    at += 12 + length;
  }
  const values = new Set(inflateSync(Buffer.concat(data)));
  return {
    width: bytes.readUInt32BE(16),
    height: bytes.readUInt32BE(20),
    texts,
    shades: values.size,
  };
}

interface ParsedSvg {
  readonly root: string;
  readonly title: string;
  readonly description: string;
  readonly source: string;
  readonly width: number;
  readonly text: string;
  readonly marks: number;
  readonly fonts: readonly string[];
  readonly background: string | null;
}

/** Parses an SVG file as XML, independently of the app. */
const readSvg = (page: Page, text: string): Promise<ParsedSvg> =>
  page.evaluate((source) => {
    const parsed = new DOMParser().parseFromString(source, 'image/svg+xml');
    const { documentElement: svg } = parsed;
    const texts = [...parsed.querySelectorAll('text')];
    const first = svg.querySelector(':scope > rect');
    return {
      root: svg.nodeName,
      title: parsed.querySelector('title')?.textContent ?? '',
      description: parsed.querySelector('desc')?.textContent ?? '',
      source: parsed.querySelector('metadata')?.textContent ?? '',
      width: Number(svg.getAttribute('width')),
      text: texts.map(({ textContent }) => textContent).join(' '),
      marks: parsed.querySelectorAll('path, rect, circle, polygon, polyline').length,
      fonts: [...new Set(texts.map((each) => each.style.fontFamily))],
      background: first?.getAttribute('fill') ?? null,
    };
  }, text);

test('every view exports as PNG and SVG with its time, link and legend', async ({ page }) => {
  test.slow();
  await openWarmedUpRun(page);
  for (const { id, title, description } of VIEW_TABS) {
    await test.step(title, async () => {
      await chooseView(page, title);
      await waitForViewReady(page);
      await openTab(page, 'Picture');
      await addLink(page);
      const link = await readCurrentLink(page);
      await expandRow(page, /^Preview/);
      await expect(shareDialog(page).getByRole('img')).toHaveAttribute('alt', new RegExp(title));
      await choose(page, 'Size', 0);
      const svg = await readSvg(page, (await downloadFile(page, 'SVG')).toString('utf8'));
      expect(svg.root).toBe('svg');
      expect(svg.title).toContain(title);
      expect(svg.source).toBe(link);
      const caption =
        id === 'lab' ? 'Would another quorum do better?' : (description ?? svg.description);
      expect(svg.text).toContain(`${caption.split(' ').slice(0, 2).join(' ')}`);
      if (id === 'cluster')
        expect(svg.description).toMatch(/Storage nodes: A1 healthy.* W in AZ A/);
      expect(svg.text).toMatch(/simulated/i);
      expect(svg.text).toContain('scenario “');
      expect(svg.marks).toBeGreaterThan(20);
      expect(svg.fonts.join()).toContain('Inter Variable');
      if (id === 'cluster') expect(svg.text).toContain('Acknowledgment');
      const png = readPng(await downloadFile(page, 'PNG'));
      expect(Math.abs(png.width - svg.width)).toBeLessThanOrEqual(1);
      expect(png.shades).toBeGreaterThan(20);
      expect(png.texts).toMatchObject({ Source: link, Software: 'Redoscope' });
      await page.keyboard.press('Escape');
    });
  }
});

test('a summary’s caveat stands once on the page, and follows its figure into a picture', async ({
  page,
}) => {
  const interventions = [{ at: HOME_START_POSITION, act: { op: 'crash', target: 'W' } } as const];
  const [run, at] = [
    { ...createHomeRun(), interventions },
    { timeUs: 19e6, n: 0 },
  ];
  await page.goto(`./${encodeLink({ run, at, play: false, title: '', ui: {} })}&simple=1`);
  await waitUntilSettled(page);
  await expect(page.locator('#headline')).toHaveText(/^Writes stopped for [\d.]+\ss, then resumed/);
  await expect(page.getByText(/DNS adds about 10/).filter({ visible: true })).toHaveCount(1);
  await openTab(page, 'Picture');
  const svg = await readSvg(page, (await downloadFile(page, 'SVG')).toString('utf8'));
  expect(svg.text).toMatch(/Writes stopped for.*DNS adds about 10/);
});

test('a picture exports at 2x and 3x, in the light theme, and with a transparent background', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await openWarmedUpRun(page);
  // The SVG must stay well-formed XML whatever characters the title contains.
  const title = 'A\u0001\u001b]]><b>&amp;\ud800"\uffff';
  await openRun(page, { id: 'busy', title });
  await seek(page, 5_000);
  await openTab(page, 'Picture');
  const svg = await readSvg(page, (await downloadFile(page, 'SVG')).toString('utf8'));
  expect([svg.root, svg.text]).toEqual(['svg', expect.stringContaining(']]><b>&amp;')]);
  await choose(page, 'Size', 0);
  const unscaled = readPng(await downloadFile(page, 'PNG'));
  for (const scale of [2, 3]) {
    await choose(page, 'Size', scale - 1);
    const larger = readPng(await downloadFile(page, 'PNG'));
    await expect(shareDialog(page).getByLabel('Size')).toContainText(
      `${larger.width} × ${larger.height}`,
    );
    // The unscaled size may be fractional, so allow for rounding.
    expect(Math.abs(larger.width - unscaled.width * scale)).toBeLessThan(scale);
    expect(Math.abs(larger.height - unscaled.height * scale)).toBeLessThan(scale);
  }
  const readBackground = async () =>
    (await readSvg(page, (await downloadFile(page, 'SVG')).toString('utf8'))).background;
  const dark = await readBackground();
  await expandRow(page, /^Background/);
  await shareDialog(page).getByLabel('light theme').check();
  const light = await readBackground();
  expect([dark?.toLowerCase(), light?.toLowerCase()]).toEqual(['#0e1320', '#f6f7fa']);
  await shareDialog(page).getByLabel('transparent background').check();
  expect(await readBackground()).toBeNull();
});

test('all views export to one ZIP file, and the current view is restored afterward', async ({
  page,
}) => {
  test.slow();
  await openWarmedUpRun(page);
  await chooseView(page, 'Metrics');
  await waitUntilSettled(page);
  const url = await readCurrentLink(page);
  await expect(page).toHaveURL(url);
  const entries = await page.evaluate(() => history.length);
  await openTab(page, 'Picture');
  await choose(page, 'Size', 0);
  await choose(page, 'Export', `all ${VIEW_TABS.length} views`);
  await addLink(page);
  await expectAccessible(page);
  const files = unzipSync(await downloadFile(page, 'SVG'));
  expect(Object.keys(files)).toEqual(VIEW_TABS.map(({ id }, i) => `${i + 1}-${id}.svg`));
  for (const [i, { title }] of VIEW_TABS.entries()) {
    const svg = await readSvg(page, strFromU8(Object.values(files)[i]!));
    expect(svg.title).toContain(title);
    expect(svg.source).toContain('#v1.');
    expect(svg.text).toMatch(/simulated/i);
    expect(svg.marks).toBeGreaterThan(20);
  }
  await expect(
    page.getByText(`${VIEW_TABS.length} pictures saved in one ZIP file.`).first(),
  ).toBeVisible();
  await expect(shareDialog(page).getByRole('button', { name: 'SVG' })).toBeFocused();
  const [first] = Object.values(unzipSync(await downloadFile(page, 'PNG')));
  expect(readPng(Buffer.from(first!)).width).toBeGreaterThan(600);
  await page.keyboard.press('Escape');
  await expect(viewTab(page, 'Metrics')).toHaveAttribute('aria-selected', 'true');
  await expect(page).toHaveURL(url);
  expect(await page.evaluate(() => history.length)).toBe(entries);
});

test('exporting all views skips a view that fails to load, and reports it', async ({
  page,
  pageErrors,
}) => {
  test.slow();
  await page.route('**/assets/lab-view-*.js', (route) => route.abort());
  await openWarmedUpRun(page);
  await openTab(page, 'Picture');
  await choose(page, 'Export', `all ${VIEW_TABS.length} views`);
  const names = Object.keys(unzipSync(await downloadFile(page, 'SVG')));
  expect(names).toHaveLength(VIEW_TABS.length - 1);
  await expect(page.getByText(/ZIP file\. Lab could not be drawn/).first()).toBeVisible();
  expect(pageErrors.filter((each) => !/Failed to|lab-view/.test(each))).toEqual([]);
  pageErrors.length = 0;
});

test('a shared link opens paused in another browser, with the same time, view and state', async ({
  page,
  context,
  openInNewContext,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openWarmedUpRun(page);
  await chooseMenuItem(page, /^Storage node C1/, /^Inspect$/);
  await viewTab(page, 'Log').click();
  await openTab(page, 'Link');
  const copy = shareDialog(page).getByRole('button', { name: 'Copy link' });
  await withTimersHeld(page, async () => {
    await copy.click();
    await expect(
      shareDialog(page).getByRole('button', { name: 'Copied', exact: true }),
    ).toBeVisible();
  });
  const link = await shareDialog(page).getByRole('textbox', { name: 'Link' }).inputValue();
  const other = await openInNewContext(link);
  expect(await readFingerprint(other)).toEqual(await readFingerprint(page));
  await expect(viewTab(other, 'Log')).toHaveAttribute('aria-selected', 'true');
  await expect(other.getByRole('heading', { name: 'C1' })).toBeVisible();
  await expect(other.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  // The button's label changes back from "Copied" after a delay.
  await expect(copy).toBeVisible();
});

test('pressing S in the Share dialog toggles the QR code', async ({ page }) => {
  await openWarmedUpRun(page);
  await page.evaluate(namePublicSite, PUBLIC_SITE);
  await page.keyboard.press('s');
  const code = shareDialog(page).getByRole('img', { name: 'QR code of the link' });
  await expect(shareDialog(page).getByRole('button', { name: 'Copy link' })).toBeFocused();
  await page.keyboard.press('s');
  await expect(code.locator('svg')).toBeVisible();
  expect((await code.locator('svg').boundingBox())?.height).toBeGreaterThan(
    0.6 * page.viewportSize()!.height,
  );
  const close = await shareDialog(page).getByRole('button', { name: 'Close' }).boundingBox();
  expect(close?.height).toBeGreaterThanOrEqual(44);
  await expectAccessible(page);
  await page.keyboard.press('s');
  await expect(code).toHaveCount(0);
});

test('Copy picture puts a PNG on the clipboard', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openWarmedUpRun(page);
  await openTab(page, 'Picture');
  await shareDialog(page).getByRole('button', { name: 'Copy picture' }).click();
  await expect(page.getByText('Picture copied').first()).toBeVisible();
  const types = await page.evaluate(async () =>
    (await navigator.clipboard.read()).flatMap((item) => item.types),
  );
  expect(types).toEqual(['image/png']);
});

test('the dialog is accessible in every tab and theme, and fits the smallest phone', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 320, height: 568 });
  await openWarmedUpRun(page);
  for (const name of ['Link', 'Picture', 'Data', 'Web page'] as const) {
    await openTab(page, name);
    if (name === 'Picture') {
      await expandRow(page, /^Preview/);
      await expect(shareDialog(page).getByRole('img')).toBeVisible();
    }
    const overflowPx = await evaluateWhenSettled(
      page,
      () => document.documentElement.scrollWidth - innerWidth,
    );
    expect(overflowPx).toBeLessThanOrEqual(0);
    await expectAccessibleInBothThemes(page);
  }
});

test('replacing a preview that is still loading causes no error', async ({ page }) => {
  await openWarmedUpRun(page, { id: 'first-write' });
  await openTab(page, 'Picture');
  await expandRow(page, /^Background/);
  await expandRow(page, /^Preview/);
  await shareDialog(page).evaluate(
    (dialog) =>
      new Promise<void>((resolve) => {
        let replaced = 0;
        const replace = () => {
          if (!dialog.querySelector('img')) return;
          if (++replaced > 8) resolve();
          else dialog.querySelector<HTMLElement>('#share-image-panel [type=checkbox]')!.click();
        };
        new MutationObserver(replace).observe(dialog, {
          attributeFilter: ['src'],
          childList: true,
          subtree: true,
        });
        replace();
      }),
  );
  await expect(shareDialog(page).getByRole('img')).toBeVisible();
});
