/**
 * Runs random sequences of user actions without a browser: `node scripts/test/fuzz.ts ui --seed 1 --count 1000`.
 * With `--modes`, they cross the modes.
 */
import { setImmediate } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { openAppDriver } from '../../src/tests/consistency/sequences/app-driver.testkit.ts';
import { commandSequence } from '../../src/tests/consistency/sequences/commands.testkit.ts';
import { modeSequence } from '../../src/tests/consistency/sequences/mode-commands.testkit.ts';
import { Survey } from '../../src/tests/consistency/sequences/survey.testkit.ts';

const PROGRESS_INTERVAL = 500;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '1000' },
    modes: { type: 'boolean', default: false },
  },
});
const [firstSeed, count] = [Number(values.seed), Number(values.count)];
if (!Number.isInteger(firstSeed) || !Number.isInteger(count) || count < 1) {
  console.error('--seed must be an integer, and --count a positive integer.');
  process.exit(2);
}

// The bundle contains every lazily loaded module, so an import resolves before the next task.
const survey = new Survey(
  () => openAppDriver(setImmediate, '', values.modes),
  values.modes ? modeSequence : commandSequence,
);
for (let done = 1; done <= count; done++) {
  const seed = firstSeed + done - 1;
  for (const kind of await survey.run(seed)) console.error(`Seed ${seed}: ${kind}`);
  if (done % PROGRESS_INTERVAL === 0 || done === count) {
    const cpuSeconds = Math.round(process.cpuUsage().user / 1e6);
    console.log(
      `${done} of ${count} sequences, ${survey.actionCount} actions, ${cpuSeconds} s of CPU`,
    );
  }
}
const command = `node scripts/test/fuzz.ts ui${values.modes ? ' --modes' : ''}`;
const report = await survey.report((seed) => `${command} --seed ${seed} --count 1`);
console.log(report || 'No faults.');
process.exitCode = report ? 1 : 0;
