import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { inNextTask, nextTask } from './next-task.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('needs no timer, and leaves none behind', async () => {
  await nextTask();
  expect(vi.getTimerCount()).toBe(0);
});

it('runs once when a fake clock advances first, and never after it is canceled', async () => {
  const [kept, canceled] = [vi.fn(), vi.fn()];
  inNextTask(kept);
  inNextTask(canceled)();
  vi.advanceTimersByTime(0);
  expect(kept).toHaveBeenCalledOnce();
  await nextTask();
  expect([kept.mock.calls.length, canceled.mock.calls.length]).toEqual([1, 0]);
});
