import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraSystem } from '../../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { DEFAULT_KEYS } from '../../../sim/database/volume.ts';
import { assert } from '../../../sim/engine/assert.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { seconds } from '../../../sim/engine/time.ts';

/** One instance, and clients that each ask for one row again as soon as they have an answer. */
export interface ThroughputSetup {
  readonly vcpus: number;
  readonly connections: number;
  readonly load: 'reads' | 'writes';
  readonly seed: number;
}

export interface ThroughputMeasurement {
  /** Statements answered; each is a transaction. */
  readonly perSecond: number;
  readonly iosPerTransaction: number;
}

/**
 * As in SIGMOD'17 §6.1.1: 1 GB, which is one group and fits in the cache. Undo and the allocation limit are small in
 * other runs so that they can be seen to fill; here they would be all that is measured.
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

/** Answers before the count begins, and answers that are counted. */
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

/** Each has more to ask than its share, so that none is idle before the count ends. */
function clientInterventions({ connections, load }: ThroughputSetup): readonly Intervention[] {
  const length = Math.ceil((2 * (WARM_UP_REPLIES + MEASURED_REPLIES)) / connections);
  return Array.from({ length: connections }, (_, client) => ({
    at: { timeUs: 0, n: 0 },
    act: {
      op: 'sql',
      session: FIRST_CONSOLE_SESSION + client,
      endpoint: INITIAL_WRITER_ID,
      statements: Array.from({ length }, (_, i) =>
        benchmarkStatement(load, i * connections + client),
      ),
      text: '',
    },
  }));
}

/** Plays until so many more answers have left the instance, or a few more where they leave together. */
function runUntilReplies(kernel: Kernel<AuroraSystem>, minReplies: number): ThroughputMeasurement {
  const fromUs = kernel.position.timeUs;
  let replies = 0;
  let ios = 0;
  while (replies < minReplies) {
    const event = kernel.step();
    assert(event !== null, 'clients have more to ask');
    for (const { type, message } of event.sent) {
      if (type === 'WRITE') ios++;
      if (type !== 'REPLY') continue;
      assert(message.problem === null, 'no statement of the benchmark fails');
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
