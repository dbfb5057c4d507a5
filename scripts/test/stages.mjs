/** Runs the stages of `npm test` and `npm run test:slow`. An npm script cannot overlap commands on Windows. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';

/**
 * Prints a stage's result and duration when its process ends.
 * @param {string} name
 * @param {import('node:child_process').ChildProcess} child
 * @returns {Promise<boolean>} true if the stage passed
 */
async function report(name, child) {
  const startMs = performance.now();
  const [status] = await once(child, 'close');
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  console.log(`${status === 0 ? 'Passed' : 'FAILED'} in ${seconds} s: ${name}`);
  return status === 0;
}

/** @param {string} command */
export const run = (command) => report(command, spawn(command, { shell: true, stdio: 'inherit' }));

/**
 * Like `run`, but holds the output until the command ends, so that it is printed in one piece.
 * @param {string} command
 */
export function runInBackground(command) {
  const child = spawn(command, { shell: true, stdio: ['ignore', 'pipe', 'pipe'] });
  /** @type {Buffer[]} */
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => output.push(data));
  child.on('close', () => process.stdout.write(Buffer.concat(output)));
  return report(command, child);
}

/**
 * Runs Playwright with `options`, followed by the arguments of the npm script.
 * @param {string[]} options
 */
export function runBrowserTests(...options) {
  const playwright = createRequire(import.meta.url).resolve('@playwright/test/cli');
  const args = [playwright, 'test', ...options, ...process.argv.slice(2)];
  return report('end-to-end tests', spawn(process.execPath, args, { stdio: 'inherit' }));
}
