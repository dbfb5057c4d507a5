import type { SqlRunner } from '../../../app/answers/sql-runner.ts';
import type { PlayerHandle } from '../../../app/player/begin-playing.ts';
import type { QuestionController } from '../../../app/questions/asking.ts';
import type { AppStore } from '../../../app/store/app-store.ts';
import { openStoryList } from '../../../app/story/story-list.ts';
import type { StoryLoader } from '../../../app/story/story-shelf.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { PictureHost } from '../../../graphics/host/picture-host.ts';
import type { DisplayItem, Scene } from '../../../graphics/scene/drawing/display.ts';
import type { HitTarget } from '../../../graphics/scene/drawing/picture.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import {
  type DiagramFrame,
  entityIdAt,
  hasLayoutMoved,
} from '../../../graphics/scene/world/between.ts';
import { landingDiagramFrame } from '../../../graphics/scene/world/first-sight.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
  singleClientY,
} from '../../../graphics/scene/world/question-room.ts';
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
import { parseStepRef } from '../../../lessons/steps/place.ts';
import landingStyles from '../simple.module.css';
import type { LandingPage, PageDisplayOptions, Surrounding } from '../simple-stage.ts';
import { fallbackCaption } from './anything-told.ts';
import { Camera } from './camera.ts';
import { listenForClicker } from './clicker.ts';
import { QuestionBar } from './question-bar.ts';
import { QuestionList } from './question-list.ts';
import styles from './questions.module.css';
import { SqlLine } from './sql-line.ts';
import { QuestionCaptionBox } from './telling-box.ts';
import { listenForZoom } from './zoom-input.ts';

/** Between the line for SQL and the client that it stands for. */
const SQL_GAP_PX = 12;

/** A phone held sideways: words stand beside the picture. */
const SIDEWAYS = { minWidthPx: 600, maxHeightPx: 480 };

/** By then what the present question takes is there. */
const PREPARE_MS = 1_000;

interface StageParts {
  readonly playing: PlayerHandle;
  readonly questions: QuestionController;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
  readonly story: StoryLoader;
}

/** One question at a time: its picture, its sentence, what to do, and the way on. Knows no React. */
export class QuestionStage {
  readonly root: HTMLElement;
  readonly #parts: StageParts;
  readonly #container: HTMLElement;
  readonly #host: PictureHost<HitTarget>;
  readonly #captionBox: QuestionCaptionBox;
  readonly #sql: SqlLine;
  readonly #bar: QuestionBar;
  readonly #list: QuestionList;
  readonly #fade = createElement('div', landingStyles['fade']);
  #isShown = false;
  #isInHall = false;
  /** The question after which the next one was brought. */
  #prepared: QuestionScreenName | null = null;
  #viewport: QuestionViewport;
  readonly #camera: Camera;
  /** Moves on the first stage. */
  #cameraHome: Camera | null = null;
  /** What was drawn last. */
  #lastFrame: DiagramFrame | null = null;
  /** The question that is drawn, and what draws it. */
  #drawn: { readonly question: Question; readonly draw: QuestionRenderer } | null = null;

