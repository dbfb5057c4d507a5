import type { FrameScheduler } from '../../../app/clock/frame-scheduler.ts';
import { nextTask } from '../../../app/clock/next-task.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../../app/player/create-player.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';

/** Nobody looks at this player: it only ever goes to where it is sent. */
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

/**
 * The same run once more, so that the one on the page stays where it is. What is recorded from the screen would have
 * the gaps of a slow machine, and keep people from using the page. Of views that components draw there is no film.
 */
export const createOffscreenPlayer = (run: Run): RunPlayer =>
  createPlayer(offscreenScheduler, run, DEFAULT_PLAYER_HOOKS).player;
