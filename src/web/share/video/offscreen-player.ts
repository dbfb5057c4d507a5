import type { FrameScheduler } from '../../../app/clock/frame-scheduler.ts';
import { nextTask } from '../../../app/clock/next-task.ts';
import { createPlayer, type PlayerHandle } from '../../../app/player/create-player.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { START_POSITION } from '../../../sim/engine/time.ts';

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
 * Creates a second player for the run of `source`, so that exporting does not move that player.
 * Recording the screen instead would drop frames on a slow machine and block use of the page. Views
 * rendered by React components cannot be exported this way.
 */
export function createOffscreenPlayer(source: ReadonlyPlayer): OffscreenPlayer {
  // With the source's keyframes, a seek does not simulate the run from its start.
  const timeline = source.copyBeforeAct(Number.POSITIVE_INFINITY);
  timeline.restoreKeyframe(START_POSITION);
  const handle = createPlayer(offscreenScheduler, source.run(), {}, () => timeline);
  return { ...handle, presenter: new SandboxPresenter(handle) };
}
