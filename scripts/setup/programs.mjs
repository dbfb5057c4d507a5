/** Finds, runs and installs programs, for the scripts that fetch browsers. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const isRoot = process.getuid?.() === 0;
const RELEASE = '/etc/os-release';
export const isDebian = existsSync(RELEASE) && /^ID=debian$/m.test(readFileSync(RELEASE, 'utf8'));
export const inCi = Boolean(process.env['CI']);

/** @param {string[]} names */
export const onPath = (names) =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((path) => existsSync(path));

/** @param {string[]} command */
export function run([program = '', ...rest]) {
  console.log(`Trying: ${[program, ...rest].join(' ')}`);
  const { status } = spawnSync(program, rest, {
    stdio: ['ignore', 'inherit', 'inherit'],
    shell: process.platform === 'win32',
  });
  return status === 0;
}

/**
 * @param {string[]} args
 * @param {string[]} asRoot a command prefix that gains root, if the process lacks it
 */
export function aptInstall(args, asRoot = []) {
  if (run([...asRoot, 'apt-get', 'update'])) run([...asRoot, 'apt-get', 'install', '-y', ...args]);
}

/**
 * Whether Node was started with this module, which may also be imported.
 * @param {string} url
 */
export function isMain(url) {
  const script = process.argv[1];
  return script !== undefined && realpathSync(script) === fileURLToPath(url);
}
