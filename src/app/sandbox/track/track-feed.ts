import type { FrameScheduler } from '../../clock/frame-scheduler.ts';
import { runInSlices } from '../../clock/sliced-task.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { Follower } from '../../stepper/create-follower.ts';
import { createTrack, type Track } from './track.ts';

/** Keeps the followed request's track. A long course, such as a failover's, is found in time slices. */
export class TrackFeed {
  readonly #player: RunPlayer;
  readonly #frames: FrameScheduler;
  readonly #onFound: () => void;
  #source: { readonly follower: Follower; readonly run: unknown } | null = null;
  #track: Track | null = null;
  #cancelSlice: (() => void) | null = null;

  constructor(player: RunPlayer, frames: FrameScheduler, onFound: () => void) {
    this.#player = player;
    this.#frames = frames;
    this.#onFound = onFound;
  }

  /** Returns the same track until the request or the run changes. Call it only at a moment that is shown. */
  trackOf(follower: Follower | null): Track | null {
    const run = this.#player.run();
    const endUs = this.#track?.steps.at(-1)?.at.timeUs ?? 0;
    const isSame = this.#source?.follower === follower && this.#source.run === run;
    // A link or the main button can lead past the end of a request that waits.
    if (isSame && (this.#cancelSlice || this.#player.position().timeUs <= endUs))
      return this.#track;
    this.#cancelSlice?.();
    this.#source = follower && { follower, run };
    this.#cancelSlice = null;
    const search = follower?.searchCourse();
    this.#track = search ? this.#start(search) : null;
    return this.#track;
  }

  /** Returns what the first slice has found, and reports the whole track later if there is more. */
  #start(search: NonNullable<ReturnType<Follower['searchCourse']>>): Track {
    let isOver = false;
    const steps = { next: () => ({ done: !search.advance(), value: undefined }) };
    const cancel = runInSlices(this.#frames, steps, () => {
      isOver = true;
      if (!this.#cancelSlice) return;
      this.#cancelSlice = null;
      this.#track = createTrack(search.course());
      this.#onFound();
    });
    if (!isOver) this.#cancelSlice = cancel;
    return createTrack(search.course());
  }
}
