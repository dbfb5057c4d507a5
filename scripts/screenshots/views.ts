/**
 * Captures every view of the built app into `shots/`, at three sizes and in both themes.
 * `node scripts/screenshots/views.ts [part of a name]`
 */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { VIEW_TABS, type ViewTab } from '../../src/app/store/views.ts';
import { findBrowser } from '../setup/browser.mjs';

const SIZES = [
  [1440, 900],
  [1280, 720],
  [390, 844],
] as const;
const THEMES = ['dark', 'light'] as const;
const OUTPUT_DIR = 'shots';

/** The color vision deficiencies that Chromium can emulate. */
const VISION_DEFICIENCIES = ['protanopia', 'deuteranopia', 'tritanopia', 'achromatopsia'] as const;

/** A screenshot to take of the running app. */
interface Shot {
  readonly name: string;
  readonly view: ViewTab;
  /** The name of the preset or demo to open. */
  readonly source: string;
  /** The color vision deficiency to emulate, if any. */
  readonly vision?: (typeof VISION_DEFICIENCIES)[number];
  /** Runs just before the screenshot is taken. */
  readonly prepare?: (page: Page) => Promise<void>;
}

const COMMON_SHOTS: readonly Pick<Shot, 'name' | 'source' | 'prepare'>[] = [
  { name: 'busy', source: 'busy', prepare: (page) => seek(page, 310_400) },
  { name: 'zone-and-one', source: 'zone-and-one' },
];

/** Screenshots that are taken in only one view. */
const VIEW_SPECIFIC_SHOTS: readonly Shot[] = [
  { name: 'failover', view: 'cluster', source: 'failover' },
  { name: 'crash-recovery', view: 'log', source: 'crash-recovery' },
  {
    name: 'palette',
    view: 'cluster',
    source: 'busy',
    prepare: (page) => pressKey(page, 'ControlOrMeta+k'),
  },
  { name: 'help', view: 'cluster', source: 'busy', prepare: (page) => pressKey(page, '?') },
  { name: 'share', view: 'cluster', source: 'busy', prepare: (page) => pressKey(page, 's') },
];

const pressKey = (page: Page, key: string): Promise<void> => page.keyboard.press(key);
const seek = (page: Page, timeUs: number): Promise<void> =>
  page.evaluate((us) => window.redoscope?.seek(us), timeUs);

const shots: readonly Shot[] = [
  ...VIEW_TABS.flatMap(({ id }) => COMMON_SHOTS.map((moment) => ({ ...moment, view: id }))),
  ...VIEW_SPECIFIC_SHOTS,
  ...VISION_DEFICIENCIES.flatMap((vision) =>
    (['cluster', 'log', 'spacetime'] as const).map((view) => ({
      name: vision,
      view,
      vision,
      source: 'zone-and-one',
    })),
  ),
];

async function captureShot(browser: Browser, url: string, shot: Shot): Promise<void> {
  for (const [width, height] of SIZES) {
    for (const colorScheme of THEMES) {
      const context = await browser.newContext({
        viewport: { width, height },
        colorScheme,
        hasTouch: width < 768,
      });
      const page = await context.newPage();
      page.on('pageerror', (error) => console.error(`${shot.name}: ${error.message}`));
      await page.goto(url);
      await page.evaluate(() => window.redoscope?.ready);
      await page.evaluate(async (source) => {
        await window.redoscope?.open(source);
        await window.redoscope?.pause();
      }, shot.source);
      await pressKey(page, String(1 + VIEW_TABS.findIndex(({ id }) => id === shot.view)));
      if (shot.vision) {
        const browser = await context.newCDPSession(page);
        await browser.send('Emulation.setEmulatedVisionDeficiency', { type: shot.vision });
      }
      await shot.prepare?.(page);
      // Wait for animations to finish.
      await page.waitForTimeout(900);
      await page.screenshot({
        path: join(OUTPUT_DIR, `view-${nameOf(shot)}-${width}-${colorScheme}.png`),
      });
      await context.close();
    }
  }
  console.log(nameOf(shot));
}

const nameOf = ({ view, name }: Shot): string => `${view}-${name}`;

async function main(): Promise<void> {
  const nameFilter = process.argv[2] ?? '';
  mkdirSync(OUTPUT_DIR, { recursive: true });
  // Screenshots are generated output and are not checked in.
  writeFileSync(join(OUTPUT_DIR, '.gitignore'), '*\n');
  using folder = mkdtempDisposableSync(join(tmpdir(), 'redoscope-shots-'));
  const outDir = folder.path;
  await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  const server = await preview({ logLevel: 'error', build: { outDir }, preview: { port: 4_190 } });
  const executablePath = findBrowser();
  const browser = await chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--force-color-profile=srgb'],
  });
  try {
    const url = server.resolvedUrls?.local[0] ?? '';
    for (const shot of shots.filter((each) => nameOf(each).includes(nameFilter)))
      await captureShot(browser, url, shot);
  } finally {
    await browser.close();
    await server.close();
  }
}

await main();
