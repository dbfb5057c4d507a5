import { adjacentLesson } from '../../lessons/course/order.ts';
import { depthOf } from '../../lessons/course/outline.ts';
import { wordIn } from '../../lessons/story/word-run.ts';
import {
  HOME_OPENING,
  SANDBOX_OPENING,
  TERABYTE_OPENING,
} from '../../lessons/story/your-write/openings.ts';
import { nextKill } from '../../lessons/story/your-write/presentation.ts';
import { cleanWord } from '../../text/word.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import { isCourseScreen } from '../store/navigation/screen.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import { resetViewFor, showRun } from '../url/show-run.ts';
import type { Lesson, LessonPlace, LessonProgress } from './lesson.ts';
import type { LessonDeps } from './question-lesson.ts';
import type { SizeSwitcher } from './size-switcher.ts';

const NAME = 'your-write';

/**
 * The story's first part, on the first screen. The stepper holds its state and the sandbox draws
 * it, so the part also runs before the app has loaded, and in an embed that never loads it.
 */
export class YourWriteLesson implements Lesson {
  readonly #deps: LessonDeps;
  readonly #sizes: SizeSwitcher;
  #hasPresentedOutage = false;
  #endPresentation: (() => void) | null = null;

  constructor(deps: LessonDeps, sizes: SizeSwitcher) {
    this.#sizes = sizes;
    this.#deps = deps;
    this.#recordProgress();
    for (const source of [deps.player, deps.stepper])
      source.subscribe(() => this.#recordProgress());
    for (const source of [deps.store, deps.director])
      source.subscribe(() => this.#followPresentation());
  }

  #recordProgress(): void {
    const { player, store } = this.#deps;
    if (this.progress() === 'finished') store.getState().markQuestionSeen(NAME);
    else if (this.#isPresentingKills() && player.state() !== 'seeking')
      this.#hasPresentedOutage ||= player.view().groups.some(({ writesOk }) => !writesOk);
  }

  open(route: LessonRoute): ShowRoute | Promise<ShowRoute> {
    if (route.kind === 'lesson') return this.#openStart(route);
    // A lesson's link leaves out a word that its run has written.
    const word = route.ui['word'] ?? (route.offeredLesson && wordIn(route.run));
    return () => {
      if (typeof word === 'string') this.#deps.word.setState(cleanWord(word));
      showRun(route, this.#deps);
    };
  }

  async #openStart(route: Extract<LessonRoute, { kind: 'lesson' }>): Promise<ShowRoute> {
    const { questions, store } = this.#deps;
    if ((await questions.load(NAME)) === undefined) return null;
    const small = route.hasFixedRun ? SANDBOX_OPENING : HOME_OPENING;
    return () => {
      resetViewFor(route, store);
      // A presenter's Back key undoes, and must stop at the start.
      if (route.isHome && !route.isPresenting && !route.isInTour) this.#sizes.startOver();
      else void questions.start(NAME, null, true, route.isTerabyte ? TERABYTE_OPENING : small);
    };
  }

  /** Follows a link at the part's end. It works with the tools too, whichever lesson preceded them. */
  async leadTo(target: 'next' | 'depth'): Promise<void> {
    const { questions } = this.#deps;
    const [next, depth] = [adjacentLesson(NAME, 1), depthOf(NAME)];
    if (target === 'depth' && depth) await questions.openDepth(depth);
    else if (next) await questions.open(next, true);
  }

  /** While the live sandbox is presented, the remote kills nodes, or passes “Try your own” by. */
  #followPresentation(): void {
    const { director, store, player, questions } = this.#deps;
    const { presenting, screen } = store.getState();
    const isPresented = presenting && director.tour() === 'none' && isCourseScreen(screen);
    if (isPresented === (this.#endPresentation !== null)) return;
    this.#endPresentation?.();
    this.#endPresentation = isPresented
      ? director.cast('live', {
          move: (direction) => {
            if (!this.#isPresentingKills()) return false;
            if (direction === 1) this.#killOrStart();
            else player.keepPlayingAcross(() => undoAndReturn(player));
            return true;
          },
          leadOn: (direction) => questions.openAdjacent(direction),
        })
      : null;
  }

  #isPresentingKills(): boolean {
    const { presenting, screen } = this.#deps.store.getState();
    return presenting && screen.kind === 'first' && !this.#deps.director.hasSteps();
  }

  /** Once the audience has seen writes stop, the write starts on a fresh run. */
  #killOrStart(): void {
    const { player, questions, director } = this.#deps;
    // The presentation may have started in a paused outage.
    this.#recordProgress();
    const kill = !this.#hasPresentedOutage && nextKill(player.view());
    if (kill) player.executeAct(kill);
    else void questions.start(NAME, null, true).then(director.main);
  }

  progress(): LessonProgress {
    const { director, stepper } = this.#deps;
    if (!director.hasSteps()) return 'introducing';
    return stepper.isFinished() ? 'finished' : 'under way';
  }

  place(): LessonPlace | null {
    const stepper = this.#deps.stepper.loaded;
    const place = stepper?.place();
    if (!stepper || !place) return null;
    return {
      steps: place.items.map(({ label }) => label),
      index: place.items.findIndex(({ isCurrent }) => isCurrent),
      nextLabel: place.asksForWord ? null : place.label,
      reveals: false,
      canGoBack: stepper.canGoBack(),
    };
  }
}
