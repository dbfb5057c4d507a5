/**
 * Renders the cluster view's reference frames into `shots/` with the real painter, at three sizes
 * and in both themes.
 * `npx tsx scripts/screenshots/reference-frames.ts [part of a name] [--extremes | --time]`
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { build } from 'vite';
import { renderSceneSvg } from '../../src/graphics/render/svg-painter.ts';
import { findBrowser } from '../setup/browser.mjs';

const SIZES = [
  [792, 640],
  [724, 507],
  [358, 412],
] as const;
const THEMES = ['dark', 'light'] as const;
const EXTREME_SIZES = [
  [1200, 860],
  [320, 360],
] as const;
const FRAME_NAMES = [
  '1-first-write',
  '2-zone-down',
  '3-page-rebuild',
  '4-states',
  '5-crowd',
  '6-recovering',
  '7-promoting',
  '8-zombie',
  '9-membership',
  '10-troubles',
  '11-all-groups',
];
const OUTPUT_DIR = 'shots';

const FONTS = {
  '/inter.woff2': 'inter/files/inter-latin-wght-normal.woff2',
  '/mono.woff2': 'jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2',
} as const;

const HTML = `<!doctype html><meta charset="utf-8"><style>
@font-face{font-family:"Inter Variable";src:url(/inter.woff2);font-weight:100 900}
@font-face{font-family:"JetBrains Mono Variable";src:url(/mono.woff2);font-weight:100 800}
body{margin:0}</style><body><script src="/page.js"></script>`;

async function bundle(): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      lib: {
        entry: 'scripts/screenshots/reference-frames-page.ts',
        formats: ['iife'],
        name: 'plates',
      },
    },
  });
  const [first] = [result].flat();
  const chunk = first && 'output' in first ? first.output[0] : undefined;
  return chunk?.code ?? '';
}

function serve(script: string) {
  const server = createServer(async (request, response) => {
    const path = request.url ?? '/';
    if (path === '/page.js') return response.end(script);
    const font = FONTS[path as keyof typeof FONTS];
    if (font) return response.end(await readFile(join('node_modules/@fontsource-variable', font)));
    response.setHeader('content-type', 'text/html');
    return response.end(HTML);
  });
  return new Promise<{ url: string; close: () => void }>((done) => {
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      const port = typeof address === 'object' && address ? address.port : 0;
      done({ url: `http://127.0.0.1:${port}/`, close: () => server.close() });
    });
  });
}

function* drawRequests(includeExtremes: boolean) {
  for (const frameName of FRAME_NAMES) {
    for (const [widthPx, heightPx] of includeExtremes ? [...SIZES, ...EXTREME_SIZES] : SIZES) {
      for (const theme of THEMES) yield { frameName, theme, widthPx, heightPx };
    }
  }
}

async function captureScreenshots(
  page: Page,
  nameFilter: string,
  includeExtremes: boolean,
): Promise<void> {
  for (const request of drawRequests(includeExtremes)) {
    const { frameName, theme, widthPx, heightPx } = request;
    const name = `${frameName}-${widthPx}-${theme}`;
    if (!name.includes(nameFilter)) continue;
    const scene = await page.evaluate((drawRequest) => window.draw(drawRequest), request);
    await page.setViewportSize({ width: widthPx, height: heightPx });
    await page.screenshot({ path: join(OUTPUT_DIR, `${name}.png`) });
    writeFileSync(join(OUTPUT_DIR, `${name}.svg`), renderSceneSvg(scene));
    console.log(name);
  }
}

async function printFrameTimes(page: Page): Promise<void> {
  for (const flights of [20, 60, 400]) {
    for (const events of [false, true]) {
      const [buildMs, paintMs] = await page.evaluate(([n, on]) => window.time(n, on), [
        flights,
        events,
      ] as const);
      const label = `${flights} flights${events ? ', one event per frame' : ''}`;
      console.log(`${label}: build ${buildMs.toFixed(2)} ms, paint ${paintMs.toFixed(2)} ms`);
    }
  }
}

async function main(): Promise<void> {
  const [nameFilter = ''] = process.argv.slice(2).filter((arg) => !arg.startsWith('--'));
  mkdirSync(OUTPUT_DIR, { recursive: true });
  // Screenshots are generated output and are not checked in.
  writeFileSync(join(OUTPUT_DIR, '.gitignore'), '*\n');
  const server = await serve(await bundle());
  const executablePath = findBrowser();
  const browser = await chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu'],
  });
  const page = await browser.newPage({ deviceScaleFactor: 2 });
  page.on('pageerror', (error) => console.error(error.message));
  await page.goto(server.url);
  if (process.argv.includes('--time')) {
    await printFrameTimes(page);
  } else {
    await captureScreenshots(page, nameFilter, process.argv.includes('--extremes'));
  }
  await browser.close();
  server.close();
}

await main();
