/**
 * `npm run test:recovery`: kills a real MySQL server under load with three sizes of redo log, and
 * prints the table of docs/model.md. It needs Linux, and `mysqld` 8.0.30 or later on `PATH`.
 *
 * It fails if a restart loses a commit. It asserts no times, because they belong to the machine.
 */
import assert from 'node:assert/strict';
import { availableParallelism, loadavg } from 'node:os';
import { extent, median, range } from 'd3-array';
import { requireMysqlVersion } from '../mysql-server.ts';
import { Workspace } from '../workspace.ts';
import {
  type CrashResult,
  crashUnderLoad,
  LOAD_SECONDS,
  startLoadedServer,
} from './crash-trial.ts';

const ROUNDS = 3;

const format = (value = Number.NaN): string =>
  value.toLocaleString('en-US', { maximumSignificantDigits: 2 });

const formatSpread = (values: readonly number[]): string =>
  `${format(median(values))} (${extent(values).map(format).join('–')})`;

const version = requireMysqlVersion();
const loadBefore = loadavg()[0]?.toFixed(1);
console.error(`Starting MySQL ${version} …`);
const workspace = new Workspace();
await workspace.installClients();
const server = await startLoadedServer(workspace);

const setups = [
  ...[8, 64, 512].map((mb) => ({ name: `${mb} MB`, crash: () => crashUnderLoad(server, mb) })),
  { name: '512 MB, idle', crash: () => crashUnderLoad(server, 512, 0) },
].map((setup) => ({ ...setup, results: [] as CrashResult[] }));
// The setups alternate, so that drift affects all alike.
for (const round of range(ROUNDS)) {
  console.error(`Round ${round + 1} of ${ROUNDS} …`);
  for (const { name, crash, results } of round % 2 === 0 ? setups : setups.toReversed()) {
    const result = await crash();
    assert.equal(result.lostCommits, 0, `Commits lost with ${name}`);
    results.push(result);
  }
}

console.log(`MySQL ${version}, ${availableParallelism()} cores, load average ${loadBefore} at the start.
Each load lasts ${LOAD_SECONDS} s. Cells give the median and range of ${ROUNDS} kills.

| Redo capacity | Commits per second | Redo to replay, MB | Restart, s | Restart, CPU s |
| --- | --- | --- | --- | --- |`);
for (const { name, results } of setups) {
  const cells = [
    results.map(({ commitsPerSecond }) => commitsPerSecond),
    results.map(({ redoMb }) => redoMb),
    results.map(({ restartMs }) => restartMs / 1000),
    results.map(({ restartCpuMs }) => restartCpuMs / 1000),
  ].map(formatSpread);
  console.log(`| ${[name, ...cells].join(' | ')} |`);
}
workspace.stopAll();
