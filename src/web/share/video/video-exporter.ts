/**
 * Exports a time range of a run as a video, entirely in the browser. `VideoExporter` replays the
 * run on an offscreen player. For each frame, `VideoRenderer` seeks the player and paints the scene
 * from `frame-builder.ts`, with captions from `CaptionTrack`. `recording.ts` encodes the canvas with
 * Mediabunny, in a format chosen by `encoding.ts`, while `EncoderWatchdog` detects stalls. Frames
 * depend only on simulated time, so a slow machine produces the same video.
 */

import { createStore } from 'zustand/vanilla';
import { nextTask } from '../../../app/clock/next-task.ts';
import { createCanvasSurface } from '../../../graphics/render/surface.ts';
import type { Run } from '../../../scenario/run.ts';
import { loadDetails } from '../../sandbox/details/load-details.ts';
import type { CaptionCue } from './captions.ts';
import type { VideoFormat } from './encoding.ts';
import { createOffscreenPlayer, type OffscreenPlayer } from './offscreen-player.ts';
import { startRecording, type VideoMetadata, type VideoRecording } from './recording.ts';
import type { TimeRangeInput } from './video-options.ts';
import { VideoRenderer, type VideoSpec, videoFrameCount } from './video-renderer.ts';
import type { VideoStep } from './video-steps.ts';

/** The progress of an export. `remainingMs` is null until there is an estimate. */
export interface VideoExportProgress {
  readonly completedCount: number;
  readonly totalCount: number;
  readonly remainingMs: number | null;
}

/** How long to render frames before yielding to the event loop. */
const TIME_SLICE_MS = 12;
/** The minimum interval between progress updates, so that the numbers stay readable. */
const PROGRESS_INTERVAL_MS = 250;

/** Exports videos of a run, one at a time. An export continues even when no UI is showing it. */
export class VideoExporter {
  /** Contains the canvas with the current frame. The UI can attach it to show a preview. */
  readonly previewElement = document.createElement('div');
  readonly #surface = createCanvasSurface(this.previewElement);
  /** The time range that the user entered most recently. */
  lastRangeInput: TimeRangeInput | null = null;
  /** The steps of the screen on which the user last opened the form. */
  lastSteps: readonly VideoStep[] = [];
  #run: Run | null = null;
  #player: OffscreenPlayer | null = null;
  readonly #progress = createStore<VideoExportProgress | null>(() => null);
  #abortController = new AbortController();
  /** Interrupts the seek for a preview frame that is no longer needed. */
  #cancelPreview = (): void => {};
  #cancelExport = (): void => {};
  /** Serializes access to the offscreen player. */
  #queue: Promise<unknown> = Promise.resolve();

  readonly progress = this.#progress.getState;
  readonly subscribe = this.#progress.subscribe;

  #createRenderer(player: OffscreenPlayer, spec: VideoSpec): VideoRenderer {
    const { width, height, scale } = spec.size;
    this.previewElement.style.setProperty('--ratio', String(width / height));
    this.#surface.resize(width, height, scale / devicePixelRatio);
    return new VideoRenderer(player, spec, this.#surface);
  }

  /**
   * Runs `work` with an offscreen player for the run, after all previously queued work has
   * finished.
   */
  withPlayer<T>(run: Run, work: (player: OffscreenPlayer) => Promise<T>): Promise<T> {
    const next = this.#queue.then(loadDetails).then(() => {
      const player = run === this.#run ? this.#player : null;
      this.#run = run;
      this.#player = player ?? createOffscreenPlayer(run);
      return work(this.#player);
    });
    this.#queue = next.catch(() => {});
    return next;
  }

  /** Renders the first frame to the canvas. A later preview or export cancels it. */
  preview(run: Run, spec: VideoSpec, isCurrent: () => boolean): Promise<void> {
    this.#cancelPreview();
    return this.withPlayer(run, async (offscreen) => {
      if (!isCurrent()) return;
      this.#cancelPreview = () => offscreen.player.pause();
      await this.#createRenderer(offscreen, spec).renderFrame(0);
      this.#cancelPreview = () => {};
    });
  }

  /** Returns the video's captions as subtitle cues. */
  cues = (run: Run, spec: VideoSpec): Promise<readonly CaptionCue[]> =>
    this.withPlayer(run, (player) => new VideoRenderer(player, spec, this.#surface).cues());

  stop(): void {
    this.#abortController.abort();
    this.#cancelExport();
  }

  /** Renders and encodes the video. Resolves to null if `stop` is called first. */
  exportVideo(
    run: Run,
    spec: VideoSpec,
    format: VideoFormat,
    metadata: VideoMetadata,
  ): Promise<Blob | null> {
    this.#abortController = new AbortController();
    const { signal } = this.#abortController;
    this.#cancelPreview();
    this.#progress.setState({
      completedCount: 0,
      totalCount: videoFrameCount(spec),
      remainingMs: null,
    });
    return this.withPlayer(run, async (offscreen) => {
      this.#cancelExport = () => offscreen.player.pause();
      const renderer = this.#createRenderer(offscreen, spec);
      const recording = await startRecording(this.#surface.canvas, format, metadata, signal);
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
      this.#progress.setState(null);
    });
  }

  /** Renders and encodes each frame in order. Throws if the export is aborted. */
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
        this.#progress.setState({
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
