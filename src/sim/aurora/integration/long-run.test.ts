import { expect, it } from 'vitest';
import { Kernel } from '../../engine/kernel/kernel.ts';
import { millis } from '../../engine/time.ts';
import { createAuroraModel } from '../aurora.ts';
import { idleConfig } from './test-cluster.testkit.ts';

it('the random number state does not grow with the number of page reads', () => {
  const workload = { on: true, perSecond: 400, readPermille: 800, skewPermille: 0 };
  const config = idleConfig({ cachePages: 16, replicas: 1 });
  const run = new Kernel(
    createAuroraModel({ ...config, workload: { ...config.workload, ...workload } }),
    1,
    [],
  );
  const measureAt = (untilMs: number): { readonly reads: number; readonly sequences: number } => {
    let reads = 0;
    while ((run.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs))
      for (const { type } of run.step()?.notes ?? []) if (type === 'page-answered') reads++;
    return { reads, sequences: run.save().ordinals.flat().length };
  };
  const first = measureAt(3_000);
  const second = measureAt(6_000);
  expect(second.reads).toBeGreaterThan(500);
  // The only new random sequences belong to pairs of segments that had not exchanged messages
  // before.
  expect(second.sequences - first.sequences).toBeLessThan(100);
});
