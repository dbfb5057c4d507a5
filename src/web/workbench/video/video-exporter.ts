import { nextTask } from '../../../app/clock/next-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createCanvasSurface } from '../../../graphics/render/surface.ts';
import type { Run } from '../../../scenario/run.ts';
import type { CaptionCue } from './captions.ts';
import type { VideoFormat } from './encoding.ts';
import { createOffscreenPlayer } from './offscreen-player.ts';
import { startRecording, type VideoMetadata, type VideoRecording } from './recording.ts';
import type { TimeRangeInput } from './video-options.ts';
import { VideoRenderer, type VideoSpec, videoFrameCount } from './video-renderer.ts';

/** How far a video is; null when none is being made. */
export interface VideoExportProgress {
  readonly completedCount: number;
  readonly totalCount: number;
  readonly remainingMs: number | null;
}

/** Frames may take so much of the page's time before others have a turn. */
const TIME_SLICE_MS = 12;
/** Nobody reads figures that change more often. */
const PROGRESS_INTERVAL_MS = 250;

/** Where videos of a run are made, one at a time, whether or not anybody looks. */
export class VideoExporter {
  /** Holds the frame at hand, for whoever wants to see it. */
  readonly previewElement = document.createElement('div');
  readonly #surface = createCanvasSurface(this.previewElement);
  /** The stretch that was asked for last. */
  lastRangeInput: TimeRangeInput | null = null;
  readonly #listeners = new Set<() => void>();
  #run: Run | null = null;
  #player: RunPlayer | null = null;
  #progress: VideoExportProgress | null = null;
  #abortController = new AbortController();
  /** End the way to a frame that nobody waits for any more. */
  #cancelPreview = (): void => {};
  #cancelExport = (): void => {};
  /** What uses the player now: one thing after the other. */
  #queue: Promise<unknown> = Promise.resolve();

  readonly progress = (): VideoExportProgress | null => this.#progress;
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  get #canvas(): HTMLCanvasElement {
    const canvas = this.previewElement.querySelector('canvas');
    if (!canvas) throw new Error('The video canvas is missing.');
    return canvas;
  }

  #createRenderer(player: RunPlayer, spec: VideoSpec): VideoRenderer {
    const { width, height, scale } = spec.size;
    this.previewElement.style.setProperty('--ratio', String(width / height));
    this.#surface.resize(width, height, scale / devicePixelRatio);
    return new VideoRenderer(player, spec, this.#surface);
  }

  #setProgress(progress: VideoExportProgress | null): void {
    this.#progress = progress;
    for (const listener of this.#listeners) listener();
  }

  /** Lets something use the run's second player once nothing else does. */
  withPlayer<T>(run: Run, work: (player: RunPlayer) => Promise<T>): Promise<T> {
    const next = this.#queue.then(() => {
      const player = run === this.#run ? this.#player : null;
      this.#run = run;
      this.#player = player ?? createOffscreenPlayer(run);
      return work(this.#player);
    });
    this.#queue = next.catch(() => {});
    return next;
  }

  /** Puts the first frame on the canvas, unless something else is asked for on the way to it. */
  preview(run: Run, spec: VideoSpec, isCurrent: () => boolean): Promise<void> {
    this.#cancelPreview();
    return this.withPlayer(run, async (player) => {
      if (!isCurrent()) return;
      this.#cancelPreview = () => player.pause();
      await this.#createRenderer(player, spec).renderFrame(0);
      this.#cancelPreview = () => {};
    });
  }

  /** What is said in it, as subtitles. */
  cues = (run: Run, spec: VideoSpec): Promise<readonly CaptionCue[]> =>
    this.withPlayer(run, (player) => new VideoRenderer(player, spec, this.#surface).cues());

  stop(): void {
    this.#abortController.abort();
    this.#cancelExport();
  }

  /** Makes a video; null when somebody stopped it. */
  exportVideo(
    run: Run,
    spec: VideoSpec,
    format: VideoFormat,
    metadata: VideoMetadata,
  ): Promise<Blob | null> {
    this.#abortController = new AbortController();
    const { signal } = this.#abortController;
    this.#cancelPreview();
    this.#setProgress({ completedCount: 0, totalCount: videoFrameCount(spec), remainingMs: null });
    return this.withPlayer(run, async (player) => {
      this.#cancelExport = () => player.pause();
      const renderer = this.#createRenderer(player, spec);
      const recording = await startRecording(this.#canvas, format, metadata, signal);
      try {
        await this.#encodeFrames(renderer, recording, videoFrameCount(spec));
        return await recording.finish();
      } catch (error) {
        await recording.cancel();
        if (error === signal.reason) return null;
        throw error;
      }
    }).finally(() => {
      this.#cancelExport = () => {};
      this.#setProgress(null);
    });
  }

  /** Draws one frame after the other, until somebody stops it. */
  async #encodeFrames(
    renderer: VideoRenderer,
    recording: VideoRecording,
    totalCount: number,
  ): Promise<void> {
    const startMs = performance.now();
    let [notifiedMs, yieldedMs] = [startMs, startMs];
    for (let completedCount = 0; completedCount < totalCount; completedCount++) {
      this.#abortController.signal.throwIfAborted();
      const nowMs = performance.now();
      if (nowMs - notifiedMs > PROGRESS_INTERVAL_MS) {
        this.#setProgress({
          completedCount,
          totalCount,
          remainingMs: ((nowMs - startMs) / completedCount) * (totalCount - completedCount),
        });
        notifiedMs = nowMs;
      }
      if (nowMs - yieldedMs > TIME_SLICE_MS) {
        await nextTask();
        yieldedMs = performance.now();
      }
      await renderer.renderFrame(completedCount);
      await recording.addFrame();
    }
  }
}
