import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import {
  formatZoomLevel,
  parseZoomLevel,
  type ZoomLevel,
} from '../../../lessons/adapters/zoom/zoom-level.ts';
import type { Question } from '../../../lessons/kit/question.ts';
import { restoreZoom } from '../../../lessons/released/link-keys.ts';
import { SANDBOX_SCREEN } from '../../store/navigation/screen.ts';
import type { QuestionDeps } from '../runner/question-deps.ts';
import type { QuestionMoments } from '../runner/question-moments.ts';
import { reportFailure } from './question-loader.ts';

interface QuestionZoomDeps extends QuestionDeps {
  readonly moments: QuestionMoments;
  onChange(): void;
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

  /** Zooms out to the volume, unless the screen shows it already. The tools have no zoom levels. */
  async showVolume(): Promise<void> {
    const { screen } = this.#deps.store.getState();
    const hasMap = screen.kind === 'first' && hasTiles(this.#deps.player.run().scenario.config);
    const isOwn = hasMap && this.name === null;
    if (!isOwn && screen.kind !== 'workbench') await this.#show({ kind: 'volume' });
  }

  /** Zooms in on a protection group's cluster. The default is the most recently written group. */
  showGroup = (group = this.#deps.moments.moment().group.id): Promise<void> =>
    this.#show({ kind: 'group', group });

  async #show(level: ZoomLevel): Promise<void> {
    const show = await this.#deps.store.getState().load(this.#load());
    show?.(level);
  }

  /** Loads a link's zoom level. Returns a function that shows it, if the run has that level. */
  async loadLinked(name: string): Promise<() => void> {
    const show = await this.#load();
    return () => {
      const view = this.#deps.player.view();
      const { zoom, opened } = restoreZoom(name, view);
      const level = parseZoomLevel(zoom, view);
      if (opened) this.#deps.store.getState().setOpened(opened);
      if (level) show(level);
    };
  }

  /** Loads the levels' code. Returns a function that shows a level. */
  async #load(): Promise<(level: ZoomLevel) => void> {
    const loading = Promise.all([
      import('../../../lessons/adapters/zoom/zoom-question.ts').then(
        ({ questionForZoomLevel }) => questionForZoomLevel,
      ),
      this.#deps.loadScreen?.(SANDBOX_SCREEN.lesson, true),
    ]);
    const [questionForZoomLevel] = (await reportFailure(this.#deps, loading)) ?? [];
    return (level) => {
      const name = formatZoomLevel(level);
      if (!questionForZoomLevel || name === this.name) return;
      const origin = this.#deps.store.getState().screen.kind === 'first' ? 'cluster' : 'question';
      this.#shown = { name, question: questionForZoomLevel(level, origin) };
      this.#deps.onChange();
    };
  }

  /** Returns to the question's own picture, without calling `onChange`. */
  clear(): void {
    this.#shown = null;
  }
}
