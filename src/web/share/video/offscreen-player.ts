import type { FrameScheduler } from '../../../app/clock/frame-scheduler.ts';
import { nextTask } from '../../../app/clock/next-task.ts';
import { createPlayer, type PlayerHandle } from '../../../app/player/create-player.ts';
import type { Run } from '../../../scenario/run.ts';
import { SandboxPresenter } from '../../sandbox/sandbox-presenter.ts';

/**
 * A scheduler that never requests animation frames. An offscreen player is not displayed, and moves
 * only on explicit seeks and steps.
 */
const offscreenScheduler: FrameScheduler = {
  now: () => performance.now(),
  request: () => 0,
  cancel: () => {},
  after: (_ms, callback) => {
    let isPending = true;
    void nextTask().then(() => {
      if (isPending) callback();
    });
    return () => {
      isPending = false;
    };
  },
  isVisible: () => true,
  onVisibilityChange: () => () => {},
};

export interface OffscreenPlayer extends PlayerHandle {
  /** Derives the first screen's picture and caption, as it does on screen. */
  readonly presenter: SandboxPresenter;
}

/**
 * Creates a second player for the run, so that exporting does not move the on-screen player.
 * Recording the screen instead would drop frames on a slow machine and block use of the page. Views
 * rendered by React components cannot be exported this way.
 */
export function createOffscreenPlayer(run: Run): OffscreenPlayer {
  const handle = createPlayer(offscreenScheduler, run);
  return { ...handle, presenter: new SandboxPresenter(handle) };
}
