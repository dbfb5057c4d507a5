import type { PlayerHandle } from '../../../app/player/create-player.ts';
import type { QuestionController } from '../../../app/questions/question-controller.ts';
import type { SqlRunner } from '../../../app/replies/sql-runner.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import { openStoryList } from '../../../app/story/story-list.ts';
import type { StoryLoader } from '../../../app/story/story-loader.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { PictureHost } from '../../../graphics/host/picture-host.ts';
import type { DisplayItem, Scene } from '../../../graphics/scene/drawing/display-list.ts';
import type { HitTarget } from '../../../graphics/scene/drawing/picture.ts';
import { landingDiagramFrame } from '../../../graphics/scene/lesson-diagrams/landing-frame.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
  singleClientY,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type DiagramFrame,
  entityIdAt,
  hasLayoutMoved,
} from '../../../graphics/scene/lesson-diagrams/transition.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import {
  adjacentQuestionScreen,
  type QuestionScreenName,
} from '../../../lessons/questions/names.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionPicture,
  QuestionRenderer,
} from '../../../lessons/questions/question.ts';
import { parseStepRef } from '../../../lessons/steps/step-ref.ts';
import type { LandingPage, PageDisplayOptions, PageShell } from '../landing-page.ts';
import landingStyles from '../simple.module.css';
import { fallbackCaption } from './fallback-caption.ts';
import { listenForPresenterKeys } from './presenter-keys.ts';
import { QuestionNavBar } from './question-bar.ts';
import { QuestionCaptionBox } from './question-caption-box.ts';
import { QuestionListDialog } from './question-list.ts';
import styles from './questions.module.css';
import { SqlInputForm } from './sql-input.ts';
import { TransitionAnimator } from './transition-animator.ts';
import { listenForZoom } from './zoom-input.ts';

/** Between the line for SQL and the client that it stands for. */
const SQL_GAP_PX = 12;

/** A phone held sideways: words stand beside the picture. */
const LANDSCAPE_BREAKPOINT = { minWidthPx: 600, maxHeightPx: 480 };

/** By then what the present question takes is there. */
const PRELOAD_DELAY_MS = 1_000;

interface QuestionPageDeps {
  readonly playing: PlayerHandle;
  readonly questions: QuestionController;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
  readonly story: StoryLoader;
}

/** One question at a time: its picture, its sentence, what to do, and the way on. Knows no React. */
export class QuestionPage {
  readonly root: HTMLElement;
  readonly #deps: QuestionPageDeps;
  readonly #container: HTMLElement;
  readonly #host: PictureHost<HitTarget>;
  readonly #captionBox: QuestionCaptionBox;
  readonly #sql: SqlInputForm;
  readonly #bar: QuestionNavBar;
  readonly #list: QuestionListDialog;
  readonly #fade = createElement('div', landingStyles['fade']);
  #isShown = false;
  #isPresenting = false;
  /** The question after which the next one was brought. */
  #preloadedAfter: QuestionScreenName | null = null;
  #viewport: QuestionViewport;
  readonly #animator: TransitionAnimator;
  /** Moves on the first stage. */
  #landingAnimator: TransitionAnimator | null = null;
  /** What was drawn last. */
  #lastFrame: DiagramFrame | null = null;
  /** The question that is drawn, and what draws it. */
  #renderer: { readonly question: Question; readonly draw: QuestionRenderer } | null = null;

