import type { QuestionScreenName } from '../../../lessons/questions/names.ts';
import type { Question, QuestionMoment } from '../../../lessons/questions/question.ts';
import { formatZoomLevel, type ZoomLevel } from '../../../lessons/questions/zoom/zoom-level.ts';

interface QuestionZoomDeps {
  screenName(): QuestionScreenName;
  moment(): QuestionMoment;
  onChange(): void;
  loadScreen(): Promise<void> | undefined;
}

/** The zoom level that temporarily replaces a question's own picture and caption. */
export class QuestionZoom {
  readonly #deps: QuestionZoomDeps;
  #shown: { readonly level: ZoomLevel; readonly question: Question } | null = null;

  constructor(deps: QuestionZoomDeps) {
    this.#deps = deps;
  }

  /** The question that draws the level, or null if the user has not zoomed. */
  get question(): Question | null {
    return this.#shown?.question ?? null;
  }

  /** The level as a link stores it, or null if the user has not zoomed. */
  get name(): string | null {
    return this.#shown && formatZoomLevel(this.#shown.level);
  }

  /** Zooms in (1) on the named item, or zooms out (-1). */
  async step(direction: 1 | -1, name: string | null): Promise<void> {
    const { zoomLevelBelow, zoomLevelAbove, initialZoomLevel, questionForZoomLevel } =
      await this.#loadLevels();
    const moment = this.#deps.moment();
    const level = this.#shown?.level ?? initialZoomLevel(this.#deps.screenName(), moment);
    const next =
      direction === 1 ? zoomLevelBelow(level, moment, name) : zoomLevelAbove(level, moment);
    if (next) this.#show(next, questionForZoomLevel(next));
  }

  /** Loads a link's level. Returns a function that shows it, if the run has that level. */
  async load(name: string): Promise<() => void> {
    const { parseZoomLevel, questionForZoomLevel } = await this.#loadLevels();
    return () => {
      const level = parseZoomLevel(name, this.#deps.moment());
      if (level) this.#show(level, questionForZoomLevel(level));
    };
  }

  /** Returns to the question's own picture, without calling `onChange`. */
  clear(): void {
    this.#shown = null;
  }

  async #loadLevels() {
    const [levels] = await Promise.all([
      import('../../../lessons/questions/zoom/zoom-question.ts'),
      this.#deps.loadScreen(),
    ]);
    return levels;
  }

  #show(level: ZoomLevel, question: Question): void {
    this.#shown = { level, question };
    this.#deps.onChange();
  }
}
