/**
 * The screen that shows one question at a time, built with plain DOM and no React. `QuestionPage`
 * draws the question's picture on a canvas and forwards user input to the `QuestionController`. The
 * questions themselves are defined in `src/lessons/questions`.
 *
 * The page is composed of a caption (`question-caption-box.ts`), a navigation bar
 * (`question-bar.ts`), and a list dialog (`question-list.ts`). `transition-animator.ts` animates
 * between pictures, `zoom-input.ts` and `presenter-keys.ts` handle gestures and keys, and
 * `answers-card.ts` is the separate summary screen.
 */
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { QuestionController } from '../../app/questions/question-controller.ts';
import type { SqlRunner } from '../../app/replies/sql-runner.ts';
import type { AppStore } from '../../app/store/app-store.ts';
import { openStoryIndex } from '../../app/story/story-list.ts';
import type { StoryLoader } from '../../app/story/story-loader.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import { landingDiagramFrame } from '../../graphics/scene/lesson-diagrams/landing-frame.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
  singleClientY,
} from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type DiagramFrame,
  entityIdAt,
  hasLayoutMoved,
} from '../../graphics/scene/lesson-diagrams/transition.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { adjacentQuestionScreen, type QuestionScreenName } from '../../lessons/questions/names.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionPicture,
  QuestionRenderer,
} from '../../lessons/questions/question.ts';
import { parseStepRef } from '../../lessons/steps/step-ref.ts';
import landingStyles from '../landing/landing.module.css';
import type { LandingPage, PageDisplayOptions, PageShell } from '../landing/landing-page.ts';
import { fallbackCaption } from './fallback-caption.ts';
import { listenForPresenterKeys } from './presenter-keys.ts';
import { QuestionNavBar } from './question-bar.ts';
import { QuestionCaptionBox } from './question-caption-box.ts';
import { QuestionListDialog } from './question-list.ts';
import styles from './questions.module.css';
import { SqlInputForm } from './sql-input.ts';
import { TransitionAnimator } from './transition-animator.ts';
import { listenForZoom } from './zoom-input.ts';

/** The gap between the sandbox's SQL input and the client in the picture. */
const SQL_GAP_PX = 12;

/** The height over which the picture fades out above the caption, at the default font size. */
const FADE_PX = 56;

/** Detects a phone in landscape orientation, where the caption goes beside the picture. */
const LANDSCAPE_BREAKPOINT = { minWidthPx: 600, maxHeightPx: 480 };

/**
 * The delay before prefetching the next question, which lets the current one finish loading first.
 */
const PRELOAD_DELAY_MS = 1_000;

