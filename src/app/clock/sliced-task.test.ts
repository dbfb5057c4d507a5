import { describe, expect, it } from 'vitest';
import { FakeFrames } from '../player/player.testkit.ts';
import { runInSlices, TIME_SLICE_MS } from './sliced-task.ts';

/** Each step takes a millisecond. */
function setUp(length: number) {
  const frames = new FakeFrames();
  const seen = { steps: 0, results: [] as string[] };
  function* work() {
    while (seen.steps < length) {
      seen.steps++;
      yield frames.nowMs++;
    }
    return 'done';
  }
  const task = work();
  return { frames, seen, start: () => runInSlices(frames, task, (it) => seen.results.push(it)) };
}

describe('runInSlices', () => {
  it('finishes a short task at once', () => {
    const { frames, seen, start } = setUp(2);
    start();
    expect([seen.results, frames.pendingCount]).toEqual([['done'], 0]);
  });

  it('leaves a stopped task where it is, and continues it later', () => {
    const { frames, seen, start } = setUp(30);
    start()();
    frames.advance(100);
    expect(seen).toEqual({ steps: TIME_SLICE_MS, results: [] });
    start();
    frames.advance(200);
    expect(seen).toEqual({ steps: 30, results: ['done'] });
  });
});
