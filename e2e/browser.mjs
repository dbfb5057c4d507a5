/**
 * Finds a Chromium for the browser tests, and installs one when there is none.
 * `node e2e/browser.mjs` prints what it settled on; playwright.config.ts imports `findTestBrowser`.
 */
import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { aptInstall, isMain, mayInstall, onPath, run } from './programs.mjs';

/** Program and Debian package: Chromium without its window, in which the journeys take a fifth less time. */
const SHELL = 'chromium-headless-shell';
const names = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
const usualPlaces = [
  '/usr/lib/chromium/chromium',
  '/snap/bin/chromium',
  '/opt/google/chrome/chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
];

/**
 * The whole browser, as people have it: for what is measured and pictured.
 * @returns {string | undefined}
 */
export function findBrowser() {
  const chosen = process.env['CHROMIUM'];
  if (chosen) return chosen;
  return onPath(names) ?? [...usualPlaces, chromium.executablePath()].find(existsSync);
}

export const findTestBrowser = () => process.env['CHROMIUM'] || (onPath([SHELL]) ?? findBrowser());

function installBrowser() {
  if (run(['npx', 'playwright', 'install', 'chromium'])) return;
  if (process.platform === 'linux') aptInstall(['chromium']);
}

function main() {
  if (mayInstall && !process.env['CHROMIUM'] && !onPath([SHELL])) aptInstall(['chromium', SHELL]);
  if (!findTestBrowser()) {
    console.log('No Chromium found; installing one for the browser tests.');
    installBrowser();
  }
  const found = findTestBrowser();
  if (!found || !existsSync(found)) {
    console.error(
      found
        ? `CHROMIUM names ${found}, which does not exist.`
        : 'No Chromium could be found or installed. Install Chromium or Google Chrome, or set CHROMIUM to its path, then try again.',
    );
    process.exit(1);
  }
  console.log(`Browser for the tests: ${found}`);
}

if (isMain(import.meta.url)) main();
