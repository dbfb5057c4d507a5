import type { Frames } from '../../../app/clock/frames.ts';
import { nextTask } from '../../../app/clock/next-task.ts';
import { ALONE, beginPlaying } from '../../../app/player/begin-playing.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';

/** Nobody looks at this player: it only ever goes to where it is sent. */
const unseen: Frames = {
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
  visible: () => true,
  onVisibility: () => () => {},
};

/**
 * The same run once more, so that the one on the page stays where it is. What is recorded from the screen would have
 * the gaps of a slow machine, and keep people from using the page. Of views that components draw there is no film.
 */
export const secondPlayer = (run: Run): RunPlayer => beginPlaying(unseen, run, ALONE).player;
