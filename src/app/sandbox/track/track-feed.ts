import type { FrameScheduler } from '../../clock/frame-scheduler.ts';
import { TimeSlice } from '../../clock/sliced-task.ts';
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
    const search = follower?.searchCourse();
    if (search) this.#runSlice(search);
    this.#track = search ? createTrack(search.course()) : null;
    return this.#track;
  }

  /** Returns true if the search is over, and otherwise schedules its next slice. */
  #runSlice(search: NonNullable<ReturnType<Follower['searchCourse']>>): boolean {
    const slice = new TimeSlice(() => this.#frames.now());
    slice.start();
    this.#cancelSlice = null;
    while (search.advance()) {
      if (!slice.isExpired()) continue;
      this.#cancelSlice = this.#frames.after(0, () => {
        if (!this.#runSlice(search)) return;
        this.#track = createTrack(search.course());
        this.#onFound();
      });
      return false;
    }
    return true;
  }
}
