/** `npm test`: runs the stages that fail most often first, and stops after one that fails. */
import { inCi } from '../setup/programs.mjs';
import { run, runBrowserTests, runInBackground } from './stages.mjs';

const browserInstall = runInBackground('node scripts/setup/browser.mjs');

// Neither the linters nor the build keep two cores busy on their own.
const checks = await Promise.all([
  run('npm run lint'),
  runInBackground('npm run test:size && npm run test:css'),
]);

async function testInChromium() {
  if (await browserInstall)
    return runBrowserTests('--project=Chromium', '--test-list-invert=e2e/slow-tests.txt');
  // Unless a browser was asked for, `npm test` must work with just Node and npm, because installing
  // one may need root.
  process.on('exit', () => console.error('The end-to-end tests did NOT run.'));
  return !inCi && !process.env['CHROMIUM'];
}

const passed =
  checks.every(Boolean) &&
  (await run('npm run test:unit')) &&
  (await testInChromium()) &&
  (await run('npm run fuzz -- --seeds 1..240'));
// `process.exit` could interrupt the browser's installation.
process.exitCode = passed ? 0 : 1;
