import { expect, it, vi } from 'vitest';
import { createHomeRun } from '../../scenario/home-run.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import type { ProgressTask } from '../account/task-queue.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { BackgroundChecker } from './background-checker.ts';
import { EMPTY_VERDICT } from './verdict.ts';

it.each(['ends', 'is stopped'])('gives way to a task of the account until it %s', (ending) => {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, createHomeRun());
  const checkUpTo = vi.fn(() => false);
  const checker = new BackgroundChecker({ ...handle, onChange() {}, waitsForPause: () => false });
  checker.start(() => ({ checkUpTo, verdict: EMPTY_VERDICT }));
  frames.advance(200);
  expect(checkUpTo).toHaveBeenCalled();

  let isDone = false;
  function* task(): ProgressTask<void> {
    while (!isDone) yield 0;
  }
  const feed = accountFeedOf(handle);
  frames.costMs = 4;
  void feed.runTask(task());
  checkUpTo.mockClear();
  frames.advance(1_000);
  expect(checkUpTo).not.toHaveBeenCalled();

  if (ending === 'ends') isDone = true;
  else feed.stop();
  frames.advance(300);
  expect(checkUpTo).toHaveBeenCalled();
});
