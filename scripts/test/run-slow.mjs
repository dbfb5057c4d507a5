/** `npm run test:slow:prebuilt`: runs the slow sets against the build in `dist`, and stops after one that fails. */
import { run, runBrowserTests, runInBackground } from './stages.mjs';

const browserInstall = runInBackground('npm run setup:browsers');

const passed =
  (await run('npm run test:slow:unit')) &&
  (await browserInstall) &&
  (await runBrowserTests('--test-list=e2e/slow-tests.txt')) &&
  (await run('npm run test:slow:fuzz'));
// `process.exit` could interrupt the browsers' installation.
process.exitCode = passed ? 0 : 1;
