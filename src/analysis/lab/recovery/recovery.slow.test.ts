import { expect, it } from 'vitest';
import { curveEndpoints } from '../curves/curves-report.ts';
import { runSweep } from '../curves/sweep.testkit.ts';
import { RECOVERY_EXPERIMENT } from './recovery-experiment.ts';

function measureGrowth(over: string) {
  const { curves, check } = runSweep(RECOVERY_EXPERIMENT, `over=${over}&seeds=1`);
  const [aurora, mysql] = curves
    .map(curveEndpoints)
    .map(([first, last]) => ({ times: last.simulated / first.simulated, why: last.why }));
  return { aurora: aurora!, mysql: mysql!, check, curves };
}

it('recovery time grows with the log only for MySQL, and matches the calculation', () => {
  const { aurora, mysql, check, curves } = measureGrowth('log');
  // `redoscope lab` prints each point as JSON, so these keys are public.
  expect(Object.keys(curves[0]!.points[0]!).sort().join(' ')).toBe(
    'calculated least most published simulated why x',
  );
  expect(Math.abs(aurora.times - 1)).toBeLessThan(0.2);
  expect(mysql.times / 40).toBeCloseTo(1, 0);
  expect(check).toMatchObject({ verdict: 'agrees' });
}, 60_000);

it('Aurora reads from every group, and takes about twice as long with 100 times as many groups', () => {
  const { aurora, check } = measureGrowth('volume');
  expect(aurora.times).toBeCloseTo(2, 0);
  expect(aurora.why).toContain('1,201 pages read');
  expect(check).toMatchObject({ verdict: 'agrees' });
}, 60_000);
