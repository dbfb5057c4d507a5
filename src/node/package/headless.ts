import type { Frames } from '../../app/clock/frames.ts';
import { ALONE, beginPlaying } from '../../app/player/begin-playing.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import type { Run } from '../../scenario/run.ts';

/** A clock that stands still: nothing ever takes longer than a frame, so whatever is asked for is done at once. */
const NO_FRAMES: Frames = {
  now: () => 0,
  request: () => 0,
  cancel: () => {},
  after: () => () => {},
  visible: () => true,
  onVisibility: () => () => {},
};

/** The page's own player, without a page. */
export const headlessPlayer = (run: Run): RunPlayer =>
  beginPlaying(NO_FRAMES, run, {
    ...ALONE,
    reducedMotion: () => true,
    describeAct: describeActWithTime,
  }).player;
