import type { AppServices } from '../../../app/app.ts';
import type { AppState } from '../../../app/store/app-store.ts';
import type { Zoomable } from '../../../app/store/ui-state.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import {
  LandingPage,
  type PageDisplayOptions,
  type PageShell,
} from '../../landing/landing-page.ts';
import type { AnswersCard } from '../../landing/questions/answers-card.ts';
import type { QuestionPage } from '../../landing/questions/question-page.ts';

/** What stands in place of the workbench. */
export interface LandingStageView
  extends Pick<LandingPage, 'root' | 'says' | 'snapshot' | 'displayList'> {
  /** `from`: what another stage showed last. */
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

const showsLandingPage = ({ isLanding, linkProblem }: AppState): boolean =>
  isLanding && linkProblem === null;

/** The first question has a stage of its own, which the story is read on, too; the others share one. */
export class LandingStageSwitcher {
  readonly #app: AppServices;
  /** Each has a header of its own. */
  readonly #createShell: () => PageShell;
  readonly #onChange: (stage: LandingStageView | null) => void;
  #landing: LandingPage | null;
  #questions: QuestionPage | null = null;
  #answers: AnswersCard | null = null;
  /** A closer look at the first stage, and a lecturer's keys there, come a moment later. */
  #extrasLoaded: Promise<void> | null = null;
  #current: LandingStageView | null | undefined;
  /** Since which link the story is read in place of a question: a later one has the run that is meant. */
  #storyOpenedAt: number | null = null;
  /** What the first stage showed before another question was asked. */
  #previousDisplayList: readonly DisplayItem[] | undefined;

  /** From the volume down to a row, and up again. */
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

  /** Asks the second question: what both pictures show goes to its new place. */
  async openSecondQuestion(): Promise<void> {
    // One that cannot be had is told when the question is asked.
    await import('../../landing/questions/question-page.ts').catch(() => {});
    this.#previousDisplayList = this.#landing?.displayList();
    await this.#app.questions.open('write');
  }

  /** Lists the questions over the first stage, which is the first of them. */
  async openQuestions(): Promise<void> {
    const { openQuestionList } = await import('../../landing/questions/landing-navigation.ts');
    if (this.#landing)
      openQuestionList(this.#landing, this.#app, () => void this.openSecondQuestion());
  }

  /** Shows what the store says. */
  async sync(): Promise<void> {
    const { store, questions } = this.#app;
    // One that cannot be had is told where it was asked for.
    await questions.pendingLoad?.catch(() => {});
    const state = store.getState();
    // Whoever has read on in the story comes back to the run of the question.
    if (state.story !== null || state.puzzle !== null)
      this.#storyOpenedAt = questions.linkRequestId;
    else if (this.#storyOpenedAt === questions.linkRequestId && showsLandingPage(state)) {
      this.#storyOpenedAt = null;
      void this.#app.questions.open(state.question);
      return;
    }
    const next = showsLandingPage(state) ? await this.#stageFor(state) : null;
    const now = store.getState();
    // Something else may have been asked for meanwhile.
    if (now.question === state.question && showsLandingPage(now) === showsLandingPage(state))
      this.#switchTo(next);
    // Whoever sees that it is a lecture has its keys.
    if (now.presenting) await Promise.allSettled([this.#extrasLoaded]);
    const display = stageDisplayOptions(store.getState());
    this.#landing?.setDisplayOptions(display);
    this.#questions?.setDisplayOptions(display);
    this.#answers?.setDisplayOptions(display);
    if (this.#landing?.isReadyToAdvance()) now.markQuestionSeen('copies');
  }

  async #stageFor({ question, story }: AppState): Promise<LandingStageView> {
    const { questions, playing } = this.#app;
    if ((question === 'copies' && questions.question === null) || story !== null) {
      const first = this.#landing ?? new LandingPage(document.body, playing, this.#createShell());
      this.#landing = first;
      this.#extrasLoaded ??= this.#loadExtras(first);
      return first;
    }
    if (question === 'answers') {
      const { AnswersCard } = await import('../../landing/questions/answers-card.ts');
      this.#answers ??= new AnswersCard(document.body, this.#app, this.#createShell());
      return this.#answers;
    }
    const { QuestionPage } = await import('../../landing/questions/question-page.ts');
    this.#questions ??= new QuestionPage(document.body, this.#app, this.#createShell());
    return this.#questions;
  }

  /** What the first stage can do without for its first picture: a closer look, and a lecturer's keys. */
  async #loadExtras(first: LandingPage): Promise<void> {
    const { questions, player, store } = this.#app;
    const { enableLandingZoom, enableLandingPresenterKeys } = await import(
      '../../landing/questions/landing-navigation.ts'
    );
    enableLandingZoom(first, questions);
    enableLandingPresenterKeys(first, {
      player,
      store,
      openSecondQuestion: () => void this.openSecondQuestion(),
    });
    // The next question is there before it is asked.
    void questions.preload('write');
  }

  #switchTo(next: LandingStageView | null): void {
    const before = this.#current;
    if (next === before) return;
    const hadFocus = before?.root.contains(document.activeElement);
    before?.show(false);
    // First: whoever hears of the rest comes back here.
    this.#current = next;
    const isPicture = next !== null && next !== this.#answers;
    const { zoomable, setZoomable } = this.#app.store.getState();
    // The workbench may have offered a picture of its own already.
    if (isPicture) setZoomable(this.#zoomable);
    else if (zoomable === this.#zoomable) setZoomable(null);
    this.#onChange(next);
    next?.show(true, this.#previousDisplayList);
    this.#previousDisplayList = undefined;
    // The button that was pressed is gone.
    if (hadFocus) next?.root.querySelector<HTMLElement>('#playback')?.focus();
    if (next && next === this.#landing && before) this.#questions?.animateToLanding(next);
  }
}
