import { parseStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { StoryController, StoryDeps } from './story-controller.ts';

/** Shown in the story panel and as a toast when the story fails to load. */
export const STORY_LOAD_ERROR =
  'The story could not be loaded. Check your connection and try again.';

/** Loads the story controller and chapters on first use, and forwards calls to the controller. */
export class StoryLoader {
  readonly #deps: StoryDeps;
  #loading: Promise<StoryController | null> | null = null;
  #controller: StoryController | null = null;

  constructor(deps: StoryDeps) {
    this.#deps = deps;
  }

  /**
   * Loads the controller and all chapters on the first call. If loading fails, shows a toast and
   * resolves to null.
   */
  load(): Promise<StoryController | null> {
    this.#loading ??= this.#importController();
    return this.#loading;
  }

  /** Opens a step at its start. Without `place`, opens the last visited step, or else the first. */
  async open(place: StoryStepRef | null = null): Promise<void> {
    const { player, store } = this.#deps;
    const { scenario } = player.run();
    const isCurrent = store.getState().beginLoad();
    const controller = await this.load();
    // The story must not replace a screen or a run that the user opened in the meantime.
    if (!isCurrent() || player.run().scenario !== scenario) return;
    const step = place ?? parseStepRef(store.getState().settings.story.last);
    const isOpen = step !== null && controller?.open(step);
    if (!isOpen && !place) controller?.openFirst();
    store.getState().showPanel('story');
  }

  /** Moves to the next or previous step, or demonstrates the current one (`show`). */
  navigate(command: 'next' | 'back' | 'show'): void {
    this.#controller?.[command]();
  }

  /** Reevaluates the current step, if there is one. */
  refresh(): void {
    this.#controller?.refresh();
  }

  /**
   * Returns a predicate for the event that completes the current step, or null if no step is
   * waiting.
   */
  createPausePredicate(): ((event: AuroraEvent) => boolean) | null {
    return this.#controller?.createPausePredicate() ?? null;
  }

  async #importController(): Promise<StoryController | null> {
    try {
      const [{ StoryController }, { CHAPTERS }] = await Promise.all([
        import('./story-controller.ts'),
        import('../../lessons/chapters/chapters.ts'),
      ]);
      this.#controller = new StoryController(this.#deps, CHAPTERS);
      return this.#controller;
    } catch {
      // Clear the cached promise so that the next call retries.
      this.#loading = null;
      this.#deps.store.getState().toast(STORY_LOAD_ERROR, { tone: 'problem' });
      return null;
    }
  }
}
