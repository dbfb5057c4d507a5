import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraSystem } from '../../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { interventionAt, sqlAct } from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { DEFAULT_KEYS } from '../../../sim/database/volume.ts';
import { assert } from '../../../sim/engine/assert.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { seconds } from '../../../sim/engine/time.ts';

/**
 * A benchmark of one instance with closed-loop clients: each sends its next single-row statement as
 * soon as it receives a reply.
 */
export interface ThroughputSetup {
  readonly vcpus: number;
  readonly connections: number;
  readonly load: 'reads' | 'writes';
  readonly seed: number;
}

export interface ThroughputMeasurement {
  /** Statements completed per second. Each statement is one transaction. */
  readonly perSecond: number;
  readonly iosPerTransaction: number;
}

/**
 * Follows SIGMOD'17 §6.1.1: 1 GB of data, which is one protection group and fits in the cache.
 * Other runs keep the undo space and the LSN allocation limit small so that users can watch them
 * fill. Here they are raised so that they do not become the bottleneck.
 */
const BENCHMARK_CONFIG: ClusterConfig = {
  ...IDLE_CONFIG,
  groups: 1,
  pagesPerGroup: 31,
  cachePages: 64,
  replicas: 0,
  undoEntries: 512,
  allocationLimit: 10_000_000,
};

/** The number of replies to skip before measuring starts. */
const WARM_UP_REPLIES = 500;
const MEASURED_REPLIES = 3_000;

function benchmarkStatement(load: ThroughputSetup['load'], n: number): Statement {
  const table = { database: 'shop', table: 'orders' };
  const value = DEFAULT_KEYS.first + (n % DEFAULT_KEYS.count) * DEFAULT_KEYS.step;
  const where = [{ column: 'id', is: '=', value }] as const;
  return load === 'reads'
    ? { kind: 'select', table, columns: 'all', where, limit: null }
    : { kind: 'update', table, set: [{ column: 'item', value: `item ${n}` }], where };
}

/**
 * Gives each client twice its share of the statements, so that no client goes idle before the
 * measurement ends.
 */
function clientInterventions({ connections, load }: ThroughputSetup): readonly Intervention[] {
  const length = Math.ceil((2 * (WARM_UP_REPLIES + MEASURED_REPLIES)) / connections);
  return Array.from({ length: connections }, (_, client) => {
    const statements = Array.from({ length }, (_, i) =>
      benchmarkStatement(load, i * connections + client),
    );
    const session = FIRST_CONSOLE_SESSION + client;
    return interventionAt(0, sqlAct(session, INITIAL_WRITER_ID, ...statements));
  });
}

/**
 * Simulates until the instance has sent at least `minReplies` more replies, and returns the
 * throughput over that period.
 */
function runUntilReplies(kernel: Kernel<AuroraSystem>, minReplies: number): ThroughputMeasurement {
  const fromUs = kernel.position.timeUs;
  let replies = 0;
  let ios = 0;
  while (replies < minReplies) {
    const event = kernel.step();
    assert(event !== null, 'the benchmark ran out of events');
    for (const { type, message } of event.sent) {
      if (type === 'WRITE') ios++;
      if (type !== 'REPLY') continue;
      assert(message.problem === null, 'a benchmark statement failed');
      replies++;
    }
  }
  const tookUs = kernel.position.timeUs - fromUs;
  return { perSecond: (replies * seconds(1)) / tookUs, iosPerTransaction: ios / replies };
}

export function measureThroughput(setup: ThroughputSetup): ThroughputMeasurement {
  const model = createAuroraModel({ ...BENCHMARK_CONFIG, vcpus: setup.vcpus });
  const kernel = new Kernel(model, setup.seed, clientInterventions(setup));
  runUntilReplies(kernel, WARM_UP_REPLIES);
  return runUntilReplies(kernel, MEASURED_REPLIES);
}
