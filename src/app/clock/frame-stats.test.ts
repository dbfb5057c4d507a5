import { expect, it } from 'vitest';
import { FakeFrames } from '../player/player.testkit.ts';
import { FrameStats, withFrameStats } from './frame-stats.ts';

it('reports the median and p95 script time of recent frames only', () => {
  const stats = new FrameStats();
  expect(stats.report()).toEqual({ frames: 0, p50Ms: 0, p95Ms: 0, requestedWhilePaused: 0 });
  for (let i = 0; i < 100; i++) stats.recordFrame(50);
  for (let i = 0; i < 600; i++) stats.recordFrame(i % 10 === 0 ? 8 : 1);
  expect(stats.report()).toEqual({ frames: 700, p50Ms: 1, p95Ms: 8, requestedWhilePaused: 0 });
});

it('counts frames requested while paused', () => {
  const stats = new FrameStats();
  const frames = new FakeFrames();
  let paused = false;
  const instrumented = withFrameStats(frames, stats, () => paused);
  instrumented.request(() => {});
  paused = true;
  instrumented.request(() => {});
  frames.advance(16);
  expect(stats.report()).toMatchObject({ frames: 2, requestedWhilePaused: 1 });
});
