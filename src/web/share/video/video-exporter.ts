/**
 * Exports a time range of a run as a video, entirely in the browser. `VideoExporter` replays the
 * run on an offscreen player. For each frame, `VideoRenderer` seeks the player and paints the scene
 * from `frame-builder.ts`, with captions from `CaptionTrack`. `recording.ts` encodes the canvas with
 * Mediabunny, in a format chosen by `encoding.ts`, while `EncoderWatchdog` detects stalls. Frames
 * depend only on simulated time, so a slow machine produces the same video.
 */

import { createStore } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import { TimeSlice, yieldToPage } from '../../../app/clock/sliced-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { createCanvasSurface } from '../../../graphics/render/surface.ts';
import type { CaptionCue } from './captions.ts';
import type { VideoFormat } from './encoding.ts';
import { createOffscreenPlayer, type OffscreenPlayer } from './offscreen-player.ts';
import { startRecording, type VideoMetadata } from './recording.ts';
import type { TimeRangeInput } from './video-options.ts';
import { VideoRenderer, type VideoSpec, videoFrameCount } from './video-renderer.ts';
import type { VideoStep } from './video-steps.ts';

/** The progress of an export. `remainingMs` is null until there is an estimate. */
export interface VideoExportProgress {
  readonly completedCount: number;
  readonly totalCount: number;
  readonly remainingMs: number | null;
}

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
  readonly #source: RunPlayer;
  #last: { readonly key: readonly unknown[]; readonly offscreen: OffscreenPlayer } | null = null;
  readonly #progress = createStore<VideoExportProgress | null>(() => null);
  #abortController = new AbortController();
  /** Interrupts the seek for a preview frame that is no longer needed. */
  #cancelPreview = (): void => {};
  #cancelExport = (): void => {};
  /** Serializes access to the canvas. */
  #queue: Promise<unknown> = Promise.resolve();

  readonly progress = this.#progress.getState;
  readonly subscribe = this.#progress.subscribe;

  constructor(source: RunPlayer) {
    this.#source = source;
  }

  #createRenderer(player: OffscreenPlayer, spec: VideoSpec): VideoRenderer {
    const { width, height, scale } = spec.size;
    this.previewElement.style.setProperty('--ratio', String(width / height));
    this.#surface.resize(width, height, scale / devicePixelRatio);
    return new VideoRenderer(player, spec, this.#surface);
  }

  /** Keeps the last player, with what it has simulated, unless the source has changed or gone further. */
  #offscreenPlayer(): OffscreenPlayer {
    const key = [this.#source.run(), this.#source.edge()];
    if (!this.#last || !shallow(key, this.#last.key))
      this.#last = { key, offscreen: createOffscreenPlayer(this.#source) };
    return this.#last.offscreen;
  }

  /** Runs `work` with an offscreen player for the present run, after all earlier work. */
  withPlayer<T>(work: (player: OffscreenPlayer) => Promise<T>): Promise<T> {
    const offscreen = this.#offscreenPlayer();
    const next = this.#queue.then(loadDetails).then(() => work(offscreen));
    this.#queue = next.catch(() => {});
    return next;
  }

  /** Renders the first frame to the canvas. A later preview or export cancels it. */
  preview(spec: VideoSpec, isCurrent: () => boolean): Promise<void> {
    this.#cancelPreview();
    return this.withPlayer(async (offscreen) => {
      if (!isCurrent()) return;
      this.#cancelPreview = () => offscreen.player.pause();
      await this.#createRenderer(offscreen, spec).renderFrame(0);
      this.#cancelPreview = () => {};
    });
  }

  /** Returns the video's captions as subtitle cues, or null if `stop` is called first. */
  cues = (spec: VideoSpec): Promise<readonly CaptionCue[] | null> =>
    this.#export(spec, (offscreen, beforeFrame) =>
      new VideoRenderer(offscreen, spec, this.#surface).cues(beforeFrame),
    );

  stop(): void {
    this.#abortController.abort();
    this.#cancelExport();
  }

  /** Renders and encodes the video. Resolves to null if `stop` is called first. */
  exportVideo(spec: VideoSpec, format: VideoFormat, metadata: VideoMetadata): Promise<Blob | null> {
    return this.#export(spec, async (offscreen, beforeFrame) => {
      const renderer = this.#createRenderer(offscreen, spec);
      const { signal } = this.#abortController;
      const recording = await startRecording(this.#surface.canvas, format, metadata, signal);
      try {
        for (let frame = 0; frame < videoFrameCount(spec); frame++) {
          await beforeFrame(frame);
          await renderer.renderFrame(frame);
          await recording.addFrame();
        }
        return await recording.finish();
      } catch (error) {
        await recording.cancel();
        throw error;
      }
    });
  }

  /** Runs `work`, which awaits `beforeFrame` to report its progress. That throws after `stop`. */
  #export<T>(
    spec: VideoSpec,
    work: (offscreen: OffscreenPlayer, beforeFrame: (frame: number) => Promise<void>) => Promise<T>,
  ): Promise<T | null> {
    this.#abortController = new AbortController();
    const { signal } = this.#abortController;
    this.#cancelPreview();
    const totalCount = videoFrameCount(spec);
    this.#progress.setState({ completedCount: 0, totalCount, remainingMs: null });
    const slice = new TimeSlice(() => performance.now());
    let [startMs, notifiedMs] = [0, 0];
    const beforeFrame = (completedCount: number): Promise<void> => {
      const nowMs = performance.now();
      // The first frame also replays the run up to it, which would inflate the estimate.
      if (completedCount <= 1) [startMs, notifiedMs] = [nowMs, nowMs];
      if (nowMs - notifiedMs > PROGRESS_INTERVAL_MS) {
        const frameMs = (nowMs - startMs) / (completedCount - 1);
        const remainingMs = frameMs * (totalCount - completedCount);
        this.#progress.setState({ completedCount, totalCount, remainingMs });
        notifiedMs = nowMs;
      }
      return yieldToPage(slice, signal);
    };
    return this.withPlayer((offscreen) => {
      this.#cancelExport = () => offscreen.player.pause();
      return work(offscreen, beforeFrame);
    })
      .catch((error) => {
        if (error === signal.reason) return null;
        throw error;
      })
      .finally(() => {
        this.#cancelExport = () => {};
        this.#progress.setState(null);
      });
  }
}
