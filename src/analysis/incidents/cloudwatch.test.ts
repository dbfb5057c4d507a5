import { describe, expect, it } from 'vitest';
import { begin, selectOrders, update } from '../../sim/aurora/integration/faults.testkit.ts';
import { actAt, sqlAct } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { CLOUDWATCH_METRICS, type MetricName } from './cloudwatch-metrics.ts';
import { recordDeployment } from './evidence.testkit.ts';
import type { OperationsRecord } from './record.ts';

const valuesOf = ({ metrics }: OperationsRecord, name: MetricName, source = 'W') =>
  metrics.find((each) => each.name === name && each.source === source)?.values ?? [];

const sum = (values: readonly (number | null)[]): number =>
  values.reduce<number>((total, value) => total + (value ?? 0), 0);

describe('a steady load of updates on the writer and reads on a replica', () => {
  const LENGTH_S = 6;
  const [WRITE_MS, READ_MS, VCPUS, POOL_SIZE] = [26.4, 5.3, 2, 4];
  const record = recordDeployment(LENGTH_S, [], {
    application: { request: 'update-then-read', requestsPerSecond: 10, poolSize: POOL_SIZE },
    deployment: { statementCostFactor: 100 },
  });
  const done = record.requests.filter(({ endUs }) => endUs !== null).length;
  const total = (name: MetricName, source?: string) => sum(valuesOf(record, name, source));
  const mean = (name: MetricName, source?: string) => total(name, source) / LENGTH_S;
  /** The request that is in progress when the record ends may have been counted in part. */
  const expectOnePerRequest = (count: number) => expect([done, done + 1]).toContain(count);

  it('reports every metric, with one value for each second', () => {
    expect(new Set(record.metrics.map(({ name }) => name))).toEqual(
      new Set(Object.keys(CLOUDWATCH_METRICS)),
    );
    expect(new Set(record.metrics.map(({ values }) => values.length))).toEqual(new Set([LENGTH_S]));
  });

  it('counts the statements of the application’s requests', () => {
    expect(done).toBeGreaterThan(40);
    expectOnePerRequest(total('DMLThroughput'));
    expectOnePerRequest(total('CommitThroughput'));
    expectOnePerRequest(total('SelectThroughput', 'R1'));
    // Each connection starts with one handshake statement.
    expectOnePerRequest(total('Queries', 'R1') - POOL_SIZE);
    expect([total('SelectThroughput'), total('DMLThroughput', 'R1')]).toEqual([0, 0]);
    expect(['W', 'R1'].map((id) => valuesOf(record, 'DatabaseConnections', id).at(-1))).toEqual([
      POOL_SIZE,
      POOL_SIZE,
    ]);
  });

  it('uses the CPU time that rate × cost ÷ vCPUs predicts', () => {
    const expected = (costMs: number) => ((done / LENGTH_S) * costMs) / VCPUS / 10;
    expect(mean('CPUUtilization') / expected(WRITE_MS)).toBeCloseTo(1, 1);
    expect(mean('CPUUtilization', 'R1') / expected(READ_MS)).toBeCloseTo(1, 1);
  });

  it('adds the commit’s wait to a write’s CPU time', () => {
    expect(mean('SelectLatency', 'R1') / READ_MS).toBeCloseTo(1, 1);
    expect(mean('CommitLatency')).toBeCloseTo(1, 0);
    expect(mean('DMLLatency') / (WRITE_MS + mean('CommitLatency'))).toBeCloseTo(1, 1);
  });

  it('bills one write I/O for each small commit, and read I/Os only for cache misses', () => {
    const writes = valuesOf(record, 'VolumeWriteIOPs', 'cluster').at(-1) ?? 0;
    expect(writes / done).toBeCloseTo(1, 0);
    // The cache starts warm, so the writer misses only when it first needs more undo pages.
    const reads = valuesOf(record, 'VolumeReadIOPs', 'cluster');
    expect(reads.at(-1)).toBeGreaterThan(0);
    const isPerfect = valuesOf(record, 'BufferCacheHitRatio').map((percent) => percent === 100);
    expect(isPerfect).toEqual(reads.map((count, second) => count === (reads[second - 1] ?? 0)));
    expect(mean('VolumeBytesUsed', 'cluster')).toBe(10e9);
  });
});

