import { defineConfig } from '@playwright/test';
import { LAPTOP } from './e2e/viewport-sizes.ts';
import { findTestBrowser } from './scripts/setup/browser.mjs';
import { installedOtherBrowsers } from './scripts/setup/other-browsers.mjs';
import { CHROMIUM_V8_FLAGS } from './scripts/test/v8-flags.ts';

const port = Number(process.env['E2E_PORT'] ?? 4174);
const inCi = Boolean(process.env['CI']);
const baseURL = `http://127.0.0.1:${port}`;
// The browser version is not pinned. Any installed one works, because the tests assert behavior
// rather than pixels.
const executablePath = findTestBrowser();
// Playwright would compile the slow files, and much of the app with them, before it left them out.
const leftOut = process.argv.includes('--grep-invert=slow.spec') ? ['**/*.slow.spec.ts'] : [];

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  fullyParallel: true,
  forbidOnly: inCi,
  // On two cores, a third worker uses the time that the others spend waiting for frames and timers.
  workers: 3,
  // Long timeouts keep tests from failing on a busy machine, and do not slow down passing tests.
  timeout: 300_000,
  expect: { timeout: 30_000 },
  reporter: [['list']],
  use: {
    baseURL,
    // Most tests cover the workbench. Stored settings that predate the sandbox make the app
    // open the workbench directly.
    storageState: {
      cookies: [],
      origins: [{ origin: baseURL, localStorage: [{ name: 'redoscope:settings', value: '{}' }] }],
    },
    viewport: LAPTOP,
    deviceScaleFactor: 1,
    // Otherwise a service worker installed by one test could serve cached files to the next.
    serviceWorkers: 'block',
    // Tracing slows every test by about 20%, even if it passes. Use `--trace on` when you need a
    // trace.
    trace: 'off',
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--in-process-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--force-color-profile=srgb',
        `--js-flags=${CHROMIUM_V8_FLAGS.join(' ')}`,
      ],
    },
  },
  projects: [
    // Firefox and WebKit run first. Each runs its tests serially in one window, because launching
    // these browsers takes seconds.
    ...installedOtherBrowsers().map((name) => ({
      name,
      testDir: 'e2e/browsers',
      fullyParallel: false,
    })),
    { name: 'Chromium', testIgnore: ['e2e/browsers/**', ...leftOut] },
  ],
  webServer: {
    command: `npx vite preview --config e2e/preview.config.ts --port ${port}`,
    url: baseURL,
    reuseExistingServer: !inCi,
  },
});
