/**
 * Finds Firefox and WebKit for the journeys in e2e/browsers, and on Debian installs what is missing.
 * `node scripts/setup/other-browsers.mjs` prints what it settled on; playwright.config.ts imports `otherBrowsers`.
 */
import { aptInstall, inCi, isDebian, isMain, isRoot, onPath } from './programs.mjs';

/** The programs that each needs, and the packages in which Debian has them. */
const NEEDS = {
  Firefox: { programs: ['firefox-esr'], packages: ['firefox-esr'] },
  WebKit: { programs: ['WebKitWebDriver', 'Xvfb'], packages: ['webkit2gtk-driver', 'xvfb'] },
};

const missing = () =>
  Object.entries(NEEDS).filter(([, { programs }]) => !programs.every((name) => onPath([name])));

/** Those that are here. */
export const otherBrowsers = () =>
  Object.keys(NEEDS).filter((name) => !missing().some(([each]) => each === name));

function main() {
  const mustHave = isDebian && inCi;
  const packages = () => missing().flatMap(([, needs]) => needs.packages);
  if (missing().length > 0 && isDebian && (isRoot || inCi))
    aptInstall(['--no-install-recommends', ...packages()], isRoot ? [] : ['sudo', '-n']);
  if (missing().length === 0) {
    console.log(`The main journeys also in: ${otherBrowsers().join(', ')}`);
    return;
  }
  const names = missing().map(([name]) => name);
  const lack = `${names.join(' and ')} (on Debian: apt-get install ${packages().join(' ')})`;
  if (mustHave) {
    console.error(`Could not be installed: ${lack}.`);
    process.exit(1);
  }
  console.log(`Left out: the journeys in ${lack}.`);
}

if (isMain(import.meta.url)) main();
