import { describe, expect, it } from 'vitest';
import type { LatencySummary, PercentileBand } from '../../../analysis/metrics/latency-summary.ts';
import type { Plot } from './plot.ts';
import { overlaySeedBands, seedTableRows } from './seeds.ts';

const band = (fromUs: number, p50Us: number): PercentileBand => ({
  fromUs,
  toUs: fromUs + 10,
  count: 50,
  p5Us: p50Us / 2,
  p50Us,
  p95Us: p50Us * 2,
  p99Us: p50Us * 3,
});

const bandedMetric = (...bands: readonly PercentileBand[]) => ({ bands, all: bands[0] ?? null });

const summary: LatencySummary = {
  // No commit returned between 20 and 40 µs.
  waits: bandedMetric(band(0, 1_000), band(10, 1_100), band(40, 9_000)),
  quorums: bandedMetric(band(0, 900)),
  lags: bandedMetric(),
  acks: [500, 600, 700, 900, 1_200, 2_000].map((us) => band(0, us)),
};

const plot = (id: Plot['id']): Plot => ({
  id,
  name: id,
  summary: 'found',
  keyMetric: { label: 'Figure', value: '1' },
  legend: 'Key.',
  isStepwise: false,
  points: [],
  panels: [{ unit: 'ms', domain: [0, 2], ticks: [0, 1, 2], marks: [] }],
});

const plotWithSeeds = (id: Plot['id']): Plot =>
  overlaySeedBands([plot(id)], { summary, count: 1_000 })[0]!;

describe('results from other seeds', () => {
  it('are drawn as one band for each series of consecutive time slices with data', () => {
    const [panel] = plotWithSeeds('latency').panels;
    const areas = panel!.marks.filter(({ series }) => series === 'seeds');
    expect(areas.map(({ points }) => points)).toEqual([
      [
        [0, 0.5, 2],
        [10, 0.5, 2],
        [10, 0.55, 2.2],
        [20, 0.55, 2.2],
      ],
      [
        [40, 4.5, 18],
        [50, 4.5, 18],
      ],
    ]);
    expect(panel!.marks.flatMap(({ label }) => label ?? [])).toEqual(['seeds']);
  });

  it('enlarge the axis by a factor of three at most', () => {
    expect(plotWithSeeds('latency').panels[0]!.domain).toEqual([0, 6]);
  });

  it('are summarized with the seed count and percentiles', () => {
    expect(plotWithSeeds('latency').seedSummary).toBe(
      'Over 1,000 seeds: median 1.00 ms, p95 2.00 ms, p99 3.00 ms at the writer',
    );
    expect(plotWithSeeds('latency').legend).toBe(
      'Key. The band spans p5 to p95 over 1,000 seeds, and its line is the median.',
    );
  });

  it('leave a plot unchanged if they have no data for it', () => {
    for (const id of ['lag', 'lsn-progress', 'traffic'] as const)
      expect(plotWithSeeds(id)).toEqual(plot(id));
  });

  it('are also available as table rows', () => {
    const rows = seedTableRows({ summary, count: 1_000 });
    expect(rows.map(([name]) => name)).toEqual([
      'Commit latency at the writer',
      ...[1, 2, 3, 4, 5, 6].map((n) => `Ack ${n}`),
      'Time to write quorum',
    ]);
    expect(rows[0]).toEqual(['Commit latency at the writer', '0.50', '1.00', '2.00', '3.00', 50]);
  });
});
