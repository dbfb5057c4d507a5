/**
 * `npm run test:replication`: measures a real MySQL source and replica under Compare's burst, and
 * prints the tables of docs/model.md. It needs `mysqld` 8.0.27 or later on `PATH`, and a quiet machine.
 *
 * It fails if the server's defaults differ from those that the model states, or if a replica does not
 * end with every commit. It asserts no times, because they belong to the machine.
 */
import assert from 'node:assert/strict';
import { closeSync, fsyncSync, openSync, writeSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { median, range } from 'd3-array';
import { requireMysqlVersion } from '../mysql-server.ts';
import { Workspace } from '../workspace.ts';
import { type BurstResult, ReplicatedPair } from './replicated-pair.ts';

const ROUNDS = 5;
const SAMPLES_PER_ROUND = 20;
const RATES = [600, 1500, Number.POSITIVE_INFINITY];
const APPLIERS = [1, 4];
const STATED_DEFAULTS = {
  replica_parallel_workers: '4',
  replica_preserve_commit_order: 'ON',
  binlog_format: 'ROW',
  log_replica_updates: 'ON',
  sync_binlog: '1',
  innodb_flush_log_at_trx_commit: '1',
};

/** One replica with one number of appliers, and what was measured on it. */
interface Setup {
  readonly pair: ReplicatedPair;
  readonly name: string;
  readonly appliers: number;
  readonly staleReads: boolean[];
  readonly commitsMs: number[];
  readonly bursts: (BurstResult & { readonly rate: number })[];
}

async function measureRound({ pair, appliers, staleReads, commitsMs, bursts }: Setup) {
  await pair.setAppliers(appliers);
  for (const _ of range(SAMPLES_PER_ROUND)) staleReads.push(await pair.isIdleReadStale());
  for (const _ of range(SAMPLES_PER_ROUND)) commitsMs.push(await pair.timeReplicaCommitMs());
  for (const rate of RATES) bursts.push({ rate, ...(await pair.burst(rate)) });
}

/** Times appends of 4 kB with their `fsync`, on the disk that the servers use. */
function timeSyncsMs(folder: string): number[] {
  const file = openSync(join(folder, 'sync-probe'), 'w');
  const times = range(ROUNDS * SAMPLES_PER_ROUND).map(() => {
    const start = performance.now();
    writeSync(file, Buffer.alloc(4096));
    fsyncSync(file);
    return performance.now() - start;
  });
  closeSync(file);
  return times;
}

const formatMedian = (values: readonly number[]): string =>
  (median(values) ?? Number.NaN).toLocaleString('en-US', { maximumSignificantDigits: 2 });

function printTable(setups: readonly Setup[]): void {
  const printRow = (label: string, cell: (setup: Setup) => string): void =>
    console.log(`| ${[label, ...setups.map(cell)].join(' | ')} |`);
  const burstMedian = (setup: Setup, rate: number, field: keyof BurstResult): string =>
    formatMedian(setup.bursts.filter((each) => each.rate === rate).map((each) => each[field]));
  printRow(
    'Measurement',
    ({ name, appliers }) => `${name}, ${appliers} applier${appliers > 1 ? 's' : ''}`,
  );
  printRow('---', () => '---');
  printRow(
    'Stale reads when idle',
    ({ staleReads }) => `${staleReads.filter(Boolean).length} of ${staleReads.length}`,
  );
  printRow('One commit on the replica', ({ commitsMs }) => `${formatMedian(commitsMs)} ms`);
  for (const rate of RATES) {
    const load = Number.isFinite(rate) ? `${rate.toLocaleString('en-US')} writes/s` : 'full speed';
    printRow(
      `Lag (backlog) after ${load}`,
      (setup) => `${burstMedian(setup, rate, 'lagMs')} ms (${burstMedian(setup, rate, 'backlog')})`,
    );
  }
  const fullSpeed = Number.POSITIVE_INFINITY;
  printRow('Committed per second at full speed', (setup) =>
    burstMedian(setup, fullSpeed, 'committedPerSecond'),
  );
  printRow('Applied per second at full speed', (setup) =>
    burstMedian(setup, fullSpeed, 'appliedPerSecond'),
  );
}

const version = requireMysqlVersion();
const loadBefore = loadavg()[0]?.toFixed(1);
console.error(`Starting two sources and two replicas of MySQL ${version} …`);
const workspace = new Workspace();
await workspace.installClients();
const withBinlog = await ReplicatedPair.start(workspace, true);
const withoutBinlog = await ReplicatedPair.start(workspace, false);
for (const [name, value] of Object.entries(STATED_DEFAULTS))
  assert.equal(await withBinlog.readSetting(name), value, `The default of ${name}`);

const setups = [withBinlog, withoutBinlog].flatMap((pair) => {
  const name = pair === withBinlog ? 'Own binlog' : 'No binlog';
  return APPLIERS.map(
    (appliers): Setup => ({ pair, name, appliers, staleReads: [], commitsMs: [], bursts: [] }),
  );
});
// An unmeasured burst warms each pair up. The setups then alternate, so that drift affects all alike.
for (const pair of [withBinlog, withoutBinlog]) await pair.burst(Number.POSITIVE_INFINITY);
for (const round of range(ROUNDS)) {
  console.error(`Round ${round + 1} of ${ROUNDS} …`);
  for (const setup of round % 2 === 0 ? setups : [...setups].reverse()) await measureRound(setup);
}

const defaults = Object.entries(STATED_DEFAULTS).map(([name, value]) => `${name} = ${value}`);
console.log(`MySQL ${version}, ${availableParallelism()} cores, load average ${loadBefore} at the start.
Appending 4 kB with fsync takes ${formatMedian(timeSyncsMs(workspace.folder))} ms.
Defaults: ${defaults.join(', ')}.
`);
printTable(setups);
withBinlog.close();
withoutBinlog.close();
workspace.stopAll();
