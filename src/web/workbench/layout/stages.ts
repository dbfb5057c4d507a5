import type { AppServices } from '../../../app/app.ts';
import type { AppState } from '../../../app/store/app-store.ts';
import type { Zoomable } from '../../../app/store/look.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display.ts';
import type { AnswersCard } from '../../landing/questions/answers-card.ts';
import type { QuestionStage } from '../../landing/questions/question-stage.ts';
import {
  LandingPage,
  type PageDisplayOptions,
  type Surrounding,
} from '../../landing/simple-stage.ts';

/** What stands in place of the workbench. */
export interface Stage extends Pick<LandingPage, 'root' | 'says' | 'snapshot' | 'displayList'> {
  /** `from`: what another stage showed last. */
  show(on: boolean, from?: readonly DisplayItem[]): void;
}

const stageDisplayOptions = ({
  focusPinned,
  focusGroup,
  presenting,
  story,
}: AppState): PageDisplayOptions => ({
  reads: story !== null,
  presents: presenting,
  group: focusPinned && focusGroup !== 'all' ? focusGroup : null,
});

const showsLandingPage = ({ isLanding, linkProblem }: AppState): boolean =>
  isLanding && linkProblem === null;

/** The first question has a stage of its own, which the story is read on, too; the others share one. */
export class Stages {
  readonly #app: AppServices;
  /** Each has a header of its own. */
  readonly #surrounding: () => Surrounding;
  readonly #turned: (stage: Stage | null) => void;
  #landing: LandingPage | null;
  #questions: QuestionStage | null = null;
  #answers: AnswersCard | null = null;
  /** A closer look at the first stage, and a lecturer's keys there, come a moment later. */
  #extrasLoaded: Promise<void> | null = null;
  #shown: Stage | null | undefined;
  /** Since which link the story is read in place of a question: a later one has the run that is meant. */
  #readsSince: number | null = null;
  /** What the first stage showed before another question was asked. */
  #left: readonly DisplayItem[] | undefined;

  /** From the volume down to a row, and up again. */
  readonly #zoomable: Zoomable = {
    zoomIn: () => void this.#app.questions.zoom(1, null),
    zoomOut: () => void this.#app.questions.zoom(-1, null),
    fit: () => void this.#app.questions.runAction({ label: '', resetsZoom: true }),
  };

  constructor(
    app: AppServices,
    first: LandingPage | null,
    surrounding: () => Surrounding,
    turned: (stage: Stage | null) => void,
  ) {
    this.#app = app;
    this.#landing = first;
    this.#surrounding = surrounding;
    this.#turned = turned;
    app.questions.subscribe(() => void this.follow());
  }

  /** Asks the second question: what both pictures show goes to its new place. */
  async goOn(): Promise<void> {
    // One that cannot be had is told when the question is asked.
    await import('../../landing/questions/question-stage.ts').catch(() => {});
    this.#left = this.#landing?.displayList();
    await this.#app.questions.open('write');
  }

  /** Lists the questions over the first stage, which is the first of them. */
  async openQuestions(): Promise<void> {
    const { openList } = await import('../../landing/questions/first-ways.ts');
    if (this.#landing) openList(this.#landing, this.#app, () => void this.goOn());
  }

  /** Shows what the store says. */
  async follow(): Promise<void> {
    const { store, questions } = this.#app;
    // One that cannot be had is told where it was asked for.
    await questions.pendingLoad?.catch(() => {});
    const state = store.getState();
    // Whoever has read on in the story comes back to the run of the question.
    if (state.story !== null || state.puzzle !== null) this.#readsSince = questions.linkRequestId;
    else if (this.#readsSince === questions.linkRequestId && showsLandingPage(state)) {
      this.#readsSince = null;
      void this.#app.questions.open(state.question);
      return;
    }
    const next = showsLandingPage(state) ? await this.#stageFor(state) : null;
    const now = store.getState();
    // Something else may have been asked for meanwhile.
    if (now.question === state.question && showsLandingPage(now) === showsLandingPage(state))
      this.#turn(next);
    // Whoever sees that it is a lecture has its keys.
    if (now.presenting) await Promise.allSettled([this.#extrasLoaded]);
    const display = stageDisplayOptions(store.getState());
    this.#landing?.wear(display);
    this.#questions?.wear(display);
    this.#answers?.wear(display);
    if (this.#landing?.goesOn()) now.markQuestionSeen('copies');
  }

  async #stageFor({ question, story }: AppState): Promise<Stage> {
    const { questions, playing } = this.#app;
    if ((question === 'copies' && questions.question === null) || story !== null) {
      const first = this.#landing ?? new LandingPage(document.body, playing, this.#surrounding());
      this.#landing = first;
      this.#extrasLoaded ??= this.#loadExtras(first);
      return first;
    }
    if (question === 'answers') {
      const { AnswersCard } = await import('../../landing/questions/answers-card.ts');
      this.#answers ??= new AnswersCard(document.body, this.#app, this.#surrounding());
      return this.#answers;
    }
    const { QuestionStage } = await import('../../landing/questions/question-stage.ts');
    this.#questions ??= new QuestionStage(document.body, this.#app, this.#surrounding());
    return this.#questions;
  }

  /** What the first stage can do without for its first picture: a closer look, and a lecturer's keys. */
  async #loadExtras(first: LandingPage): Promise<void> {
    const { questions, player, store } = this.#app;
    const { letZoom, lectureOn } = await import('../../landing/questions/first-ways.ts');
    letZoom(first, questions);
    lectureOn(first, { player, store, goOn: () => void this.goOn() });
    // The next question is there before it is asked.
    void questions.preload('write');
  }

  #turn(next: Stage | null): void {
    const before = this.#shown;
    if (next === before) return;
    const hadKeys = before?.root.contains(document.activeElement);
    before?.show(false);
    // First: whoever hears of the rest comes back here.
    this.#shown = next;
    const isPicture = next !== null && next !== this.#answers;
    const { zoomable, setZoomable } = this.#app.store.getState();
    // The workbench may have offered a picture of its own already.
    if (isPicture) setZoomable(this.#zoomable);
    else if (zoomable === this.#zoomable) setZoomable(null);
    this.#turned(next);
    next?.show(true, this.#left);
    this.#left = undefined;
    // The button that was pressed is gone.
    if (hadKeys) next?.root.querySelector<HTMLElement>('#playback')?.focus();
    if (next && next === this.#landing && before) this.#questions?.leadTo(next);
  }
}
