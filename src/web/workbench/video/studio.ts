import { nextTask } from '../../../app/clock/next-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createCanvasSurface } from '../../../graphics/render/surface.ts';
import type { Run } from '../../../scenario/run.ts';
import type { WrittenStretch } from './asked.ts';
import type { Cue } from './captions.ts';
import type { VideoFormat } from './encoding.ts';
import { Film, type FilmPlan, framesOf } from './film.ts';
import { type FileLabel, type Recording, record } from './recording.ts';
import { secondPlayer } from './second-player.ts';

/** How far a video is; null when none is being made. */
export interface Making {
  readonly done: number;
  readonly size: number;
  readonly leftMs: number | null;
}

/** Frames may take so much of the page's time before others have a turn. */
const SLICE_MS = 12;
/** Nobody reads figures that change more often. */
const PROGRESS_INTERVAL_MS = 250;

/** Where videos of a run are made, one at a time, whether or not anybody looks. */
export class Studio {
  /** Holds the frame at hand, for whoever wants to see it. */
  readonly screen = document.createElement('div');
  readonly #surface = createCanvasSurface(this.screen);
  /** The stretch that was asked for last. */
  lastRangeInput: WrittenStretch | null = null;
  readonly #listeners = new Set<() => void>();
  #run: Run | null = null;
  #player: RunPlayer | null = null;
  #making: Making | null = null;
  #stop = new AbortController();
  /** End the way to a frame that nobody waits for any more. */
  #endPreview = (): void => {};
  #endMaking = (): void => {};
  /** What uses the player now: one thing after the other. */
  #last: Promise<unknown> = Promise.resolve();

  readonly making = (): Making | null => this.#making;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  get #canvas(): HTMLCanvasElement {
    const canvas = this.screen.querySelector('canvas');
    if (!canvas) throw new Error('The video canvas is missing.');
    return canvas;
  }

  #film(second: RunPlayer, plan: FilmPlan): Film {
    const { width, height, scale } = plan.form;
    this.screen.style.setProperty('--ratio', String(width / height));
    this.#surface.resize(width, height, scale / devicePixelRatio);
    return new Film(second, plan, this.#surface);
  }

  #setProgress(making: Making | null): void {
    this.#making = making;
    for (const listener of this.#listeners) listener();
  }

  /** Lets something use the run's second player once nothing else does. */
  with<T>(run: Run, work: (second: RunPlayer) => Promise<T>): Promise<T> {
    const next = this.#last.then(() => {
      const second = run === this.#run ? this.#player : null;
      this.#run = run;
      this.#player = second ?? secondPlayer(run);
      return work(this.#player);
    });
    this.#last = next.catch(() => {});
    return next;
  }

  /** Puts the first frame on the canvas, unless something else is asked for on the way to it. */
  preview(run: Run, plan: FilmPlan, isCurrent: () => boolean): Promise<void> {
    this.#endPreview();
    return this.with(run, async (second) => {
      if (!isCurrent()) return;
      this.#endPreview = () => second.pause();
      await this.#film(second, plan).show(0);
      this.#endPreview = () => {};
    });
  }

  /** What is said in it, as subtitles. */
  cues = (run: Run, plan: FilmPlan): Promise<readonly Cue[]> =>
    this.with(run, (second) => new Film(second, plan, this.#surface).cues());

  stop(): void {
    this.#stop.abort();
    this.#endMaking();
  }

  /** Makes a video; null when somebody stopped it. */
  make(run: Run, plan: FilmPlan, format: VideoFormat, about: FileLabel): Promise<Blob | null> {
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    this.#endPreview();
    this.#setProgress({ done: 0, size: framesOf(plan), leftMs: null });
    return this.with(run, async (second) => {
      this.#endMaking = () => second.pause();
      const film = this.#film(second, plan);
      const recording = await record(this.#canvas, format, about, signal);
      try {
        await this.#draw(film, recording, framesOf(plan));
        return await recording.finish();
      } catch (error) {
        await recording.cancel();
        if (error === signal.reason) return null;
        throw error;
      }
    }).finally(() => {
      this.#endMaking = () => {};
      this.#setProgress(null);
    });
  }

  /** Draws one frame after the other, until somebody stops it. */
  async #draw(film: Film, recording: Recording, size: number): Promise<void> {
    const begunMs = performance.now();
    let [notifiedMs, restedMs] = [begunMs, begunMs];
    for (let done = 0; done < size; done++) {
      this.#stop.signal.throwIfAborted();
      const nowMs = performance.now();
      if (nowMs - notifiedMs > PROGRESS_INTERVAL_MS) {
        this.#setProgress({ done, size, leftMs: ((nowMs - begunMs) / done) * (size - done) });
        notifiedMs = nowMs;
      }
      if (nowMs - restedMs > SLICE_MS) {
        await nextTask();
        restedMs = performance.now();
      }
      await film.show(done);
      await recording.add();
    }
  }
}
