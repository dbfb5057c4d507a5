import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../app/player/create-player.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import type { Run } from '../../scenario/run.ts';

/** A clock that stands still: nothing ever takes longer than a frame, so whatever is asked for is done at once. */
const FROZEN_FRAME_CLOCK: FrameScheduler = {
  now: () => 0,
  request: () => 0,
  cancel: () => {},
  after: () => () => {},
  isVisible: () => true,
  onVisibilityChange: () => () => {},
};

/** The page's own player, without a page. */
export const createHeadlessPlayer = (run: Run): RunPlayer =>
  createPlayer(FROZEN_FRAME_CLOCK, run, {
    ...DEFAULT_PLAYER_HOOKS,
    reducedMotion: () => true,
    describeAct: describeActWithTime,
  }).player;
