import { defineConfig } from '@playwright/test';
import { findTestBrowser } from './scripts/setup/browser.mjs';
import { installedOtherBrowsers } from './scripts/setup/other-browsers.mjs';

const port = Number(process.env['E2E_PORT'] ?? 4174);
const inCi = Boolean(process.env['CI']);
const baseURL = `http://127.0.0.1:${port}`;
// Not pinned, so that the browser that is there will do: tests assert behaviour, never pixels.
const executablePath = findTestBrowser();

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  fullyParallel: true,
  forbidOnly: inCi,
  workers: 2,
  // Patience costs nothing where tests pass, and a busy machine is no failure.
  timeout: 300_000,
  expect: { timeout: 30_000 },
  reporter: [['list']],
  use: {
    baseURL,
    // Most tests are of the workbench: it opens where settings were kept before there was a simple stage.
    storageState: {
      cookies: [],
      origins: [{ origin: baseURL, localStorage: [{ name: 'redoscope:settings', value: '{}' }] }],
    },
    viewport: { width: 1440, height: 900 },
    deviceScaleFactor: 1,
    // A new window costs more than most tests. Being offline and permissions are not taken back between them.
    reuseContext: true,
    // What one test has kept in the browser must not answer in place of the server in the next.
    serviceWorkers: 'block',
    // Recording costs every test a fifth more, whether it fails or not: `--trace on` records where one is wanted.
    trace: 'off',
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--force-color-profile=srgb',
      ],
    },
  },
  projects: [
    // First, and each in one window: starting one takes seconds.
    ...installedOtherBrowsers().map((name) => ({
      name,
      testDir: 'e2e/browsers',
      fullyParallel: false,
    })),
    { name: 'Chromium', testIgnore: 'e2e/browsers/**' },
  ],
  webServer: {
    command: `npx vite preview --port ${port} --strictPort`,
    url: baseURL,
    reuseExistingServer: !inCi,
  },
});
