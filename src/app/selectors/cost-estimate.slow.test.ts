import { expect, it } from 'vitest';
import { PAPER_LOAD_DEMO } from '../../scenario/compare/paper-load.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { createCostEstimator } from './cost-estimate.ts';

it('prices the paper’s load alike at every moment, also after a seek to uncached events', () => {
  const { player } = createPlayer(new FakeFrames(), PAPER_LOAD_DEMO.run);
  const estimateCost = createCostEstimator();
  const estimates = [10, 20, 40, 80, 200, 30].map((ms) => {
    player.seek(endOfInstant(millis(ms)));
    return estimateCost(player, {});
  });
  expect(estimates.at(-1)!.measuredUs).toBeLessThan(millis(10));
  for (const { instances, bill } of estimates) {
    // 15,210 writes per second of 264 µs each keep 4.02 vCPUs busy, which is 70% of 5.74.
    expect(instances.vcpusNeeded).toBeCloseTo(4.02, 0);
    expect(instances.classes).toEqual(Array(3).fill('db.r6g.2xlarge'));
    // Three instances for 730 hours at $1.038 plus 30%, and 40 GB at $0.225.
    expect(bill.total.optimized).toBeCloseTo(2_964.19);
  }
});
