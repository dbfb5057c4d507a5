import { wordCount } from '../../lessons/glossary/prose.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * The reading time per word at a relaxed pace. `BASE_READING_MS` adds time to look at the diagram.
 */
const READING_MS_PER_WORD = 300;
const BASE_READING_MS = 2_000;

/** Returns how long autoplay shows a text before it advances. */
export const readingTimeMs = (text: string): number =>
  BASE_READING_MS + READING_MS_PER_WORD * wordCount(text);

interface StoryAutoplayDeps {
  readonly store: AppStore;
  readonly frames: FrameScheduler;
}

/** Advances the story automatically, after showing each text long enough to be read. */
export class StoryAutoplay {
  readonly #deps: StoryAutoplayDeps;
  #cancelTimer: (() => void) | null = null;

  constructor(deps: StoryAutoplayDeps) {
    this.#deps = deps;
  }

  /** Calls `advance` after the text's reading time, if autoplay is still on. */
  scheduleAfterReading(text: string, advance: () => void): void {
    this.stop();
    const { store, frames } = this.#deps;
    if (!store.getState().autoplay) return;
    this.#cancelTimer = frames.after(readingTimeMs(text), () => {
      if (store.getState().autoplay) advance();
    });
  }

  stop(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }
}
