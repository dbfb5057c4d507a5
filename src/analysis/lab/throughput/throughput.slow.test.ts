import { expect, it } from 'vitest';
import { runSweep } from '../curves/sweep.testkit.ts';
import { THROUGHPUT_EXPERIMENT } from './throughput-experiment.ts';

it.each(['reads', 'writes'])(
  '%s double with instance size until limited by connections, matching the calculation',
  (load) => {
    const { answer, check, curves } = runSweep(
      THROUGHPUT_EXPERIMENT,
      `load=${load}&connections=50`,
    );
    const { points } = curves[0]!;
    expect(points[1]!.simulated / points[0]!.simulated).toBeCloseTo(2, 1);
    expect(points[4]!.simulated / points[3]!.simulated).toBeCloseTo(1, 1);
    expect(answer).toContain('limited by CPU, then by the number of connections.');
    expect(answer).toMatch(/^Calibrated, not measured/);
    expect(check).toMatchObject({ verdict: 'agrees' });
    expect(points.map(({ published }) => published?.isDerived)).toEqual([
      true,
      true,
      true,
      true,
      false,
    ]);
  },
  60_000,
);

it('shows the paper’s Table 3 only for writes, and names no single bottleneck when throughput is far below both bounds', () => {
  const measured = { perSecond: 1_000, iosPerTransaction: 1 };
  const runs = [50, 200, 500, 5_000].map((x) => ({ x, measured }));
  const report = (load: string) =>
    THROUGHPUT_EXPERIMENT.report({ over: 'connections', load }, runs)!;
  const paper = (load: string) =>
    report(load).curves[0]!.points.flatMap(({ published }) => published?.value ?? []);
  expect([paper('writes'), paper('reads')]).toEqual([[40_000, 71_000, 110_000], []]);
  expect(report('writes')).toMatchObject({
    answer: expect.stringContaining('a mix of CPU and connections'),
    check: { verdict: 'differs' },
  });
});