  constructor(
    container: HTMLElement,
    deps: QuestionPageDeps,
    { header, stage, openMenu }: PageShell,
  ) {
    const { playing, questions, store, story } = deps;
    this.#container = container;
    this.#deps = deps;
    this.#captionBox = new QuestionCaptionBox({
      runAction: (action) => this.#runAction(action),
      setSlider: (slider, step) => {
        // Where a slider leads is shown at once.
        this.#lastFrame = null;
        questions.setSlider(slider, step);
      },
      undo: () => playing.player.undo(),
      openChapter: (chapter) => {
        questions.saveState();
        void story.open(parseStepRef(chapter));
      },
      openList: () => this.#list.open(store.getState().question, store.getState().settings.seen),
    });
    this.#list = new QuestionListDialog({
      open: (name) => void questions.open(name),
      openStoryList: (page) => {
        questions.saveState();
        openStoryList(store, story, page);
      },
    });
    this.#bar = new QuestionNavBar(playing.player, {
      navigate: (direction) => this.#navigate(direction),
      skip: () => void questions.skipToNextEvent(),
    });
    stage.setAttribute('aria-labelledby', 'says');
    const regions = { header, stage, playback: this.#bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['simple']} ${styles['page']}`,
      ...Object.values(regions),
      this.#list.root,
    );
    container.append(this.root);
    this.#host = new PictureHost(stage, {
      onInvalidate: () => this.#applyLayout(),
      // What has no power can be looked into.
      activate: ({ action, id }) =>
        void (action?.act ? questions.act(action.act) : questions.zoom(1, id)),
      openMenu,
    });
    this.#animator = new TransitionAnimator(this.#host.drawing, (on) => this.#host.setCovered(on));
    this.#host.drawing.after(this.#fade);
    this.#sql = new SqlInputForm({ ...deps, player: playing.player });
    stage.append(this.#sql.root, this.#captionBox.root);
    this.#viewport = createQuestionViewport(
      this.#host.viewport.widthPx,
      this.#host.viewport.heightPx,
    );
    playing.player.subscribe(() => this.paint());
    questions.subscribe(() => this.paint());
    listenForZoom(
      stage,
      (direction, at) => void questions.zoom(direction, at && entityIdAt(this.#lastFrame, at)),
    );
    listenForPresenterKeys({
      isOn: () => this.#isShown && this.#isPresenting,
      onward: () => this.#presenterNext(),
      back: () => this.#presenterBack(),
      leave: () => store.getState().setPresenting(false),
    });
  }

  /** For people who sit further away: the picture and its sentence alone. */
  setDisplayOptions({ isPresenting }: Pick<PageDisplayOptions, 'isPresenting'>): void {
    if (this.#isPresenting === isPresenting) return;
    this.#isPresenting = isPresenting;
    this.root.toggleAttribute('data-hall', isPresenting);
    this.#applyLayout();
  }

  /** Does what is proposed; where nothing is, or it was done, the next question comes. */
  #presenterNext(): void {
    const { action, isAnswered } = this.#currentCaption();
    if (action && !isAnswered) this.#runAction(action);
    else this.#navigate(1);
  }

  #presenterBack(): void {
    if (!this.#deps.playing.player.undo()) this.#navigate(-1);
  }

  /** Steps aside for another picture of the same run, or comes back. */
  show(on: boolean, from?: readonly DisplayItem[]): void {
    if (this.#isShown === on) return;
    this.#isShown = on;
    if (!on) {
      this.root.remove();
      return;
    }
    if (!this.root.isConnected) this.#container.append(this.root);
    this.#applyLayout(from && landingDiagramFrame(from));
  }

  /** The first stage takes over: what both show goes to its place there. */
  animateToLanding(landingPage: Pick<LandingPage, 'root' | 'displayList'>): void {
    const from = this.#lastFrame;
    const drawing = landingPage.root.querySelector<HTMLElement>('[role=img]');
    if (!from || !drawing || this.#deps.playing.reducedMotion()) return;
    this.#landingAnimator ??= new TransitionAnimator(drawing);
    this.#landingAnimator.animate(from, () => landingDiagramFrame(landingPage.displayList()));
  }

  /** Puts what lies upon the picture to where it has its place. */
  #applyLayout(from: DiagramFrame | null = null): void {
    const { widthPx, heightPx } = this.#host.viewport;
    // Another size is no way to go.
    this.#lastFrame = from;
    const isLandscape =
      this.root.clientWidth >= LANDSCAPE_BREAKPOINT.minWidthPx &&
      heightPx < LANDSCAPE_BREAKPOINT.maxHeightPx;
    const captionPlacement = this.#isPresenting ? 'hall' : isLandscape ? 'beside' : 'below';
    this.#viewport = createQuestionViewport(widthPx, heightPx, captionPlacement);
    const { narrow, captionY } = this.#viewport;
    this.root.toggleAttribute('data-narrow', narrow);
    // The picture has half of the width then, and is arranged once more.
    this.root.toggleAttribute('data-sideways', captionPlacement === 'beside');
    this.#captionBox.root.style.insetBlockStart =
      captionPlacement === 'beside' ? '' : `${captionY}px`;
    this.#sql.root.style.insetBlockEnd = `calc(100% - ${singleClientY(this.#viewport) - SQL_GAP_PX}px)`;
    this.#fade.hidden = captionPlacement === 'beside';
    this.#fade.style.blockSize = `${heightPx - captionY + 56}px`;
    this.paint();
  }

  #currentCaption(): QuestionCaption {
    const { questions } = this.#deps;
    return questions.caption() ?? fallbackCaption(questions.moment());
  }

  /** Paints the present moment: called for every frame in which something moves. */
  paint(): void {
    const { playing, questions, store } = this.#deps;
    const { question } = questions;
    if (!this.#isShown || !question) return;
    const { player } = playing;
    if (this.#renderer?.question !== question) {
      this.#renderer = { question, draw: question.createRenderer(this.#host.viewport.measure) };
    }
    const { draw } = this.#renderer;
    const moment = questions.moment();
    const time = {
      shownUs: player.shownUs(),
      rateUs: player.rateUs(),
      reducedMotion: playing.reducedMotion(),
    };
    this.#host.show(({ theme }) =>
      this.#animateLayoutChange(draw(moment, this.#viewport, { ...time, theme })),
    );
    const { question: name } = store.getState();
    const caption = this.#currentCaption();
    this.#captionBox.render(name, caption, player.canUndo());
    this.#bar.render(name, caption);
    if (caption.isAnswered) store.getState().markQuestionSeen(name);
    this.#preloadNext(name);
    this.#sql.root.hidden = name !== 'own';
  }

  /** The next question is there before it is asked. */
  #preloadNext(name: QuestionScreenName): void {
    const next = adjacentQuestionScreen(name, 1);
    if (this.#preloadedAfter === name || !next) return;
    this.#preloadedAfter = name;
    setTimeout(() => void this.#deps.questions.preload(next), PRELOAD_DELAY_MS);
  }

  /** What stands elsewhere now than a moment ago goes there. */
  #animateLayoutChange(picture: QuestionPicture): QuestionPicture {
    const { scene, boxes } = picture;
    const previousFrame = this.#lastFrame;
    const { ground, actors, front } = scene;
    this.#lastFrame = { items: [...ground, ...actors, ...front], boxes };
    if (
      previousFrame &&
      !this.#deps.playing.reducedMotion() &&
      hasLayoutMoved(previousFrame.boxes, boxes)
    ) {
      this.#animator.animate(previousFrame, () => this.#lastFrame ?? previousFrame);
    }
    return picture;
  }

  #runAction(action: QuestionAction): void {
    void this.#deps.questions.runAction(action);
  }

  #navigate(direction: 1 | -1): void {
    const { questions, store } = this.#deps;
    const next = adjacentQuestionScreen(store.getState().question, direction);
    if (next) void questions.open(next);
  }

  /** The sentence about this moment. */
  get says(): string {
    return this.#captionBox.says;
  }

  /** The picture of this moment, for whoever takes it elsewhere. */
  snapshot(theme: Theme): Scene | null {
    const scene = this.#host.snapshot(theme);
    // Words begin there.
    return scene && { ...scene, height: this.#viewport.captionY };
  }

  /** Everything drawn last, bottom first. */
  displayList(): readonly DisplayItem[] {
    return this.#host.displayList();
  }
}
