import { loadQuestion } from '../../../lessons/course/load.ts';
import type { Question } from '../../../lessons/kit/question.ts';
import type { LessonName } from '../../../lessons/names.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AppStore } from '../../store/app-store.ts';
import { SANDBOX_SCREEN } from '../../store/navigation/screen.ts';

/** Loads the code that renders a question, so that the run and the screen can switch together. */
export type LoadScreen = (name: LessonName, hasLesson: boolean) => Promise<void>;

interface QuestionLoaderDeps {
  readonly loadScreen?: LoadScreen | undefined;
  readonly store: AppStore;
}

const QUESTION_LOAD_ERROR = 'This lesson could not be loaded. Check your connection and try again.';

/** Fetches the code of a question and of its screen. It changes nothing on screen. */
export class QuestionLoader {
  readonly #deps: QuestionLoaderDeps;

  constructor(deps: QuestionLoaderDeps) {
    this.#deps = deps;
  }

  /** Preloads a question that the user is likely to open next. Errors are ignored. */
  async preload(name: LessonName): Promise<void> {
    await this.#loadWithScreen(name).catch(() => {});
  }

  /** Like `load`, for the function that creates the question of a zoom level. */
  async loadZoom() {
    const loaded = await this.reportFailure(
      Promise.all([
        import('../../../lessons/adapters/zoom/zoom-question.ts').then(
          ({ questionForZoomLevel }) => questionForZoomLevel,
        ),
        this.#deps.loadScreen?.(SANDBOX_SCREEN.lesson, true),
      ]),
    );
    return loaded?.[0];
  }

  /** Loads a question. On failure, shows an error toast and returns undefined. */
  load(name: LessonName, linkedRun?: Run): Promise<Question | null | undefined> {
    return this.reportFailure(this.#loadWithScreen(name, linkedRun));
  }

  async #loadWithScreen(name: LessonName, linkedRun?: Run): Promise<Question | null> {
    const screen = this.#deps.loadScreen?.(name, name === 'drill' && linkedRun !== undefined);
    const [question] = await Promise.all([loadQuestion(name, linkedRun), screen]);
    return question;
  }

  async reportFailure<T>(loading: Promise<T>): Promise<T | undefined> {
    try {
      return await loading;
    } catch {
      this.#deps.store.getState().toast(QUESTION_LOAD_ERROR, { tone: 'problem' });
      return undefined;
    }
  }
}
