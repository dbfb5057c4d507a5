import { expect, it } from 'vitest';
import { IDLE_CONFIG } from '../scenario/demonstrations/base-config.ts';
import { createPausedTestApp } from './app.testkit.ts';

/**
 * With the slow failure detection below, clients reach the new writer about 30 seconds after the
 * crash.
 */
const { detection } = IDLE_CONFIG;
const SLOW_DETECTION_CONFIG = {
  ...IDLE_CONFIG,
  detection: { ...detection, instanceUs: 23_000_000 },
};

it('the guided pace, which skips idle time, plays a 30-second failover in less than 15 seconds', async () => {
  const { app, frames } = await createPausedTestApp();
  const { player, store } = app;
  const scenario = { ...player.run().scenario, config: SLOW_DETECTION_CONFIG };
  player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 5_000, n: 0 });
  player.intervene({ op: 'crash', target: 'W' });
  store.getState().updateSettings({ pace: 'guided' });
  player.play();
  const startMs = frames.nowMs;
  const isFailoverComplete = (): boolean =>
    player.view().endpoint.writer === 'R1' && player.view().control.failover === null;
  const skipped = new Set<number>();
  while (!isFailoverComplete() && frames.nowMs - startMs < 60_000) {
    frames.advance(16);
    skipped.add(player.skipped()?.fromUs ?? 0);
  }
  expect(frames.nowMs - startMs).toBeLessThan(15_000);
  expect(skipped.size).toBeGreaterThan(5);
  // Skipping idle time changes neither the simulated clock nor the outcome of the run.
  expect(player.shownUs()).toBeGreaterThan(29_000_000);
  const { timeUs, n } = player.position();
  const hash = player.hash();
  player.open(player.run(), { timeUs, n });
  expect(player.hash()).toBe(hash);
});
