/**
 * Finds Firefox and WebKit for the end-to-end tests in e2e/browsers, and installs them on Debian if
 * they are missing. `node scripts/setup/other-browsers.mjs` prints which are available;
 * playwright.config.ts imports `installedOtherBrowsers`.
 */
import { aptInstall, findOnPath, inCi, isDebian, isRoot } from './programs.mjs';

/** The executables that each browser needs, and the Debian packages that provide them. */
const REQUIREMENTS = {
  Firefox: { programs: ['firefox-esr'], packages: ['firefox-esr'] },
  WebKit: { programs: ['WebKitWebDriver', 'Xvfb'], packages: ['webkit2gtk-driver', 'xvfb'] },
};

const missingBrowsers = () =>
  Object.entries(REQUIREMENTS).filter(
    ([, { programs }]) => !programs.every((name) => findOnPath([name])),
  );

/** Returns the names of the browsers whose executables are all installed. */
export const installedOtherBrowsers = () =>
  Object.keys(REQUIREMENTS).filter((name) => !missingBrowsers().some(([each]) => each === name));

function main() {
  const isRequired = isDebian && inCi;
  const packages = () => missingBrowsers().flatMap(([, needs]) => needs.packages);
  if (missingBrowsers().length > 0 && isDebian && (isRoot || inCi))
    aptInstall(packages(), isRoot ? [] : ['sudo', '-n']);
  if (missingBrowsers().length === 0) {
    console.log(`Cross-browser tests also run in: ${installedOtherBrowsers().join(', ')}`);
    return;
  }
  const names = missingBrowsers().map(([name]) => name);
  const missingText = `${names.join(' and ')} (on Debian: apt-get install ${packages().join(' ')})`;
  if (isRequired) {
    console.error(`Could not install ${missingText}.`);
    process.exit(1);
  }
  console.log(`Skipping the cross-browser tests in ${missingText}.`);
}

if (import.meta.main) main();
