import { wordCount } from '../../lessons/glossary/prose.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { AppStore } from '../store/app-store.ts';

/** An unhurried reader takes so long for a word, and so long to look up from one text to the stage. */
const READING_MS_PER_WORD = 300;
const BASE_READING_MS = 2_000;

/** How long a text stays, in milliseconds, before the story goes on by itself. */
export const readingTimeMs = (text: string): number =>
  BASE_READING_MS + READING_MS_PER_WORD * wordCount(text);

interface StoryAutoplayDeps {
  readonly store: AppStore;
  readonly frames: FrameScheduler;
}

/** Turns the pages for whoever lets the story play by itself: a text stays for as long as it takes to read. */
export class StoryAutoplay {
  readonly #deps: StoryAutoplayDeps;
  #cancelTimer: (() => void) | null = null;

  constructor(deps: StoryAutoplayDeps) {
    this.#deps = deps;
  }

  /** Once the text could be read, goes on, if somebody still watches. */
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
