/** The last step of `npm test`: runs the end-to-end tests that slow-tests.txt does not list, in Chromium. */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { ensureBrowser } from '../setup/browser.mjs';
import { inCi } from '../setup/programs.mjs';

if (!ensureBrowser()) {
  // A missing browser is a failure only in CI. Locally, `npm test` must work with just Node and
  // npm, and installing a browser may need root.
  console.error('The end-to-end tests did NOT run.');
  process.exit(inCi ? 1 : 0);
}

const playwright = createRequire(import.meta.url).resolve('@playwright/test/cli');
const fastSet = ['--project=Chromium', '--test-list-invert=e2e/slow-tests.txt'];
const { status } = spawnSync(
  process.execPath,
  [playwright, 'test', ...fastSet, ...process.argv.slice(2)],
  { stdio: 'inherit' },
);
process.exit(status ?? 1);
