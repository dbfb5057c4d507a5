import type { PlayerHandle } from '../../app/player/create-player.ts';
import { describeEngineFault } from '../../app/player/engine-fault-text.ts';
import { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import { type LandingLayout, layoutLanding } from '../../graphics/scene/landing/layout.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { AutoFastForward } from './auto-fast-forward.ts';
import { CaptionBox, type CaptionLink } from './caption-box.ts';
import { landingCaption } from './landing-caption.ts';
import { deriveLandingState, type LandingState } from './landing-state.ts';
import { createLandingPicture, type LandingHitTarget } from './picture.ts';
import { LandingPlaybackBar } from './playback-bar.ts';
import { QuorumSelect } from './quorum-select.ts';
import styles from './simple.module.css';
import type { RecordOriginCaption } from './stepping/origins.ts';
import type { Stepper } from './stepping/stepping.ts';
import { TimelineMarks } from './timeline-marks.ts';

/** What stands around the picture and its words. */
export interface PageShell {
  readonly header: HTMLElement;
  /** For the picture and its words. */
  readonly stage: HTMLElement;
  /** Null on pages that do not have the questions. */
  readonly openQuestions: (() => void) | null;
  /** Everything that can be done to a thing. */
  openMenu(subject: EntityRef): void;
}

/** What the rest of the page has to say about this stage's look. */
export interface PageDisplayOptions {
  /** The story is read here. */
  readonly isReadingStory: boolean;
  /** In larger type, for people who sit further away. */
  readonly isPresenting: boolean;
  /** The protection group to show; null for the one written to last. */
  readonly group: GroupId | null;
}

/** Where the story's words are put. */
export const STORY_PANEL_ID = 'stage-story';
/** The share of the height that its words need beyond a sentence. */
const STORY_HEIGHT_RATIO = 0.2;

const TOUCH_MEDIA_QUERY = matchMedia('(hover: none)');

/** How much more room than for a sentence words need in a picture of this size. */
export type ExtraCaptionHeight = (widthPx: number, heightPx: number) => number;

/** The quorum is the stage: six copies, one sentence, one act. Knows no React. */
export class LandingPage {
  readonly root: HTMLElement;
  readonly #container: HTMLElement;
  readonly #playerHandle: PlayerHandle;
  readonly #host: PictureHost<LandingHitTarget>;
  readonly #picture;
  readonly #captionBox = new CaptionBox();
  readonly #bar: LandingPlaybackBar;
  readonly #quorumSelect: QuorumSelect;
  /** Where whoever has the story puts it. */
  readonly #story = createElement('section', styles['story']);
  readonly #fade = createElement('div', styles['fade']);
  readonly #tracker: LifecycleTracker;
  readonly #marks: TimelineMarks;
  readonly #fastForward: AutoFastForward;
  /** Loaded by the first step. */
  #stepper: Stepper | null = null;
  #selectedOrigin: (RecordOriginCaption & { readonly count: number }) | null = null;
  #state: LandingState | null = null;
  #fault: Error | null = null;
  #group: GroupId | null = null;
  readonly #openQuestions: PageShell['openQuestions'];
  /** Somebody has seen how many copies may die. */
  #hasSeenWritesStop = false;
  #isShown = false;
  #extraCaptionPx: ExtraCaptionHeight = () => 0;
  #layout: LandingLayout;

  /** There but empty: what it shows is painted when it is told to show itself. */
  constructor(
    container: HTMLElement,
    playerHandle: PlayerHandle,
    { header, stage, openQuestions, openMenu }: PageShell,
  ) {
    const { player } = playerHandle;
    this.#container = container;
    this.#playerHandle = playerHandle;
    this.#openQuestions = openQuestions;
    this.#tracker = new LifecycleTracker(player);
    this.#marks = new TimelineMarks(player);
    this.#fastForward = new AutoFastForward(player);
    this.#quorumSelect = new QuorumSelect(player);
    this.#bar = new LandingPlaybackBar(player, {
      play: () => (player.isPlaying() ? player.pause() : player.play()),
      forward: () => void this.#step(),
      back: () => this.#stepper?.controller.back(),
      openQuestions,
    });
    stage.setAttribute('aria-labelledby', 'says');
    this.#story.id = STORY_PANEL_ID;
    this.#story.hidden = true;
    // Where keys lead that go from region to region, in the workbench and here.
    const regions = { header, stage, playback: this.#bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement('div', styles['simple'], ...Object.values(regions));
    container.append(this.root);
    this.#host = new PictureHost(stage, {
      onInvalidate: () => this.#applyLayout(),
      activate: (target) => this.#onTargetClick(target),
      openMenu,
    });
    this.#host.drawing.after(this.#fade);
    stage.append(this.#quorumSelect.root, this.#story, this.#captionBox.root);
    this.#picture = createLandingPicture(this.#host.viewport.measure);
    this.#layout = this.#computeLayout();
    player.subscribe(() => this.paint());
  }

  /** The story's words stand in place of the sentence, and need more room. */
  setDisplayOptions({ isReadingStory, isPresenting, group }: PageDisplayOptions): void {
    this.root.toggleAttribute('data-presenting', isPresenting);
    if (isReadingStory === this.#story.hidden) {
      this.#captionBox.root.hidden = isReadingStory;
      this.#story.hidden = !isReadingStory;
      this.root.toggleAttribute('data-reading', isReadingStory);
      this.reserveCaptionSpace((_, heightPx) =>
        isReadingStory ? STORY_HEIGHT_RATIO * heightPx : 0,
      );
    }
    if (group === this.#group) return;
    this.#group = group;
    this.#refresh();
  }

  /** Leaves words more room than a sentence needs, or less. */
  reserveCaptionSpace(extraCaptionPx: ExtraCaptionHeight): void {
    this.#extraCaptionPx = extraCaptionPx;
    this.#applyLayout();
  }

  /** Steps aside for another picture of the same run, or comes back. */
  show(on: boolean): void {
    if (this.#isShown === on) return;
    this.#isShown = on;
    if (on) {
      if (!this.root.isConnected) this.#container.append(this.root);
    } else {
      this.root.remove();
      this.#fastForward.stop();
    }
    this.#applyLayout();
  }

  #computeLayout(): LandingLayout {
    const { widthPx, heightPx } = this.#host.viewport;
    return layoutLanding(widthPx, heightPx, this.#extraCaptionPx(widthPx, heightPx));
  }

  /** Puts what lies upon the picture to where the picture has its places. */
  #applyLayout(): void {
    this.#layout = this.#computeLayout();
    const { narrow, short, captionY, heightPx } = this.#layout;
    this.root.toggleAttribute('data-narrow', narrow);
    this.root.toggleAttribute('data-short', short);
    this.#captionBox.root.style.insetBlockStart = `${captionY}px`;
    this.#story.style.insetBlockStart = `${captionY}px`;
    this.#fade.style.blockSize = `${heightPx - captionY + 20}px`;
    this.#refresh();
  }

  /** The present moment, read once for each event. */
  #currentState(): LandingState {
    const { player } = this.#playerHandle;
    const view = player.view();
    const lifecycles = this.#tracker.current();
    const cached = this.#state;
    if (cached?.view === view && cached.lifecycles === lifecycles && this.#fault === player.fault())
      return cached;
    this.#fault = player.fault();
    // What was asked about one moment is no answer in the next.
    if (this.#selectedOrigin?.count !== player.count()) this.#selectedOrigin = null;
    const mode = this.#stepper?.controller.mode;
    this.#state = deriveLandingState(view, lifecycles, this.#group, {
      page: mode === 'page' ? lifecycles.page : null,
      stepping: mode === 'write',
      selectedLsn: this.#selectedOrigin?.lsn ?? null,
    });
    this.#quorumSelect.render(this.#layout);
    if (this.#marks.refresh()) this.#bar.renderMarks(this.#marks.faults, this.#marks.commits);
    this.#bar.renderSteps(this.#activeStepper()?.stepProgress(this.#state, this.#layout.narrow));
    this.#renderCaption(this.#state);
    return this.#state;
  }

  /** Defined while the user steps through a write or a read. */
  #activeStepper(): Stepper | undefined {
    return this.#stepper && this.#stepper.controller.mode !== 'play' ? this.#stepper : undefined;
  }

  #renderCaption(state: LandingState): void {
    const { player } = this.#playerHandle;
    const { quorumStatus } = state;
    const step = this.#activeStepper()?.stepCaption(state);
    if (this.#fault) {
      const detail = describeEngineFault(this.#fault);
      this.#captionBox.render({ headline: 'The simulation has stopped.', detail }, null);
    } else if (this.#selectedOrigin) {
      this.#captionBox.render(
        { headline: this.#selectedOrigin.headline, detail: this.#selectedOrigin.statement },
        null,
      );
    } else if (step) {
      const open = step.isLast ? this.#openQuestions : null;
      this.#captionBox.render(step, open && ['Continue with the questions', open]);
    } else {
      const now = player.position();
      const interventions = interventionsUpTo(player.run(), now);
      const canUndo = quorumStatus.reachable < quorumStatus.copies && player.canUndo();
      const undo: CaptionLink | null = canUndo ? ['Undo', () => this.#undo()] : null;
      const lostCommitLsn = this.#tracker.lostCommitLsn();
      this.#captionBox.render(
        landingCaption({
          ...state,
          interventions,
          lostCommitLsn,
          isTouch: TOUCH_MEDIA_QUERY.matches,
        }),
        undo,
      );
    }
  }

  /** Paints the present moment: called for every frame in which something moves. */
  paint(): void {
    if (!this.#isShown) return;
    const { player } = this.#playerHandle;
    // Keys and commands let time run as well.
    if (player.state() === 'playing') this.#stepper?.controller.stopStepping();
    const state = this.#currentState();
    this.#fastForward.update(state.view);
    const layout = this.#layout;
    const stepper = this.#activeStepper();
    const time = {
      shownUs: player.shownUs(),
      rateUs: player.rateUs(),
      reducedMotion: this.#playerHandle.reducedMotion(),
    };
    this.#host.show(({ theme }) =>
      this.#picture(state.moment, layout, { ...time, theme }, stepper),
    );
    this.#hasSeenWritesStop ||= !state.quorumStatus.writesOk;
    this.#bar.render();
  }

  /** True once the user has seen writes stop, which answers the first question. */
  isReadyToAdvance(): boolean {
    return this.#hasSeenWritesStop && this.#story.hidden === true && !this.#activeStepper();
  }

  /** Returns from the steps of a write to the running cluster. */
  stopStepping(): void {
    const stepper = this.#activeStepper();
    if (!stepper) return;
    stepper.controller.stopStepping();
    if (!this.#playerHandle.reducedMotion()) this.#playerHandle.player.play();
    this.paint();
  }

  async #step(): Promise<void> {
    const { createStepper } = await import('./stepping/stepping.ts');
    this.#stepper ??= createStepper(this.#playerHandle.player, this.#tracker, () => {
      this.#state = null;
    });
    this.#stepper.forward(this.#currentState());
    this.paint();
  }

  /** Another rule may be what is taken back: the run before it is shown at this moment, not at its beginning. */
  #undo(): void {
    const { player } = this.#playerHandle;
    const { timeUs } = player.position();
    const { scenario } = player.run();
    player.keepPlayingAcross(() => {
      player.undo();
      if (player.run().scenario !== scenario) player.seek(endOfInstant(timeUs));
    });
  }

  #onTargetClick(target: LandingHitTarget): void {
    const { player } = this.#playerHandle;
    if (target.action?.act) {
      // The last step's caption would not change, whatever is killed.
      const isFinished = this.#activeStepper()?.stepCaption(this.#currentState())?.isLast;
      player.executeAct(target.action.act);
      if (isFinished) this.stopStepping();
    } else if ('lsn' in target && this.#stepper) {
      const origin = this.#stepper.describeRecordOrigin(
        target,
        this.#currentState().moment,
        this.#tracker,
      );
      this.#selectedOrigin = { ...origin, count: player.count() };
      this.#refresh();
    }
  }

  /** The moment has to be read anew. */
  #refresh(): void {
    this.#state = null;
    this.paint();
  }

  /** The sentence about this moment. */
  get says(): string {
    return this.#captionBox.says;
  }

  /** The picture of this moment, for whoever takes it elsewhere. */
  snapshot(theme: Theme): Scene | null {
    const scene = this.#host.snapshot(theme);
    // Words begin there.
    return scene && { ...scene, height: this.#layout.captionY };
  }

  /** Everything drawn last, bottom first. */
  displayList(): readonly DisplayItem[] {
    return this.#host.displayList();
  }
}
