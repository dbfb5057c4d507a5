/**
 * Finds Chromium for the browser tests, and installs it if it is missing.
 * `node scripts/setup/browser.mjs` prints the selected executable; playwright.config.ts imports
 * `findTestBrowser`. With `--optional [COMMAND]`, it then runs the command, or skips it if there is no
 * browser: installing one may need root, and `npm test` must work with just Node and npm.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { aptInstall, findOnPath, inCi, isDebian, isRoot, runCommand } from './programs.mjs';

/**
 * The name of the executable and Debian package of headless Chromium, which runs the end-to-end
 * tests in 20% less time.
 */
const HEADLESS_SHELL = 'chromium-headless-shell';
/** Chromium only recommends its fonts, and recommended packages are not installed. */
const APT_PACKAGES = ['chromium', 'fonts-liberation'];
const executableNames = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
const commonPaths = [
  '/usr/lib/chromium/chromium',
  '/snap/bin/chromium',
  '/opt/google/chrome/chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
];

/**
 * Returns the path of a full Chromium or Chrome, as opposed to the headless shell. Benchmarks and
 * screenshots use it so that they match what users run.
 * @returns {string | undefined}
 */
export function findBrowser() {
  const override = process.env['CHROMIUM'];
  if (override) return override;
  return (
    findOnPath(executableNames) ?? [...commonPaths, chromium.executablePath()].find(existsSync)
  );
}

export const findTestBrowser = () =>
  process.env['CHROMIUM'] || (findOnPath([HEADLESS_SHELL]) ?? findBrowser());

/**
 * True if the browser starts. The build that Playwright downloads needs system libraries that a
 * minimal Linux lacks.
 */
const canLaunch = (/** @type {string} */ path) =>
  process.platform !== 'linux' || spawnSync(path, ['--version']).status === 0;

/**
 * Installs Chromium if it is missing: with apt-get when running as root, otherwise into the user's
 * Playwright cache. Never uses sudo.
 * @returns {boolean} true if a working Chromium is available
 */
function ensureBrowser() {
  const override = process.env['CHROMIUM'];
  if (override && !existsSync(override)) {
    console.error(`CHROMIUM is set to ${override}, which does not exist.`);
    process.exit(1);
  }
  if (isRoot && isDebian && !override && !findOnPath([HEADLESS_SHELL]))
    aptInstall([...APT_PACKAGES, HEADLESS_SHELL]);
  if (!findTestBrowser()) {
    console.log('No Chromium found; installing one for the browser tests.');
    const downloaded = runCommand(['npx', 'playwright', 'install', 'chromium']);
    if (!downloaded && isRoot && process.platform === 'linux') aptInstall(APT_PACKAGES);
  }
  const found = findTestBrowser();
  if (!found || (found === chromium.executablePath() && !canLaunch(found))) {
    console.error(
      'No working Chromium could be found or installed. Install Chromium or Google Chrome, or set CHROMIUM to its path, then try again.',
    );
    return false;
  }
  console.log(`Browser for the tests: ${found}`);
  return true;
}

/** @returns {boolean} true on success */
function main() {
  const [option, ...command] = process.argv.slice(2);
  if (ensureBrowser()) return command.length === 0 || runCommand(command);
  if (option !== '--optional' || inCi) return false;
  console.log('Skipping the end-to-end tests.');
  return true;
}

if (import.meta.main && !main()) process.exit(1);
