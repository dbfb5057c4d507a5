import type { PlayerHandle } from '../../app/player/begin-playing.ts';
import { describeEngineFault } from '../../app/player/fault-sentence.ts';
import { LifecycleTracker } from '../../app/reading/tales.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display.ts';
import { type LandingLayout, layoutLanding } from '../../graphics/scene/landing/layout.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { Dial } from './dial.ts';
import { AutoFastForward } from './hurry.ts';
import { TrackMarks } from './marks.ts';
import { createLandingPicture, type LandingHitTarget } from './picture.ts';
import { type Read, readMoment } from './read-moment.ts';
import { sentenceOf } from './sentence.ts';
import { type CaptionLink, SentenceBox } from './sentence-box.ts';
import styles from './simple.module.css';
import type { OriginQuestion } from './stepping/origins.ts';
import type { Stepping } from './stepping/stepping.ts';
import { TimeBar } from './time-bar.ts';

/** What stands around the picture and its words. */
export interface Surrounding {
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
  readonly reads: boolean;
  /** In larger type, for people who sit further away. */
  readonly presents: boolean;
  /** The protection group to show; null for the one written to last. */
  readonly group: GroupId | null;
}

/** Where the story's words are put. */
export const STORY_ID = 'stage-story';
/** The share of the height that its words need beyond a sentence. */
const STORY_SHARE = 0.2;

const TOUCH = matchMedia('(hover: none)');

/** How much more room than for a sentence words need in a picture of this size. */
export type ExtraCaptionHeight = (widthPx: number, heightPx: number) => number;

/** The quorum is the stage: six copies, one sentence, one act. Knows no React. */
export class LandingPage {
  readonly root: HTMLElement;
  readonly #container: HTMLElement;
  readonly #playing: PlayerHandle;
  readonly #host: PictureHost<LandingHitTarget>;
  readonly #picture;
  readonly #captionBox = new SentenceBox();
  readonly #bar: TimeBar;
  readonly #dial: Dial;
  /** Where whoever has the story puts it. */
  readonly #story = createElement('section', styles['story']);
  readonly #fade = createElement('div', styles['fade']);
  readonly #reader: LifecycleTracker;
  readonly #marks: TrackMarks;
  readonly #fastForward: AutoFastForward;
  /** Loaded by the first step. */
  #steps: Stepping | null = null;
  #selectedOrigin: (OriginQuestion & { readonly count: number }) | null = null;
  #read: Read | null = null;
  #fault: Error | null = null;
  #group: GroupId | null = null;
  readonly #openQuestions: Surrounding['openQuestions'];
  /** Somebody has seen how many copies may die. */
  #hasSeenWritesStop = false;
  #isShown = false;
  #extraCaptionPx: ExtraCaptionHeight = () => 0;
  #layout: LandingLayout;

