/** Helpers that find, run and install programs, shared by the scripts that install browsers. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export const isRoot = process.getuid?.() === 0;
const OS_RELEASE_PATH = '/etc/os-release';
export const isDebian =
  existsSync(OS_RELEASE_PATH) && /^ID=debian$/m.test(readFileSync(OS_RELEASE_PATH, 'utf8'));
export const inCi = Boolean(process.env['CI']);

/** @param {string[]} names */
export const findOnPath = (names) =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((path) => existsSync(path));

/** @param {string[]} command */
export function runCommand([program = '', ...rest]) {
  console.log(`Trying: ${[program, ...rest].join(' ')}`);
  const { status } = spawnSync(program, rest, {
    stdio: ['ignore', 'inherit', 'inherit'],
    shell: process.platform === 'win32',
  });
  return status === 0;
}

/**
 * @param {string[]} args
 * @param {string[]} sudoPrefix a command prefix that gains root, if the process lacks it
 */
export function aptInstall(args, sudoPrefix = []) {
  if (runCommand([...sudoPrefix, 'apt-get', 'update']))
    runCommand([...sudoPrefix, 'apt-get', 'install', '-y', '--no-install-recommends', ...args]);
}
