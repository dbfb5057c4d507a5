import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import { createPlayer } from '../../app/player/create-player.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import type { Run } from '../../scenario/run.ts';

/**
 * A clock that never advances. No operation ever exceeds its frame budget, so the player completes
 * each one synchronously.
 */
const FROZEN_FRAME_CLOCK: FrameScheduler = {
  now: () => 0,
  request: () => 0,
  cancel: () => {},
  after: () => () => {},
  isVisible: () => true,
  onVisibilityChange: () => () => {},
};

/** Creates the same player that the web app uses, without a UI. */
export const createHeadlessPlayer = (run: Run): RunPlayer =>
  createPlayer(FROZEN_FRAME_CLOCK, run, {
    reducedMotion: () => true,
    describeAct: describeActWithTime,
  }).player;
