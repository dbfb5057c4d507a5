import { describe, expect, it } from 'vitest';
import { Kernel } from '../../engine/kernel/kernel.ts';
import { type Micros, millis, seconds } from '../../engine/time.ts';
import { createAuroraModel } from '../aurora.ts';
import {
  actAt,
  type ConfigOverrides,
  rawLogConfig,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

const RUNS = 4;
const COMMITS = 5_000;
const PER_SECOND = 20;
/**
 * Enough simulated time for `COMMITS` commits. The 5% margin is needed because the interval between
 * transactions varies randomly from 0.5 to 1.5 times its mean.
 */
const MAX_RUN_US = seconds((COMMITS * 1.05) / PER_SECOND);

/**
 * Returns the commit latencies of one run. Each is measured from when the commit's first record
 * schedules a flush, so batching time is included, to the ack that completes the 4-of-6 write
 * quorum.
 */
function commitLatencies(
  overrides: ConfigOverrides,
  zoneDown: boolean,
  seed: number,
): readonly Micros[] {
  const cluster = rawLogConfig({ ...overrides, workload: { perSecond: PER_SECOND } });
  const acts = zoneDown ? [actAt(0, { op: 'crash-zone', az: 'C' })] : [];
  const kernel = new Kernel(createAuroraModel(cluster), seed, acts);
  const latencies: Micros[] = [];
  while (latencies.length < COMMITS && (kernel.nextUs() ?? MAX_RUN_US) < MAX_RUN_US) {
    for (const note of kernel.step()?.notes ?? [])
      if (note.type === 'commit-returned') latencies.push(note.waitedUs);
  }
  return latencies;
}

describe('end-to-end commit latency, compared with an independent calculation', () => {
  it.each([
    ['healthy', {}, false, 1_030, 1_510],
    ['1 % of disk writes 20 ms late', { tailPpm: 10_000, tailUs: 20_000 }, false, 1_030, 1_540],
    ['5 % of disk writes 20 ms late', { tailPpm: 50_000, tailUs: 20_000 }, false, 1_060, 1_750],
    ['one AZ down', {}, true, 1_290, 2_330],
  ] as const)(
    '%s: median and p99 are within 5%',
    (_, overrides, zoneDown, medianUs, p99Us) => {
      const all = Array.from({ length: RUNS }, (_, seed) =>
        commitLatencies(overrides, zoneDown, seed),
      ).flat();
      const sorted = all.sort((a, b) => a - b);
      expect(sorted.length).toBeGreaterThanOrEqual(20_000);
      const [median = 0, p99 = 0] = [0.5, 0.99].map((rank) => sorted[sorted.length * rank]);
      expect(Math.abs(median / medianUs - 1), `median ${median} µs`).toBeLessThan(0.05);
      expect(Math.abs(p99 / p99Us - 1), `99th percentile ${p99} µs`).toBeLessThan(0.05);
    },
    60_000,
  );
});

it.each(['W', 'R1'])('%s soon stops reading from a storage node that becomes slow', (reader) => {
  const nearestNode = reader === 'W' ? 'A1' : 'B1';
  const cluster = testConfig({
    cachePages: 16,
    workload: { perSecond: 1_000, readPermille: 700, skewPermille: 0 },
  });
  const testCluster = new TestCluster(cluster, [
    actAt(200, { op: 'slow', target: nearestNode, on: true }),
  ]);
  const firstAttempts = (fromMs: number, toMs: number): number =>
    testCluster.notesOf('page-requested').filter(({ atUs, instance, hedged, segment }) => {
      const isOnNode = testCluster.segment(segment).host === nearestNode;
      const isInWindow = atUs >= millis(fromMs) && atUs < millis(toMs);
      return isInWindow && isOnNode && instance === reader && !hedged;
    }).length;
  testCluster.runTo(800);
  expect(firstAttempts(0, 200)).toBeGreaterThan(4);
  expect(firstAttempts(400, 800)).toBeLessThan(4);
});
