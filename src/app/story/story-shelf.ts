import { parseStepRef, type StoryStepRef } from '../../lessons/steps/place.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { StoryParts, Storyteller } from './storyteller.ts';

/** Said where the story would be, and of whatever asked for it. */
export const UNREADABLE = 'The story could not be loaded. Check your connection and try again.';

/** Where the story waits until somebody asks for it. */
export class StoryShelf {
  readonly #parts: StoryParts;
  #loading: Promise<Storyteller | null> | null = null;
  #controller: Storyteller | null = null;

  constructor(parts: StoryParts) {
    this.#parts = parts;
  }

  /** The storyteller, loaded with all chapters when first asked for; null, which is told, when they cannot be had. */
  take(): Promise<Storyteller | null> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  /**
   * Opens a step where it begins; without one where the story was left, or at its beginning. False when the story
   * has no such step.
   */
  async open(place: StoryStepRef | null = null): Promise<boolean> {
    const { store } = this.#parts;
    store.getState().showPanel('story');
    const controller = await this.#takeForRun();
    if (!controller) return true;
    if (place) return controller.open(place);
    const last = parseStepRef(store.getState().settings.story.last);
    if (last === null || !controller.open(last)) controller.openFirst();
    return true;
  }

  /** Goes on, goes back, or does what the step asks for. */
  turn(command: 'next' | 'back' | 'show'): void {
    this.#controller?.[command]();
  }

  /** Goes on at a step in the run that a link has opened. False when the story has no such step. */
  async adopt(place: StoryStepRef): Promise<boolean> {
    const { store, player } = this.#parts;
    const controller = await this.#takeForRun(() => player.settled());
    if (!controller) return true;
    if (!controller.adopt(place)) return false;
    store.getState().showPanel('story');
    return true;
  }

  /** Back to the list of chapters; the run stays as it is. */
  close(): void {
    this.#controller?.close();
  }

  /** Has the step looked at anew, if somebody is at one. */
  refresh(): void {
    this.#controller?.refresh();
  }

  /** A test of events for what the step waits for; null when nobody is at one that waits. */
  pauseTest(): ((event: AuroraEvent) => boolean) | null {
    return this.#controller?.pauseTest() ?? null;
  }

  /** Null as well when somebody has opened another run meanwhile: that one is left alone. */
  async #takeForRun(settled = async (): Promise<boolean> => true): Promise<Storyteller | null> {
    const { player } = this.#parts;
    const { scenario } = player.run();
    const controller = await this.take();
    const isSettled = await settled();
    return isSettled && player.run().scenario === scenario ? controller : null;
  }

  async #load(): Promise<Storyteller | null> {
    try {
      const [{ Storyteller }, { CHAPTERS }] = await Promise.all([
        import('./storyteller.ts'),
        import('../../lessons/chapters/chapters.ts'),
      ]);
      this.#controller = new Storyteller(this.#parts, CHAPTERS);
      return this.#controller;
    } catch {
      // Whoever asks again has it tried again.
      this.#loading = null;
      this.#parts.store.getState().toast(UNREADABLE, { tone: 'problem' });
      return null;
    }
  }
}