  /** There but empty: what it shows is painted when it is told to show itself. */
  constructor(
    container: HTMLElement,
    playing: PlayerHandle,
    { header, stage, openQuestions, openMenu }: Surrounding,
  ) {
    const { player } = playing;
    this.#container = container;
    this.#playing = playing;
    this.#openQuestions = openQuestions;
    this.#reader = new LifecycleTracker(player);
    this.#marks = new TrackMarks(player);
    this.#fastForward = new AutoFastForward(player);
    this.#dial = new Dial(player);
    this.#bar = new TimeBar(player, {
      play: () => (player.isPlaying() ? player.pause() : player.play()),
      forward: () => void this.#step(),
      back: () => this.#steps?.walk.back(),
      openQuestions,
    });
    stage.setAttribute('aria-labelledby', 'says');
    this.#story.id = STORY_ID;
    this.#story.hidden = true;
    // Where keys lead that go from region to region, in the workbench and here.
    const regions = { header, stage, playback: this.#bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement('div', styles['simple'], ...Object.values(regions));
    container.append(this.root);
    this.#host = new PictureHost(stage, {
      onInvalidate: () => this.#arrange(),
      activate: (target) => this.#press(target),
      openMenu,
    });
    this.#host.drawing.after(this.#fade);
    stage.append(this.#dial.root, this.#story, this.#captionBox.root);
    this.#picture = createLandingPicture(this.#host.viewport.measure);
    this.#layout = this.#laidOut();
    player.subscribe(() => this.paint());
  }

  /** The story's words stand in place of the sentence, and need more room. */
  wear({ reads, presents, group }: PageDisplayOptions): void {
    this.root.toggleAttribute('data-presenting', presents);
    if (reads === this.#story.hidden) {
      this.#captionBox.root.hidden = reads;
      this.#story.hidden = !reads;
      this.root.toggleAttribute('data-reading', reads);
      this.reserveCaptionSpace((_, heightPx) => (reads ? STORY_SHARE * heightPx : 0));
    }
    if (group === this.#group) return;
    this.#group = group;
    this.#refresh();
  }

  /** Leaves words more room than a sentence needs, or less. */
  reserveCaptionSpace(extraCaptionPx: ExtraCaptionHeight): void {
    this.#extraCaptionPx = extraCaptionPx;
    this.#arrange();
  }

  /** Steps aside for another picture of the same run, or comes back. */
  show(on: boolean): void {
    if (this.#isShown === on) return;
    this.#isShown = on;
    if (on) {
      if (!this.root.isConnected) this.#container.append(this.root);
    } else {
      this.root.remove();
      this.#fastForward.end();
    }
    this.#arrange();
  }

  #laidOut(): LandingLayout {
    const { widthPx, heightPx } = this.#host.viewport;
    return layoutLanding(widthPx, heightPx, this.#extraCaptionPx(widthPx, heightPx));
  }

  /** Puts what lies upon the picture to where the picture has its places. */
  #arrange(): void {
    this.#layout = this.#laidOut();
    const { narrow, short, captionY, heightPx } = this.#layout;
    this.root.toggleAttribute('data-narrow', narrow);
    this.root.toggleAttribute('data-short', short);
    this.#captionBox.root.style.insetBlockStart = `${captionY}px`;
    this.#story.style.insetBlockStart = `${captionY}px`;
    this.#fade.style.blockSize = `${heightPx - captionY + 20}px`;
    this.#refresh();
  }

  /** The present moment, read once for each event. */
  #now(): Read {
    const { player } = this.#playing;
    const view = player.view();
    const lifecycles = this.#reader.current();
    const cached = this.#read;
    if (cached?.view === view && cached.lifecycles === lifecycles && this.#fault === player.fault())
      return cached;
    this.#fault = player.fault();
    // What was asked about one moment is no answer in the next.
    if (this.#selectedOrigin?.count !== player.count()) this.#selectedOrigin = null;
    const mode = this.#steps?.walk.mode;
    this.#read = readMoment(view, lifecycles, this.#group, {
      page: mode === 'page' ? lifecycles.page : null,
      stepping: mode === 'write',
      selectedLsn: this.#selectedOrigin?.lsn ?? null,
    });
    this.#dial.show(this.#layout);
    if (this.#marks.refresh()) this.#bar.mark(this.#marks.acts, this.#marks.commits);
    this.#bar.showSteps(this.#stepping()?.stepState(this.#read, this.#layout.narrow));
    this.#renderCaption(this.#read);
    return this.#read;
  }

  /** Defined while the user steps through a write or a read. */
  #stepping(): Stepping | undefined {
    return this.#steps && this.#steps.walk.mode !== 'play' ? this.#steps : undefined;
  }

  #renderCaption(read: Read): void {
    const { player } = this.#playing;
    const { quorumStatus } = read;
    const step = this.#stepping()?.stepCaption(read);
    if (this.#fault) {
      const detail = describeEngineFault(this.#fault);
      this.#captionBox.show({ headline: 'The simulation has stopped.', detail }, null);
    } else if (this.#selectedOrigin) {
      this.#captionBox.show(
        { headline: this.#selectedOrigin.headline, detail: this.#selectedOrigin.statement },
        null,
      );
    } else if (step) {
      const open = step.isLast ? this.#openQuestions : null;
      this.#captionBox.show(step, open && ['Continue with the questions', open]);
    } else {
      const now = player.position();
      const done = interventionsUpTo(player.run(), now);
      const canUndo = quorumStatus.reachable < quorumStatus.copies && player.canUndo();
      const undo: CaptionLink | null = canUndo ? ['Undo', () => this.#undo()] : null;
      const lost = this.#reader.lostCommitLsn();
      this.#captionBox.show(sentenceOf({ ...read, done, lost, touch: TOUCH.matches }), undo);
    }
  }

  /** Paints the present moment: called for every frame in which something moves. */
  paint(): void {
    if (!this.#isShown) return;
    const { player } = this.#playing;
    // Keys and commands let time run as well.
    if (player.state() === 'playing') this.#steps?.walk.watch();
    const read = this.#now();
    this.#fastForward.follow(read.view);
    const layout = this.#layout;
    const steps = this.#stepping();
    const time = {
      shownUs: player.shownUs(),
      rateUs: player.rateUs(),
      reducedMotion: this.#playing.reducedMotion(),
    };
    this.#host.show(({ theme }) => this.#picture(read.moment, layout, { ...time, theme }, steps));
    this.#hasSeenWritesStop ||= !read.quorumStatus.writesOk;
    this.#bar.show();
  }

  /** True once the user has seen writes stop, which answers the first question. */
  goesOn(): boolean {
    return this.#hasSeenWritesStop && this.#story.hidden === true && !this.#stepping();
  }

  /** Returns from the steps of a write to the running cluster. */
  stopStepping(): void {
    const steps = this.#stepping();
    if (!steps) return;
    steps.walk.watch();
    if (!this.#playing.reducedMotion()) this.#playing.player.play();
    this.paint();
  }

  async #step(): Promise<void> {
    const { createStepping } = await import('./stepping/stepping.ts');
    this.#steps ??= createStepping(this.#playing.player, this.#reader, () => {
      this.#read = null;
    });
    this.#steps.forward(this.#now());
    this.paint();
  }

  /** Another rule may be what is taken back: the run before it is shown at this moment, not at its beginning. */
  #undo(): void {
    const { player } = this.#playing;
    const { timeUs } = player.position();
    const { scenario } = player.run();
    player.keepPlayingAcross(() => {
      player.undo();
      if (player.run().scenario !== scenario) player.seek(endOfInstant(timeUs));
    });
  }

  #press(target: LandingHitTarget): void {
    const { player } = this.#playing;
    if (target.action?.act) {
      // The last step's caption would not change, whatever is killed.
      const isFinished = this.#stepping()?.stepCaption(this.#now())?.isLast;
      player.executeAct(target.action.act);
      if (isFinished) this.stopStepping();
    } else if ('lsn' in target && this.#steps) {
      const origin = this.#steps.describeRecordOrigin(target, this.#now().moment, this.#reader);
      this.#selectedOrigin = { ...origin, count: player.count() };
      this.#refresh();
    }
  }

  /** The moment has to be read anew. */
  #refresh(): void {
    this.#read = null;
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
