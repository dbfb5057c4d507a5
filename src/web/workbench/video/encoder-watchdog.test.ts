import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EncoderWatchdog } from './encoder-watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('waits for a slow encoder as long as frames come, also where it leaves some out', async () => {
  const watch = new EncoderWatchdog(new AbortController().signal);
  const end = vi.fn();
  void watch.guard(watch.waitForFrames(10)).then(() => end('reached'), end);
  for (const frame of [0, 1, 5, 9]) {
    await vi.advanceTimersByTimeAsync(15_000);
    expect(end).not.toHaveBeenCalled();
    watch.onFrameEncoded(frame);
  }
  await vi.advanceTimersByTimeAsync(0);
  expect(end).toHaveBeenCalledWith('reached');
  expect(vi.getTimerCount()).toBe(0);
});

it('gives up 20 seconds after the last frame', async () => {
  const watch = new EncoderWatchdog(new AbortController().signal);
  const end = vi.fn();
  watch.waitForFrames(10).catch(end);
  await vi.advanceTimersByTimeAsync(5_000);
  watch.onFrameEncoded(0);
  await vi.advanceTimersByTimeAsync(19_000);
  expect(end).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(String(end.mock.lastCall)).toMatch(/not producing frames/);
  expect(vi.getTimerCount()).toBe(0);
});
