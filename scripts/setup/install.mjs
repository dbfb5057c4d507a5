/**
 * Runs `npm ci` if node_modules does not match the lock file. This script runs before `npm start`
 * and `npm test`, so it may import only Node's built-in modules.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {{ version?: string, optional?: boolean, link?: boolean }} Installed */

// Not `import.meta.dirname`, so that an old Node gets as far as the message below.
const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/**
 * @param {string} path
 * @returns {Record<string, Installed>}
 */
const packagesIn = (path) => JSON.parse(readFileSync(join(root, path), 'utf8')).packages;

function isUpToDate() {
  if (!existsSync(join(root, 'node_modules/.package-lock.json'))) return false;
  const installed = packagesIn('node_modules/.package-lock.json');
  return Object.entries(packagesIn('package-lock.json')).every(
    ([path, { version, optional }]) =>
      path === '' || optional || installed[path]?.version === version,
  );
}

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Node 26 or newer is needed; this is ${process.versions.node}. See nodejs.org.`);
  process.exit(1);
}
if (!isUpToDate()) {
  console.log('Installing packages …');
  const { status } = spawnSync('npm', ['ci', '--include=dev'], {
    cwd: root,
    stdio: 'inherit',
    shell: process.platform === 'win32',
  });
  if (status !== 0) {
    console.error('npm could not install the packages. Check the network, then try again.');
    process.exit(1);
  }
}