interface QuestionPageDeps {
  readonly playing: PlayerHandle;
  readonly questions: QuestionController;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
  readonly story: StoryLoader;
}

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
  /** The question whose successor was most recently scheduled for prefetching. */
  #preloadedAfter: QuestionScreenName | null = null;
  #viewport: QuestionViewport;
  readonly #animator: TransitionAnimator;
  /** Animates the transition back to the landing page. Created on first use. */
  #landingAnimator: TransitionAnimator | null = null;
  /** The most recently drawn frame, from which the next transition starts. */
  #lastFrame: DiagramFrame | null = null;
  /** The current question and its renderer. */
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
        // Drop the last frame so that a slider change appears immediately, without a transition.
        this.#lastFrame = null;
        questions.setSlider(slider, step);
      },
      undo: questions.undo,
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
        openStoryIndex(store, page);
      },
    });
    this.#bar = new QuestionNavBar(playing.player, {
      navigate: (direction) => this.#navigate(direction),
      skip: () => void questions.skipToNextEvent(),
    });
    stage.setAttribute('aria-labelledby', 'headline');
    const regions = { header, stage, playback: this.#bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['landing']} ${styles['page']}`,
      ...Object.values(regions),
      this.#list.root,
    );
    container.append(this.root);
    this.#host = new PictureHost(stage, {
      onInvalidate: () => this.#applyLayout(),
      // Clicking a target kills or restarts it. A target with no such action is zoomed into
      // instead.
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
      isActive: () => this.#isShown && this.#isPresenting,
      next: () => this.#presenterNext(),
      back: () => this.#presenterBack(),
      exit: () => store.getState().setPresenting(false),
    });
  }

  /** In presentation mode, shows only the picture and an enlarged headline. */
  setDisplayOptions({ isPresenting }: Pick<PageDisplayOptions, 'isPresenting'>): void {
    if (this.#isPresenting === isPresenting) return;
    this.#isPresenting = isPresenting;
    this.root.toggleAttribute('data-projector', isPresenting);
    this.#applyLayout();
  }

  /**
   * Runs the suggested action. If there is none, or the question is already answered, opens the
   * next question.
   */
  #presenterNext(): void {
    const { action, isAnswered } = this.#currentCaption();
    if (action && !isAnswered) this.#runAction(action);
    else this.#navigate(1);
  }

  #presenterBack(): void {
    if (!this.#deps.questions.undo()) this.#navigate(-1);
  }

  /**
   * Attaches or detaches the page. `from` is the landing page's display list, from which the
   * picture animates.
   */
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

  /**
   * Animates the switch to the landing page, moving the entities that both pictures show to their
   * positions there.
   */
  animateToLanding(landingPage: Pick<LandingPage, 'root' | 'displayList'>): void {
    const from = this.#lastFrame;
    const drawing = landingPage.root.querySelector<HTMLElement>('[role=img]');
    if (!from || !drawing || this.#deps.playing.reducedMotion()) return;
    this.#landingAnimator ??= new TransitionAnimator(drawing);
    this.#landingAnimator.animate(from, () => landingDiagramFrame(landingPage.displayList()));
  }

  /** Recomputes the viewport, positions the caption and other overlays, and repaints. */
  #applyLayout(from: DiagramFrame | null = null): void {
    const { widthPx, heightPx } = this.#host.viewport;
    // `from` is null for a resize, so the resulting layout change is not animated.
    this.#lastFrame = from;
    const isLandscape =
      this.root.clientWidth >= LANDSCAPE_BREAKPOINT.minWidthPx &&
      heightPx < LANDSCAPE_BREAKPOINT.maxHeightPx;
    const captionPlacement = this.#isPresenting ? 'projector' : isLandscape ? 'beside' : 'below';
    this.#viewport = createQuestionViewport(widthPx, heightPx, captionPlacement);
    const { narrow, captionY } = this.#viewport;
    this.root.toggleAttribute('data-narrow', narrow);
    // In landscape, this attribute shrinks the picture to half the width, which triggers another
    // layout pass.
    this.root.toggleAttribute('data-sideways', captionPlacement === 'beside');
    this.#captionBox.root.style.insetBlockStart =
      captionPlacement === 'beside' ? '' : `${captionY}px`;
    this.#sql.root.style.insetBlockEnd = `calc(100% - ${singleClientY(this.#viewport) - SQL_GAP_PX}px)`;
    this.#fade.hidden = captionPlacement === 'beside';
    this.#fade.style.blockSize = `${heightPx - captionY + FADE_PX}px`;
    // The fade is measured in rem, so leave room for it to be twice as long.
    const visibleHeightPx = Math.ceil(captionY) + FADE_PX;
    this.#host.setVisibleHeight(visibleHeightPx);
    this.#animator.visibleHeightPx = visibleHeightPx;
    this.paint();
  }

  #currentCaption(): QuestionCaption {
    const { questions } = this.#deps;
    return questions.caption() ?? fallbackCaption(questions.moment());
  }

  /** Renders the current moment. Called on every frame in which something changes. */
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
    this.#host.show(({ theme }) => {
      const picture = draw(moment, this.#viewport, { ...time, theme });
      this.#fade.style.visibility = picture.endsAboveCaption ? 'hidden' : '';
      return this.#animateLayoutChange(picture);
    });
    const { question: name } = store.getState();
    const caption = this.#currentCaption();
    this.#captionBox.render(name, caption, player.canUndo());
    this.#bar.render(name, caption);
    if (caption.isAnswered) store.getState().markQuestionSeen(name);
    this.#preloadNext(name);
    // Unlike assigning `hidden`, this does not invalidate styles if nothing changes.
    this.#sql.root.toggleAttribute('hidden', name !== 'own');
  }

  /** Prefetches the next question after a delay, so that it opens without waiting. */
  #preloadNext(name: QuestionScreenName): void {
    const next = adjacentQuestionScreen(name, 1);
    if (this.#preloadedAfter === name || !next || isSaveDataOn()) return;
    this.#preloadedAfter = name;
    setTimeout(() => void this.#deps.questions.preload(next), PRELOAD_DELAY_MS);
  }

  /**
   * Starts a transition if the picture's entities have moved since the last frame. Returns
   * `picture` unchanged.
   */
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

  /** The current headline. */
  get says(): string {
    return this.#captionBox.says;
  }

  /** Returns the current picture as a scene for export. */
  snapshot(theme: Theme): Scene | null {
    const scene = this.#host.snapshot(theme);
    // Crop the scene where the caption begins.
    return scene && { ...scene, height: this.#viewport.captionY };
  }

  /** Returns the items of the last drawn frame, in back-to-front order. */
  displayList(): readonly DisplayItem[] {
    return this.#host.displayList();
  }
}
