import { parseStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { StoryController, StoryDeps } from './story-controller.ts';

/** Said where the story would be, and of whatever asked for it. */
export const STORY_LOAD_ERROR =
  'The story could not be loaded. Check your connection and try again.';

/** Where the story waits until somebody asks for it. */
export class StoryLoader {
  readonly #deps: StoryDeps;
  #loading: Promise<StoryController | null> | null = null;
  #controller: StoryController | null = null;

  constructor(deps: StoryDeps) {
    this.#deps = deps;
  }

  /** The storyteller, loaded with all chapters when first asked for; null, which is told, when they cannot be had. */
  load(): Promise<StoryController | null> {
    this.#loading ??= this.#importController();
    return this.#loading;
  }

  /**
   * Opens a step where it begins; without one where the story was left, or at its beginning. False when the story
   * has no such step.
   */
  async open(place: StoryStepRef | null = null): Promise<boolean> {
    const { store } = this.#deps;
    store.getState().showPanel('story');
    const controller = await this.#loadForCurrentRun();
    if (!controller) return true;
    if (place) return controller.open(place);
    const last = parseStepRef(store.getState().settings.story.last);
    if (last === null || !controller.open(last)) controller.openFirst();
    return true;
  }

  /** Goes on, goes back, or does what the step asks for. */
  navigate(command: 'next' | 'back' | 'show'): void {
    this.#controller?.[command]();
  }

  /** Goes on at a step in the run that a link has opened. False when the story has no such step. */
  async resumeFromLink(place: StoryStepRef): Promise<boolean> {
    const { store, player } = this.#deps;
    const controller = await this.#loadForCurrentRun(() => player.settled());
    if (!controller) return true;
    if (!controller.resumeFromLink(place)) return false;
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
  createPausePredicate(): ((event: AuroraEvent) => boolean) | null {
    return this.#controller?.createPausePredicate() ?? null;
  }

  /** Null as well when somebody has opened another run meanwhile: that one is left alone. */
  async #loadForCurrentRun(
    settled = async (): Promise<boolean> => true,
  ): Promise<StoryController | null> {
    const { player } = this.#deps;
    const { scenario } = player.run();
    const controller = await this.load();
    const isSettled = await settled();
    return isSettled && player.run().scenario === scenario ? controller : null;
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
      // Whoever asks again has it tried again.
      this.#loading = null;
      this.#deps.store.getState().toast(STORY_LOAD_ERROR, { tone: 'problem' });
      return null;
    }
  }
}
