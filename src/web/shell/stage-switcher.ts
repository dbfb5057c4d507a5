import type { AppServices } from '../../app/app.ts';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import type { AppState } from '../../app/store/app-store.ts';
import type { Zoomable } from '../../app/store/ui-state.ts';
import type { DisplayItem } from '../../graphics/scene/drawing/display-list.ts';
import { isOperationsScreen } from '../../lessons/questions/names.ts';
import type { OperationsPages } from '../incidents/operations-pages.ts';
import { LandingPage, type PageDisplayOptions, type PageShell } from '../landing/landing-page.ts';
import type { AnswersCard } from '../questions/answers-card.ts';
import type { QuestionPage } from '../questions/question-page.ts';

/** A landing page screen, shown in place of the workbench. */
export interface LandingStageView
  extends Pick<LandingPage, 'root' | 'says' | 'snapshot' | 'displayList'> {
  /**
   * Shows or hides the screen. `from` is the previous screen's last display list, to animate from.
   */
  show(on: boolean, from?: readonly DisplayItem[]): void;
}

const stageDisplayOptions = ({
  focusPinned,
  focusGroup,
  presenting,
  story,
}: AppState): PageDisplayOptions => ({
  isReadingStory: story !== null,
  isPresenting: presenting,
  group: focusPinned && focusGroup !== 'all' ? focusGroup : null,
});

/**
 * Switches between the landing page's screens according to the store. The first question and the
 * story use `LandingPage`, the other questions share a `QuestionPage`, and the summary uses
 * `AnswersCard`. `OperationsPages` provides the screens for incidents and drills.
 */
export class LandingStageSwitcher {
  readonly #app: AppServices;
  /** Creates a page shell. Each screen has its own, including the header. */
  readonly #createShell: () => PageShell;
  readonly #onChange: (stage: LandingStageView | null) => void;
  #landing: LandingPage | null;
  #questions: QuestionPage | null = null;
  #answers: AnswersCard | null = null;
  #operations: OperationsPages | null = null;
  /**
   * Resolves when zooming and the presenter keys, which load lazily, are enabled on the first
   * screen.
   */
  #extrasLoaded: Promise<void> | null = null;
  #current: LandingStageView | null | undefined;
  /** The first screen's last display list, saved for the transition to the second question. */
  #previousDisplayList: readonly DisplayItem[] | undefined;

  /** Zooms in from the volume to a single row, and back out. */
  readonly #zoomable: Zoomable = {
    zoomIn: () => void this.#app.questions.zoom(1, null),
    zoomOut: () => void this.#app.questions.zoom(-1, null),
    fit: () => void this.#app.questions.runAction({ label: '', resetsZoom: true }),
  };

  constructor(
    app: AppServices,
    first: LandingPage | null,
    createShell: () => PageShell,
    onChange: (stage: LandingStageView | null) => void,
  ) {
    this.#app = app;
    this.#landing = first;
    this.#createShell = createShell;
    this.#onChange = onChange;
    app.questions.subscribe(() => void this.sync());
  }

  /**
   * Opens the second question, animating the elements that both diagrams share to their new
   * positions.
   */
  async openSecondQuestion(): Promise<void> {
    // Ignore a load failure here. It is reported when the question is opened below.
    await import('../questions/question-page.ts').catch(() => {});
    this.#previousDisplayList = this.#landing?.displayList();
    await this.#app.questions.open('write');
  }

  /** Opens the list of questions over the first screen. */
  async openQuestions(): Promise<void> {
    const { openQuestionList } = await import('../questions/landing-navigation.ts');
    if (this.#landing)
      openQuestionList(this.#landing, this.#app, () => void this.openSecondQuestion());
  }

  /** Updates the visible screen and its display options to match the store. */
  async sync(): Promise<void> {
    const { store } = this.#app;
    // Wait for the code that changed the store to finish setting up the screen.
    await Promise.resolve();
    const state = store.getState();
    const next = state.isLanding ? await this.#stageFor(state) : null;
    const now = store.getState();
    // Skip the switch if the state changed while the screen was loading.
    if (now.screen === state.screen) this.#switchTo(next);
    // Wait for the presenter keys to load, so that they work as soon as presentation mode is
    // visible.
    if (now.presenting) await Promise.allSettled([this.#extrasLoaded]);
    const display = stageDisplayOptions(store.getState());
    this.#landing?.setDisplayOptions(display);
    this.#questions?.setDisplayOptions(display);
    this.#answers?.setDisplayOptions(display);
    if (this.#landing?.isReadyToAdvance()) now.markQuestionSeen('copies');
  }

  async #stageFor({ question, screen }: AppState): Promise<LandingStageView> {
    const { questions, playing } = this.#app;
    if ((question === 'copies' && questions.question === null) || screen.kind === 'chapter') {
      const first = this.#landing ?? new LandingPage(document.body, playing, this.#createShell());
      this.#landing = first;
      this.#extrasLoaded ??= this.#loadExtras(first);
      return first;
    }
    if (isOperationsScreen(question)) {
      const { OperationsPages } = await import('../incidents/operations-pages.ts');
      this.#operations ??= new OperationsPages(this.#app, this.#createShell);
      return this.#operations.pageFor(question);
    }
    if (question === 'answers') {
      const { AnswersCard } = await import('../questions/answers-card.ts');
      this.#answers ??= new AnswersCard(document.body, this.#app, this.#createShell());
      return this.#answers;
    }
    const { QuestionPage } = await import('../questions/question-page.ts');
    this.#questions ??= new QuestionPage(document.body, this.#app, this.#createShell());
    return this.#questions;
  }

  /**
   * Loads the features that the first screen does not need for its first frame: zooming and the
   * presenter keys.
   */
  async #loadExtras(first: LandingPage): Promise<void> {
    const { questions, player, store } = this.#app;
    const { enableLandingZoom, enableLandingPresenterKeys } = await import(
      '../questions/landing-navigation.ts'
    );
    enableLandingZoom(first, questions);
    enableLandingPresenterKeys(first, {
      player,
      store,
      openSecondQuestion: () => void this.openSecondQuestion(),
    });
    // Preload the next question.
    if (!isSaveDataOn()) void questions.preload('write');
  }

  #switchTo(next: LandingStageView | null): void {
    const before = this.#current;
    if (next === before) return;
    const hadFocus = before?.root.contains(document.activeElement);
    before?.show(false);
    // Set this first, because the calls below notify listeners that re-enter this method.
    this.#current = next;
    const isPicture = next !== null && (next === this.#landing || next === this.#questions);
    const { zoomable, setZoomable } = this.#app.store.getState();
    // Clear the zoom target only if it is still this switcher's. The workbench may already have
    // registered its own.
    if (isPicture) setZoomable(this.#zoomable);
    else if (zoomable === this.#zoomable) setZoomable(null);
    this.#onChange(next);
    next?.show(true, this.#previousDisplayList);
    this.#previousDisplayList = undefined;
    // The focused button belonged to the previous screen, so move focus to the new one.
    if (hadFocus) next?.root.querySelector<HTMLElement>('[data-initial-focus], #playback')?.focus();
    if (next && next === this.#landing && before) this.#questions?.animateToLanding(next);
  }
}
