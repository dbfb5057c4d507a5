/**
 * Drives the teaching mode with the open `Lesson`, and passes it the commands of links. It alone detects that a file,
 * the workbench or the console API has replaced a lesson's run.
 */

import { deepEqual } from '../../base/json-values.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Driver } from '../director/driver.ts';
import { isLessonScreen, SANDBOX_SCREEN, type Screen } from '../store/navigation/screen.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import type { Lesson, LessonProgress, StepBarModel } from './lesson.ts';
import { LogLesson } from './log-lesson.ts';
import { PracticeLesson } from './practice-lesson.ts';
import { type LessonDeps, QuestionLesson } from './question-lesson.ts';
import type { SizeSwitcher } from './size-switcher.ts';
import { sequelOf, stepBarOf } from './step-bar.ts';
import { suspendSteppingElsewhere } from './suspend-stepping.ts';
import { YourWriteLesson } from './your-write-lesson.ts';

export class LessonPlayer {
  readonly #deps: LessonDeps;
  readonly #question: Lesson;
  readonly #practice: Lesson;
  readonly log: LogLesson;
  readonly yourWrite: YourWriteLesson;
  #bar: StepBarModel | null = null;

  constructor(deps: LessonDeps, sizes: SizeSwitcher) {
    this.#deps = deps;
    this.#question = new QuestionLesson(deps);
    this.#practice = new PracticeLesson(deps);
    this.log = new LogLesson(deps);
    this.yourWrite = new YourWriteLesson(deps, sizes);
    suspendSteppingElsewhere(deps);
    deps.director.cast('teaching', this.#driver());
    this.#report();
    deps.questions.subscribe(this.#report);
    deps.player.subscribe(() => this.#leaveIfRunChanged());
    deps.store.subscribe(({ screen }, before) => {
      if (screen === before.screen) return;
      this.#report();
      this.#lessonOf(before.screen)?.leave?.();
      this.#leaveIfRunChanged();
    });
  }

  /** A zoom level is a question that covers its screen. The stepper goes on beside the tools. */
  #lessonOf(screen: Screen, isZoomed = false): Lesson | null {
    if (!isLessonScreen(screen)) return this.#deps.director.hasSteps() ? this.yourWrite : null;
    if (screen.lesson === SANDBOX_SCREEN.lesson && !isZoomed) return this.yourWrite;
    if (screen.kind === 'log') return this.log;
    return screen.kind === 'practice' ? this.#practice : this.#question;
  }

  get #current(): Lesson | null {
    const { store, questions } = this.#deps;
    return this.#lessonOf(store.getState().screen, questions.zoom.question !== null);
  }

  /** The sandbox shows its own lesson, which is live or stepping. */
  #report = (): void => {
    const lesson = this.#current;
    this.#deps.director.setStarted('teaching', lesson !== null && lesson !== this.yourWrite);
  };

  #driver(): Driver {
    const { questions, practice, store } = this.#deps;
    return {
      move: (direction) => (direction === 1 ? this.next() : this.previous()),
      leadOn: async (direction) =>
        direction === 1 && this.bar()
          ? sequelOf(this.#deps).open()
          : questions.openAdjacent(direction),
      continuesAnswer: (direction) =>
        direction === 1
          ? this.progress() !== 'finished'
          : questions.guide.canGoBack() || !!practice.current()?.step,
      leave: () =>
        questions.zoom.question
          ? questions.runAction({ label: '', resetsZoom: true })
          : this.bar() && store.getState().openCourse(),
    };
  }

  /**
   * If the lesson cannot describe the new run, switches to the first screen, which can describe any
   * run.
   */
  #leaveIfRunChanged(): void {
    const { player, questions } = this.#deps;
    if (this.#current?.owns?.(player.run()) === false) questions.resume(SANDBOX_SCREEN, null);
  }

  open = (route: LessonRoute): ShowRoute | Promise<ShowRoute> =>
    this.#lessonOf(route.screen, route.kind === 'run' && !!route.ui['zoom'])?.open(route) ?? null;

  next = (): boolean => this.#current?.next?.() ?? false;
  previous = (): boolean => this.#current?.previous?.() ?? false;
  choose = (index: number): boolean => this.#current?.choose?.(index) ?? false;
  progress = (): LessonProgress => this.#current?.progress() ?? 'finished';
  isAtFollowUp = (): boolean => this.#current?.isAtFollowUp?.() ?? false;
  linkKeys = (): LinkUiSettings => this.#current?.linkKeys?.() ?? {};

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
}
