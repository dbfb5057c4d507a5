/**
 * Passes the commands of links, keys and tours to the open `Lesson`. It alone detects that a file,
 * the workbench or the console API has replaced a lesson's run.
 */
import { deepEqual } from '../../scenario/json-values.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { isLessonScreen, SANDBOX_SCREEN, type Screen } from '../store/navigation/screen.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import type { Lesson, LessonProgress, StepBarModel, Steps } from './lesson.ts';
import { LogLesson } from './log-lesson.ts';
import { PracticeLesson } from './practice-lesson.ts';
import { type LessonDeps, QuestionLesson } from './question-lesson.ts';
import type { SizeSwitcher } from './size-switcher.ts';
import { sequelOf, stepBarOf } from './step-bar.ts';
import { suspendSteppingElsewhere } from './suspend-stepping.ts';
import { YourWriteLesson } from './your-write-lesson.ts';

export class LessonPlayer implements Steps {
  readonly #deps: LessonDeps;
  readonly #question: Lesson;
  readonly #practice: Lesson;
  readonly log: LogLesson;
  readonly yourWrite: YourWriteLesson;
  #screenSteps: Steps | null = null;
  #bar: StepBarModel | null = null;

  constructor(deps: LessonDeps, sizes: SizeSwitcher) {
    this.#deps = deps;
    this.#question = new QuestionLesson(deps);
    this.#practice = new PracticeLesson(deps);
    this.log = new LogLesson(deps);
    this.yourWrite = new YourWriteLesson(deps, sizes);
    suspendSteppingElsewhere(deps.player, deps.store, deps.stepSelection, deps.stepper);
    deps.player.subscribe(() => this.#leaveIfRunChanged());
    deps.store.subscribe(({ screen }, before) => {
      if (screen === before.screen) return;
      this.#lessonOf(before.screen)?.leave?.();
      this.#leaveIfRunChanged();
    });
  }

  /** A zoom level is a question that covers its screen. The stepper goes on beside the tools. */
  #lessonOf(screen: Screen, isZoomed = false): Lesson | null {
    if (!isLessonScreen(screen)) return this.#deps.stepper.hasSteps() ? this.yourWrite : null;
    if (screen.lesson === SANDBOX_SCREEN.lesson && !isZoomed) return this.yourWrite;
    if (screen.kind === 'log') return this.log;
    return screen.kind === 'practice' ? this.#practice : this.#question;
  }

  get #current(): Lesson | null {
    const { store, questions } = this.#deps;
    return this.#lessonOf(store.getState().screen, questions.zoom.question !== null);
  }

  /** True if the sandbox shows the lesson. A tour and an embed's parent page then keep their keys. */
  isOnSandbox = (): boolean => this.#current === this.yourWrite;

  /**
   * If the lesson cannot describe the new run, switches to the first screen, which can describe any
   * run.
   */
  #leaveIfRunChanged(): void {
    const { player, questions } = this.#deps;
    if (this.#current?.owns(player.run()) === false) questions.resume(SANDBOX_SCREEN, null);
  }

  open = (route: LessonRoute): ShowRoute | Promise<ShowRoute> =>
    this.#lessonOf(route.screen, route.kind === 'run' && !!route.ui['zoom'])?.open(route) ?? null;

  /**
   * Sends the Forward and Back commands to a screen that has its own steps, such as an
   * incident. Returns a function that stops sending them.
   */
  stepWith(steps: Steps): () => void {
    this.#screenSteps = steps;
    return () => {
      if (this.#screenSteps === steps) this.#screenSteps = null;
    };
  }

  get #steps(): Steps | null {
    return this.#screenSteps ?? this.#current;
  }

  next = (): boolean => this.#steps?.next() ?? false;
  previous = (): boolean => this.#steps?.previous() ?? false;
  choose = (index: number): boolean => this.#current?.choose(index) ?? false;
  progress = (): LessonProgress => this.#current?.progress() ?? 'finished';
  isAtFollowUp = (): boolean => this.#current?.isAtFollowUp?.() ?? false;
  linkKeys = (): LinkUiSettings => this.#current?.linkKeys() ?? {};

  /** Calls `listener` after any change that `bar` may reflect, including each frame of playback. */
  subscribe = (listener: () => void): (() => void) => {
    const { player, store, questions, practice, stepper } = this.#deps;
    const sources = [player, store, questions, practice, stepper, this.log];
    const stops = sources.map((source) => source.subscribe(listener));
    return () => {
      for (const stop of stops) stop();
    };
  };

  /** Null on a screen that is not stepped. The same object is returned until its content changes. */
  bar = (): StepBarModel | null => {
    const place = this.#current?.place();
    const bar = place ? stepBarOf(place, this.#deps) : null;
    if (!deepEqual(bar, this.#bar)) this.#bar = bar;
    return this.#bar;
  };

  /** Leaves the innermost of a zoom level, the stepper and a stepped lesson. */
  async exit(): Promise<void> {
    const { questions, stepper, store, reducedMotion } = this.#deps;
    if (questions.zoom.question) await questions.runAction({ label: '', resetsZoom: true });
    else if (stepper.hasSteps()) stepper.leave(!reducedMotion());
    else if (this.bar()) store.getState().openCourse();
  }

  /** Takes a step or, at either end of the lesson, opens the adjacent one. */
  async move(direction: 1 | -1): Promise<void> {
    if (direction === 1 ? this.next() : this.previous()) return;
    if (direction === 1 && this.bar()) await sequelOf(this.#deps).open();
    else await this.#deps.questions.openAdjacent(direction);
  }
}
