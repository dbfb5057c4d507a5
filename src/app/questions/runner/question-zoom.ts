import type { Question } from '../../../lessons/questions/question.ts';
import { formatZoomLevel, type ZoomLevel } from '../../../lessons/questions/zoom/zoom-level.ts';

interface QuestionZoomDeps {
  onChange(): void;
  loadScreen(): Promise<void> | undefined;
}

/** The zoom level that temporarily replaces a question's own picture and caption. */
export class QuestionZoom {
  readonly #deps: QuestionZoomDeps;
  #shown: { readonly name: string; readonly question: Question } | null = null;

  constructor(deps: QuestionZoomDeps) {
    this.#deps = deps;
  }

  /** The question that draws the level, or null if the user has not zoomed. */
  get question(): Question | null {
    return this.#shown?.question ?? null;
  }

  /** The level as a link stores it, or null if the user has not zoomed. */
  get name(): string | null {
    return this.#shown?.name ?? null;
  }

  /** Loads the levels' code. Returns a function that shows a level. */
  async load(): Promise<(level: ZoomLevel) => void> {
    const [{ questionForZoomLevel }] = await Promise.all([
      import('../../../lessons/questions/zoom/zoom-question.ts'),
      this.#deps.loadScreen(),
    ]);
    return (level) => {
      const name = formatZoomLevel(level);
      if (name === this.name) return;
      this.#shown = { name, question: questionForZoomLevel(level) };
      this.#deps.onChange();
    };
  }

  /** Returns to the question's own picture, without calling `onChange`. */
  clear(): void {
    this.#shown = null;
  }
}
