/**
 * Decides what the sandbox shows, and what its controls do. It does not use the DOM, so tests
 * can drive the page without a browser.
 */

import { createLogScale } from '../../analysis/cluster-model/log-scale.ts';
import { deriveOutside } from '../../analysis/cluster-model/outside.ts';
import { REFRESH_PERIOD_MS } from '../../app/clock/refresh-period.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { describeEngineFault } from '../../app/player/engine-fault-text.ts';
import { wasOpenedAfterActs, wasOpenedBeforeActs } from '../../app/run/opened-after-acts.ts';
import { undoLastAction } from '../../app/run/undo-last-action.ts';
import { statusPeriodMs } from '../../app/run/workload.ts';
import { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import { whyActIsNoOp } from '../../scenario/acts/preconditions.ts';
import { latestWord } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import { type Act, type DropAct, isDropAct } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { isNodeReachable, runningReplicas } from '../../status/components/nodes.ts';
import { inTransit } from '../../text/subject.ts';
import { answerAct } from './answers/answer-act.ts';
import { captionOfAnswer, isWriteBlocked } from './answers/answer-caption.ts';
import { findLatestAct } from './answers/latest-act.ts';
import {
  NO_READ_CAPTION,
  NO_REPLICA_CAPTION,
  NO_WRITE_CAPTION,
  NOT_LOADED_CAPTION,
  refusalCaption,
} from './captions/notices.ts';
import { pacedPhase } from './clock/pace.ts';
import { slowMotion } from './clock/slow-motion.ts';
import { loadDetails, loadedDetails } from './details/load-details.ts';
import { liveScreen } from './live-screen.ts';
import { OpenedChoice } from './opened-choice.ts';
import { type AccountScreens, keepsLiveCaption, summaryScreen } from './replay/account-screens.ts';
import type { Caption } from './sandbox-caption.ts';
import type { SandboxScreen, ScreenContent } from './sandbox-screen.ts';
import { SandboxStateCache } from './state-cache.ts';

/** How long playback leaves a refusal on screen. */
const REFUSAL_MS = 5_000;

function subjectOf(
  { caption, isQuiet, isSettled, steps }: ScreenContent,
  isOpened: boolean,
  isAnimating: boolean,
) {
  // An opened machine's caption replaces a quiet one.
  if (isSettled || (isQuiet && isOpened)) return undefined;
  return steps && isAnimating ? inTransit(caption.subject) : caption.subject;
}

export interface PresenterOptions {
  /** The protection group to show, or null to let `deriveSandboxState` choose. */
  readonly group: GroupId | null;
  /** True on the app's own first screen, which invites the reader to write a word. */
  readonly isHome?: boolean;
  /** True beside the tools, where the picture shows LSNs and there is no field for a word. */
  readonly hasTools?: boolean;
  /** False in an embed, a tour and a video, which never sum up their run. */
  readonly hasAccount?: boolean;
  readonly isTouch: boolean;
  /** True in a video, which shows playback although it seeks a paused player to each frame. */
  readonly showsPlayback?: boolean;
}

export class SandboxPresenter {
  readonly opened: OpenedChoice;
  /** Null until the account's code has loaded. */
  account: AccountScreens | null = null;
  readonly #handle: PlayerHandle;
  readonly #tracker: LifecycleTracker;
  readonly #state: SandboxStateCache;
  readonly #onChange: () => void;
  #options: PresenterOptions = { group: null, isTouch: false };
  readonly #logScale = createLogScale();
  #loading: Promise<boolean> | null = null;
  #screen: SandboxScreen | null = null;
  /** The inputs from which `#screen` was computed. */
  #inputs: readonly unknown[] = [];
  /** A reply to a click. It replaces the caption until the run moves on. */
  #notice: { readonly caption: Caption; isCurrent(): boolean } | null = null;

  /** `onChange` is called whenever `screen` may return something new. */
  constructor(handle: PlayerHandle, onChange: () => void = () => {}) {
    this.#handle = handle;
    this.#tracker = new LifecycleTracker(handle.player);
    this.#state = new SandboxStateCache(handle.player, this.#tracker);
    this.#onChange = onChange;
    this.opened = new OpenedChoice(onChange);
    handle.player.subscribe(onChange);
    handle.stepper.subscribe(onChange);
    handle.recordSelection.state.subscribe(onChange);
  }

  setOptions(options: Partial<PresenterOptions>): void {
    this.#options = { ...this.#options, ...options };
  }

  /** Paces restarts and failovers. Other screens share the player, so a hidden page turns this off. */
  setPacing(isOn: boolean): void {
    const { player } = this.#handle;
    const phase = () => {
      const { hasTools, group } = this.#options;
      // The tools derive the state once per refresh, not for every frame.
      if (hasTools && this.#state.wasJustSteady()) return null;
      return pacedPhase(player, this.#state.read(group));
    };
    const slowed = () => (this.#options.hasTools ? null : slowMotion(player, () => this.screen()));
    player.paceBy(isOn ? phase : null, slowed);
  }

  /** Returns how long a caption lasts beside the tools. A phase that is under way is followed closely. */
  captionPeriodMs(): number {
    return this.#state.wasJustSteady() ? statusPeriodMs(this.#handle.player) : REFRESH_PERIOD_MS;
  }

  /** Resolves to false, after saying so in the caption, if the code could not be loaded. */
  #loadDetails(): Promise<boolean> {
    if (this.#loading) return this.#loading;
    const loading = loadDetails()
      .then(
        () => true,
        () => {
          this.#handle.player.pause();
          this.#handle.stepper.stop();
          this.opened.choose(undefined);
          this.#showNotice(NOT_LOADED_CAPTION);
          return false;
        },
      )
      .finally(() => {
        this.#loading = null;
        this.#onChange();
      });
    this.#loading = loading;
    this.#onChange();
    return loading;
  }

  /** False while the screen needs code that has not loaded. The first such call requests it. */
  ensureLoaded(): boolean {
    if (loadedDetails() || !(this.opened.value || this.#handle.stepper.isActive())) return true;
    void this.#loadDetails();
    return false;
  }

  #isPlaying = (): boolean => this.#options.showsPlayback || this.#handle.player.isPlaying();

  #isAnimating(): boolean {
    const { player, stepper } = this.#handle;
    return player.state() === 'stepping' || stepper.isPlayingThrough();
  }

  /** True from a press until its step has arrived. */
  isBusy(): boolean {
    const { stepper } = this.#handle;
    return !!this.#loading || stepper.isSeeking() || (stepper.isActive() && this.#isAnimating());
  }

  /** True while the player passes through moments that are not to be shown. */
  isSeekingStep(): boolean {
    const { player, stepper } = this.#handle;
    return stepper.isSeeking() || (!!stepper.replay && player.state() === 'seeking');
  }

  /** Returns the same object until something on the screen changes. */
  screen(): SandboxScreen {
    const { player, stepper, stepSelection } = this.#handle;
    const previous = this.#screen;
    if (previous && this.isSeekingStep()) return previous;
    const view = player.view();
    if (!this.#notice?.isCurrent()) this.#notice = null;
    const step = stepper.moment();
    const details = loadedDetails();
    const isAnimating = this.#isAnimating();
    const lsnsPerColumn = this.#logScale(view, player.rateUs(), this.#isPlaying());
    const inputs = [
      view,
      details,
      lsnsPerColumn,
      this.opened.value,
      step,
      stepSelection.getState(),
      isAnimating,
      player.isPlaying(),
      player.fault(),
      player.skipRequest(),
      player.isRateChosen(),
      this.#notice,
      this.#handle.recordSelection.current(),
      this.#options,
      player.lastJump(),
      ...(this.account?.inputs() ?? []),
    ];
    if (previous && inputs.every((input, k) => input === this.#inputs[k])) return previous;
    this.#inputs = inputs;
    const screen =
      step && details && stepper.loaded
        ? details.steppingScreen(stepper.loaded, step, this.#options.isTouch, stepper.leadsToSql())
        : this.#clusterScreen();
    const content =
      step && details && isAnimating
        ? details.playingScreen(screen, previous, stepper.loaded?.line() ?? null)
        : this.#withReplacedActions(this.#withNotice(screen));
    this.#screen = this.#withPicture(content, lsnsPerColumn);
    return this.#screen;
  }

  #withPicture(content: ScreenContent, lsnsPerColumn: number): SandboxScreen {
    const { value: opened = content.options.opened ?? null } = this.opened;
    const derive = loadedDetails()?.deriveClusterModel ?? deriveOutside;
    const subject = subjectOf(content, opened !== null, this.#isAnimating());
    let derived: SandboxScreen['model'] | undefined;
    const model = () => {
      derived ??= derive(content.moment, { ...content.options, lsnsPerColumn, opened, subject });
      return derived;
    };
    // The tools draw their own pictures.
    if (!this.#options.hasTools) model();
    return {
      ...content,
      subject,
      caption: opened ? this.#openedCaption(content, model) : content.caption,
      get model() {
        return model();
      },
    };
  }

  #openedCaption(
    { caption, isQuiet }: ScreenContent,
    model: () => SandboxScreen['model'],
  ): Caption {
    if (!isQuiet) return caption;
    return loadedDetails()?.openedCaption(model(), !this.#isPlaying()) ?? caption;
  }

  #clusterScreen(): ScreenContent {
    const { player, recordSelection, stepper } = this.#handle;
    const { group, isTouch, isHome = false, hasTools = false, hasAccount } = this.#options;
    const plain = liveScreen(player, this.#state.read(group), {
      isTouch,
      hasTools,
      isHome: isHome && !hasTools,
      isReplay: !!stepper.replay,
      isInspecting: !!(this.opened.value || recordSelection.current()),
      lostCommitCount: this.#tracker.lostCommitCount(),
    });
    if (!hasAccount) return plain;
    const live = wasOpenedBeforeActs(player) ? { ...plain, offersReplay: true } : plain;
    const hasOwnCaption =
      this.#notice || recordSelection.current() || keepsLiveCaption(live, !!this.opened.value);
    if (hasOwnCaption && !stepper.replay) return live;
    return this.account?.over(live) ?? (wasOpenedAfterActs(player) ? summaryScreen(live) : live);
  }

  #withReplacedActions(screen: ScreenContent): ScreenContent {
    return this.account?.overStep(screen) ?? screen;
  }

  #withNotice(screen: ScreenContent): ScreenContent {
    const fault = this.#handle.player.fault();
    if (fault) {
      const caption = {
        id: 'notice.engine-fault',
        headline: 'The simulation has stopped.',
        detail: describeEngineFault(fault),
        claim: {},
      };
      return { ...screen, caption, links: [], isQuiet: false };
    }
    if (this.#notice)
      return { ...screen, caption: this.#notice.caption, links: [], isQuiet: false };
    const [record, details] = [this.#handle.recordSelection.current(), loadedDetails()];
    if (!record || !details) return screen;
    const { targetId, lsn } = record;
    const caption = details.describeRecordOrigin(targetId, lsn, screen.moment);
    const marker = { id: 'selected', tone: 'page', isDashed: true } as const;
    const options = { ...screen.options, markers: [{ ...marker, lsn, wordings: [`LSN ${lsn}`] }] };
    return { ...screen, caption, links: [], options, isQuiet: false, isSettled: false };
  }

  #showNotice(caption: Caption): void {
    const { player } = this.#handle;
    const view = player.view();
    this.#notice = { caption, isCurrent: () => player.view() === view };
    this.#onChange();
  }

  /** Says why an act cannot be applied. */
  refuse(reason: string): void {
    const { player } = this.#handle;
    const [view, run, untilMs] = [player.view(), player.run(), performance.now() + REFUSAL_MS];
    const isCurrent = (): boolean =>
      player.run() === run &&
      (player.isPlaying() ? performance.now() < untilMs : player.view() === view);
    this.#notice = { caption: refusalCaption(reason), isCurrent };
    this.#onChange();
  }

  watch = async (): Promise<void> => this.account?.watch();

  /** Starts stepping, or runs the current step's main action. */
  async forward(): Promise<void> {
    if (this.#handle.stepper.replay) return this.account?.move(1);
    if (!loadedDetails() && !(await this.#loadDetails())) return;
    // A machine that the user has closed stays closed only for the current step, so that a later
    // read can open one again.
    if (this.opened.value === null) this.opened.choose(undefined);
    if (!(await this.#handle.stepper.forward())) this.#showNotice(NO_WRITE_CAPTION);
  }

  async showRead(): Promise<void> {
    if (!loadedDetails() && !(await this.#loadDetails())) return;
    this.opened.choose(undefined);
    const { player } = this.#handle;
    const hasWord = latestWord(player.run(), player.position());
    if (!hasWord && !runningReplicas(player.view()).some(isNodeReachable))
      this.#showNotice(NO_REPLICA_CAPTION);
    else if (!(await this.#handle.stepper.followRead())) this.#showNotice(NO_READ_CAPTION);
  }

  /** Steps through an earlier write, given the event in which its statement arrived. */
  async showWrite(arrivalCount: number): Promise<void> {
    if (!loadedDetails() && !(await this.#loadDetails())) return;
    this.#handle.stepper.replay?.leave(false);
    this.opened.choose(undefined);
    await this.#handle.stepper.followPastWrite(arrivalCount);
  }

  async readBack(): Promise<void> {
    if (!(await this.#handle.stepper.readBack())) this.#showNotice(NO_READ_CAPTION);
  }

  async back(): Promise<void> {
    const { stepper } = this.#handle;
    return stepper.replay ? this.account?.move(-1) : stepper.back();
  }

  async act(act: Act): Promise<void> {
    const { stepper } = this.#handle;
    if (stepper.isActive()) return this.#actWhileStepping(act);
    if (isDropAct(act)) return this.#dropAndFollow(act);
    this.#execute(act);
  }

  /** Returns false, after saying why, if the player refuses the act. */
  #execute(act: Act): boolean {
    const { player } = this.#handle;
    const run = player.run();
    const message = player.executeAct(act);
    if (player.run() === run) this.refuse(message);
    return player.run() !== run;
  }

  /** The steps answer kills, restarts and drops. Any other act is answered until the next step. */
  async #actWhileStepping(act: Act): Promise<void> {
    const { player, stepper } = this.#handle;
    const run = player.run();
    await stepper.act(act);
    const reason = player.run() === run && whyActIsNoOp(() => player.view(), act);
    if (reason) return this.refuse(reason);
    const latest = !stepper.moment()?.act && findLatestAct(player, (each) => each === act);
    if (!latest) return;
    const answer = answerAct(act, latest);
    this.#showNotice(
      captionOfAnswer(isWriteBlocked(latest.view) ? { ...answer, effect: '' } : answer),
    );
  }

  /** Pauses, because playback would pass over what the lost message changes. */
  async #dropAndFollow(act: DropAct): Promise<void> {
    const { player, stepper } = this.#handle;
    player.pause();
    await stepper.followDrop(async () => {
      if (!this.#execute(act)) return false;
      if (!loadedDetails() && !(await this.#loadDetails())) return false;
      return !player.isPlaying() && !stepper.isActive();
    });
  }

  async undo(): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) return stepper.undo();
    undoLastAction(player);
  }

  /** Replays to the same time with other settings, such as another quorum rule. */
  async replaceRun(run: Run): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) await stepper.replaceRun(run);
    else player.replaceRun(run, endOfInstant(player.position().timeUs));
  }

  showRecordOrigin(targetId: string, lsn: Lsn): void {
    this.#notice = null;
    this.#handle.recordSelection.select(targetId, lsn);
  }
}
