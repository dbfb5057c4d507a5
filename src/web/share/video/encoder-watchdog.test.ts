import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EncoderWatchdog } from './encoder-watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('keeps waiting for a slow encoder that makes progress, even if it drops frames', async () => {
  const watchdog = new EncoderWatchdog(new AbortController().signal);
  const onSettled = vi.fn();
  void watchdog.guard(watchdog.waitForFrames(10)).then(() => onSettled('reached'), onSettled);
  for (const frame of [0, 1, 5, 9]) {
    await vi.advanceTimersByTimeAsync(15_000);
    expect(onSettled).not.toHaveBeenCalled();
    watchdog.onFrameEncoded(frame);
  }
  await vi.advanceTimersByTimeAsync(0);
  expect(onSettled).toHaveBeenCalledWith('reached');
  expect(vi.getTimerCount()).toBe(0);
});

it('times out 20 seconds after the last frame', async () => {
  const watchdog = new EncoderWatchdog(new AbortController().signal);
  const onSettled = vi.fn();
  watchdog.waitForFrames(10).catch(onSettled);
  await vi.advanceTimersByTimeAsync(5_000);
  watchdog.onFrameEncoded(0);
  await vi.advanceTimersByTimeAsync(19_000);
  expect(onSettled).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(String(onSettled.mock.lastCall)).toMatch(/not producing frames/);
  expect(vi.getTimerCount()).toBe(0);
});
