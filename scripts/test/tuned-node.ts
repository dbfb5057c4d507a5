/**
 * `node scripts/test/tuned-node.ts [--low-priority] SCRIPT ARGS…` runs a script with the tests' V8
 * flags, which NODE_OPTIONS does not accept. At low priority, it uses the time that tests leave idle.
 */
import { spawnSync } from 'node:child_process';
import { constants, getPriority, setPriority } from 'node:os';
import { NODE_V8_FLAGS } from './v8-flags.ts';

const args = process.argv.slice(2);
if (args[0] === '--low-priority') {
  args.shift();
  // A higher number is a lower priority, and only root may raise a priority.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
}
const { status } = spawnSync(process.execPath, [...NODE_V8_FLAGS, ...args], { stdio: 'inherit' });
process.exitCode = status ?? 1;