it('saturates at 100% CPU, where throughput is vCPUs ÷ cost', () => {
  const record = recordDeployment(4, [], {
    application: { request: 'read', requestsPerSecond: 40 },
    deployment: { statementCostFactor: 2_000 },
  });
  expect(valuesOf(record, 'CPUUtilization', 'R1').slice(1)).toEqual([100, 100, 100]);
  expect(sum(valuesOf(record, 'SelectThroughput', 'R1').slice(1)) / 3 / (2 / 0.106)).toBeCloseTo(
    1,
    1,
  );
});

it('reports null while an instance is down, and restarts its uptime', () => {
  const record = recordDeployment(6, [
    actAt(1_500, { op: 'crash', target: 'R1' }),
    actAt(3_500, { op: 'restore', target: 'R1' }),
  ]);
  expect(valuesOf(record, 'EngineUptime')).toEqual([1, 2, 3, 4, 5, 6]);
  expect(valuesOf(record, 'EngineUptime', 'R1')).toEqual([1, null, null, 0, 1, 2]);
  expect(valuesOf(record, 'CPUUtilization', 'R1')).toEqual([0, null, null, 0, 0, 0]);
});

it('counts the commits since a replica took its read view, until that transaction is killed', () => {
  const writes = [1_100, 1_200, 1_300, 2_100].map((ms) =>
    actAt(ms, sqlAct(103, [update(1_000, `at ${ms}`)])),
  );
  const record = recordDeployment(4, [
    actAt(500, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
    ...writes,
    actAt(3_100, sqlAct(102, [{ kind: 'system', does: 'kill', connection: 101 }], 'R1')),
  ]);
  expect(valuesOf(record, 'RollbackSegmentHistoryListLength')).toEqual([0, 3, 4, 0]);
});

it('measures the lag of a replica that replays slowly, and of one that receives nothing', () => {
  const cut = actAt(1, { op: 'partition', from: ['W'], to: ['R2'], on: true });
  const write = actAt(500, sqlAct(101, [update(1_000, 'tea')]));
  const record = recordDeployment(3, [cut, write], {
    zones: ['A', 'B', 'C'],
    deployment: { replayCostUs: 100_000 },
  });
  // An update logs three records: its undo, its row and its commit.
  expect((valuesOf(record, 'AuroraReplicaLag', 'R1')[0] ?? 0) / 300).toBeCloseTo(1, 1);
  expect(valuesOf(record, 'AuroraReplicaLag', 'R2')).toEqual([0, 1_000, 2_000]);
  expect(valuesOf(record, 'AuroraReplicaLagMaximum').slice(1)).toEqual([1_000, 2_000]);
  expect(valuesOf(record, 'AuroraReplicaLagMinimum')).toEqual([0, 0, 0]);
});

it('counts a blocked transaction in every second that it waits, and then its deadlock', () => {
  const record = recordDeployment(4, [
    actAt(100, sqlAct(101, [begin, update(1_000, 'a')])),
    actAt(200, sqlAct(102, [begin, update(1_010, 'b'), update(1_000, 'b')])),
    actAt(2_500, sqlAct(101, [update(1_010, 'a')])),
  ]);
  expect(valuesOf(record, 'BlockedTransactions')).toEqual([1, 1, 1, 0]);
  expect(valuesOf(record, 'Deadlocks')).toEqual([0, 0, 1, 0]);
});

it('counts a forwarded write on the writer, and its connection on the replica', () => {
  const statements = [{ kind: 'set-consistency', level: 'session' } as const, update(1_000, 'tea')];
  const record = recordDeployment(1, [actAt(100, sqlAct(101, statements, 'R1'))]);
  const byInstance = (name: MetricName) => ['W', 'R1'].flatMap((id) => valuesOf(record, name, id));
  expect(byInstance('DMLThroughput')).toEqual([1, 0]);
  expect(byInstance('DatabaseConnections')).toEqual([0, 1]);
});