  constructor(container: HTMLElement, parts: StageParts, { header, stage, openMenu }: Surrounding) {
    const { playing, questions, store, story } = parts;
    this.#container = container;
    this.#parts = parts;
    this.#captionBox = new QuestionCaptionBox({
      press: (action) => this.#press(action),
      choose: (slider, step) => {
        // Where a slider leads is shown at once.
        this.#lastFrame = null;
        questions.setSlider(slider, step);
      },
      undo: () => playing.player.undo(),
      readOn: (chapter) => {
        questions.saveState();
        void story.open(parseStepRef(chapter));
      },
      list: () => this.#list.open(store.getState().question, store.getState().settings.seen),
    });
    this.#list = new QuestionList({
      open: (name) => void questions.open(name),
      read: (page) => {
        questions.saveState();
        openStoryList(store, story, page);
      },
    });
    this.#bar = new QuestionBar(playing.player, {
      go: (by) => this.#go(by),
      skip: () => void questions.skipToNextEvent(),
    });
    stage.setAttribute('aria-labelledby', 'says');
    const regions = { header, stage, playback: this.#bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['simple']} ${styles['asking']}`,
      ...Object.values(regions),
      this.#list.root,
    );
    container.append(this.root);
    this.#host = new PictureHost(stage, {
      onInvalidate: () => this.#arrange(),
      // What has no power can be looked into.
      activate: ({ action, id }) =>
        void (action?.act ? questions.act(action.act) : questions.zoom(1, id)),
      openMenu,
    });
    this.#camera = new Camera(this.#host.drawing, (on) => this.#host.setCovered(on));
    this.#host.drawing.after(this.#fade);
    this.#sql = new SqlLine({ ...parts, player: playing.player });
    stage.append(this.#sql.root, this.#captionBox.root);
    this.#viewport = createQuestionViewport(
      this.#host.viewport.widthPx,
      this.#host.viewport.heightPx,
    );
    playing.player.subscribe(() => this.paint());
    questions.subscribe(() => this.paint());
    listenForZoom(
      stage,
      (by, at) => void questions.zoom(by, at && entityIdAt(this.#lastFrame, at)),
    );
    listenForClicker({
      isOn: () => this.#isShown && this.#isInHall,
      onward: () => this.#onward(),
      back: () => this.#backward(),
      leave: () => store.getState().setPresenting(false),
    });
  }

  /** For people who sit further away: the picture and its sentence alone. */
  wear({ presents }: Pick<PageDisplayOptions, 'presents'>): void {
    if (this.#isInHall === presents) return;
    this.#isInHall = presents;
    this.root.toggleAttribute('data-hall', presents);
    this.#arrange();
  }

  /** Does what is proposed; where nothing is, or it was done, the next question comes. */
  #onward(): void {
    const { action, isAnswered } = this.#currentCaption();
    if (action && !isAnswered) this.#press(action);
    else this.#go(1);
  }

  #backward(): void {
    if (!this.#parts.playing.player.undo()) this.#go(-1);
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
    this.#arrange(from && landingDiagramFrame(from));
  }

  /** The first stage takes over: what both show goes to its place there. */
  leadTo(first: Pick<LandingPage, 'root' | 'displayList'>): void {
    const from = this.#lastFrame;
    const drawing = first.root.querySelector<HTMLElement>('[role=img]');
    if (!from || !drawing || this.#parts.playing.reducedMotion()) return;
    this.#cameraHome ??= new Camera(drawing);
    this.#cameraHome.move(from, () => landingDiagramFrame(first.displayList()));
  }

  /** Puts what lies upon the picture to where it has its place. */
  #arrange(from: DiagramFrame | null = null): void {
    const { widthPx, heightPx } = this.#host.viewport;
    // Another size is no way to go.
    this.#lastFrame = from;
    const isSideways =
      this.root.clientWidth >= SIDEWAYS.minWidthPx && heightPx < SIDEWAYS.maxHeightPx;
    const captionPlacement = this.#isInHall ? 'hall' : isSideways ? 'beside' : 'below';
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
    const { questions } = this.#parts;
    return questions.caption() ?? fallbackCaption(questions.moment());
  }

  /** Paints the present moment: called for every frame in which something moves. */
  paint(): void {
    const { playing, questions, store } = this.#parts;
    const { question } = questions;
    if (!this.#isShown || !question) return;
    const { player } = playing;
    if (this.#drawn?.question !== question) {
      this.#drawn = { question, draw: question.createRenderer(this.#host.viewport.measure) };
    }
    const { draw } = this.#drawn;
    const moment = questions.moment();
    const time = {
      shownUs: player.shownUs(),
      rateUs: player.rateUs(),
      reducedMotion: playing.reducedMotion(),
    };
    this.#host.show(({ theme }) => this.#seen(draw(moment, this.#viewport, { ...time, theme })));
    const { question: name } = store.getState();
    const caption = this.#currentCaption();
    this.#captionBox.show(name, caption, player.canUndo());
    this.#bar.show(name, caption);
    if (caption.isAnswered) store.getState().markQuestionSeen(name);
    this.#prepare(name);
    this.#sql.root.hidden = name !== 'own';
  }

  /** The next question is there before it is asked. */
  #prepare(name: QuestionScreenName): void {
    const next = adjacentQuestionScreen(name, 1);
    if (this.#prepared === name || !next) return;
    this.#prepared = name;
    setTimeout(() => void this.#parts.questions.preload(next), PREPARE_MS);
  }

  /** What stands elsewhere now than a moment ago goes there. */
  #seen(picture: QuestionPicture): QuestionPicture {
    const { scene, boxes } = picture;
    const before = this.#lastFrame;
    const { ground, actors, front } = scene;
    this.#lastFrame = { items: [...ground, ...actors, ...front], boxes };
    if (before && !this.#parts.playing.reducedMotion() && hasLayoutMoved(before.boxes, boxes)) {
      this.#camera.move(before, () => this.#lastFrame ?? before);
    }
    return picture;
  }

  #press(action: QuestionAction): void {
    void this.#parts.questions.runAction(action);
  }

  #go(by: 1 | -1): void {
    const { questions, store } = this.#parts;
    const next = adjacentQuestionScreen(store.getState().question, by);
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
