/**
 * Decides what the sandbox shows. Neither it nor its `controls` use the DOM, so tests
 * can drive the page without a browser.
 */

import { createLogScale } from '../../analysis/cluster/log-scale.ts';
import { deriveOutside } from '../../analysis/cluster/outside.ts';
import { hasTiles, openedGroupId } from '../../analysis/cluster/tiles/has-tiles.ts';
import { areSameInputs } from '../../base/memoize.ts';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { latestWord } from '../../scenario/acts/written-words.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { inTransit } from '../../text/subject.ts';
import { DEFAULT_WORD } from '../../text/word.ts';
import { REFRESH_PERIOD_MS } from '../clock/refresh-period.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { describeEngineFault } from '../player/engine-fault-text.ts';
import { isOpening, wasOpenedAfterActs, wasOpenedBeforeActs } from '../run/opened-after-acts.ts';
import type { PhaseSource } from '../run/run-player.ts';
import { isUnderLoad, statusPeriodMs } from '../run/workload.ts';
import { findLatestRead } from '../stepper/latest-read.ts';
import { NOT_LOADED_CAPTION, NoticeState } from './captions/notice-state.ts';
import { reconstructionCaption } from './captions/quiet-captions.ts';
import { failedReadPhase } from './clock/failed-read.ts';
import { pacedPhase } from './clock/pace.ts';
import { slowMotion } from './clock/slow-motion.ts';
import { DetailsLoader, loadedDetails } from './details/load-details.ts';
import { liveScreen } from './live-screen.ts';
import { OpenedChoice, type OpenedValue } from './opened-choice.ts';
import { type AccountScreens, keepsLiveCaption, summaryScreen } from './replay/account-screens.ts';
import type { Caption } from './sandbox-caption.ts';
import { SandboxControls } from './sandbox-controls.ts';
import type { SandboxScreen, ScreenContent } from './sandbox-screen.ts';
import { SandboxStateCache } from './sandbox-state.ts';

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
  /** True while a tour's controls replace the page's own. */
  readonly isInTour?: boolean;
  readonly isTouch: boolean;
  /** True in a video, which shows playback although it seeks a paused player to each frame. */
  readonly showsPlayback?: boolean;
}

export class SandboxPresenter {
  readonly controls: SandboxControls;
  readonly opened: OpenedChoice;
  readonly notice: NoticeState;
  readonly loader: DetailsLoader;
  /** Null until the account's code has loaded. */
  account: AccountScreens | null = null;
  /** A view's own wait, which is paced while the cluster has none. */
  viewPhase: PhaseSource | undefined;
  readonly #handle: PlayerHandle;
  readonly #state: SandboxStateCache;
  #options: PresenterOptions = { group: null, isTouch: false };
  readonly #logScale = createLogScale();
  /** A scenario whose tiles could not be loaded is drawn as rows, one protection group at a time. */
  #unloadedScenario: unknown = null;
  /** Adds the notice that opening something has ended the steps, while that is news. */
  #withEndedSteps: ((screen: ScreenContent) => ScreenContent) | undefined;
  #screen: SandboxScreen | null = null;
  /** The inputs from which `#screen` was computed. */
  #inputs: readonly unknown[] = [];

  /** `onChange` is called whenever `screen` may return something new. */
  constructor(handle: PlayerHandle, onChange: () => void = () => {}) {
    this.#handle = handle;
    this.#state = new SandboxStateCache(handle.player);
    this.opened = new OpenedChoice(onChange);
    this.notice = new NoticeState(handle.player, onChange);
    this.loader = new DetailsLoader(onChange, () => {
      this.#unloadedScenario = handle.player.run().scenario;
      handle.player.pause();
      handle.stepper.stop();
      this.opened.choose(undefined);
      this.notice.show(NOT_LOADED_CAPTION);
    });
    this.controls = new SandboxControls(handle, this);
    handle.player.subscribe(onChange);
    handle.stepper.subscribe(onChange);
    handle.word.subscribe(onChange);
    handle.recordSelection.state.subscribe(onChange);
  }

  setOptions(options: Partial<PresenterOptions>): void {
    const { group } = this.#options;
    this.#options = { ...this.#options, ...options };
    // A notice may be about the group that was picked.
    if (group !== this.#options.group) this.notice.clear();
  }

  /** Applies the user's choice. Steps that cannot be shown with it end at the current moment. */
  open(opened: OpenedValue): void {
    const [handle, before] = [this.#handle, this.opened.value];
    this.opened.choose(opened);
    if (opened && handle.director.hasSteps() && this.#openedOn(this.screen())?.id !== opened.id)
      this.#withEndedSteps = loadedDetails()?.volumeWords.endSteps(handle, this, before);
  }

  #openedOn(content: ScreenContent) {
    const [{ value = content.options.opened ?? null }, details] = [this.opened, loadedDetails()];
    return value && content.steps && details && this.#hasTiles()
      ? details.volumeWords.openedAtStep(content, value)
      : value;
  }

  /** Paces restarts and failovers. Other screens share the player, so a hidden page turns this off. */
  setPacing(isOn: boolean): void {
    const { player } = this.#handle;
    const phase = () => {
      // The tools derive the state once per refresh, not for every frame.
      if (this.#options.hasTools && this.#state.wasJustSteady()) return null;
      const [state, details] = [this.#readState(), loadedDetails()];
      const usual =
        pacedPhase(player, state) ??
        details?.linePhase(player) ??
        details?.volumeWords.growthPhase(player);
      if (usual || this.#options.hasTools) return usual ?? null;
      return details?.newReplicaPhase(player, state) ?? failedReadPhase(state);
    };
    const slowed = () => (this.#options.hasTools ? null : slowMotion(player, () => this.screen()));
    player.paceBy(isOn ? () => phase() ?? this.viewPhase?.() ?? null : null, slowed);
  }

  /** Returns how long a caption lasts beside the tools. A phase that is under way is followed closely. */
  captionPeriodMs(): number {
    return this.#state.wasJustSteady() ? statusPeriodMs(this.#handle.player) : REFRESH_PERIOD_MS;
  }

  /** False while the screen needs code that has not loaded. The first such call requests it. */
  ensureLoaded(): boolean {
    const { player, stepper } = this.#handle;
    if (loadedDetails()) return true;
    const { scenario, interventions } = player.run();
    const mayLoad = scenario !== this.#unloadedScenario;
    const needsDetails = this.opened.value || stepper.isActive() || (mayLoad && this.#hasTiles());
    // The picture does not wait for a new replica's captions, a word's marks or the cutting of values.
    const needsThemSoon =
      mayLoad && interventions.some(({ act: { op } }) => op === 'add-instance' || op === 'sql');
    if (needsDetails || needsThemSoon) void this.loader.load();
    return !needsDetails;
  }

  hasAccount = (): boolean => !!this.#options.hasAccount;
  isInTour = (): boolean => !!this.#options.isInTour;

  #hasTiles = (): boolean => hasTiles(this.#handle.player.run().scenario.config);

  /** A group that the volume has yet to grow does not count. */
  pickedGroup(): GroupId | null {
    const id = this.#hasTiles() ? (openedGroupId(this.opened.value) ?? this.#options.group) : null;
    return id !== null && this.#handle.player.view().groups[id] ? id : null;
  }

  /** Among tiles, a picked group is only marked, and the wires go on following the writes. */
  #readState() {
    const opened = this.#handle.director.isReplaying() ? null : this.opened.value;
    const group = this.#hasTiles() ? openedGroupId(opened) : this.#options.group;
    return this.#state.read(group);
  }

  #isPlaying = (): boolean => this.#options.showsPlayback || this.#handle.player.isPlaying();

  #isAnimating(): boolean {
    const { player, stepper } = this.#handle;
    return player.state() === 'stepping' || stepper.isPlayingThrough();
  }

  /** True from a press until its step has arrived. */
  isBusy(): boolean {
    const { stepper } = this.#handle;
    return (
      this.loader.isLoading() || stepper.isSeeking() || (stepper.isActive() && this.#isAnimating())
    );
  }

  /** True while the player passes through moments that are not to be shown. */
  isSeekingStep(): boolean {
    const { player, stepper, director } = this.#handle;
    return stepper.isSeeking() || (director.isReplaying() && player.state() === 'seeking');
  }

  /** Returns the same object until something on the screen changes. */
  screen(): SandboxScreen {
    const { player, stepper, stepSelection } = this.#handle;
    const previous = this.#screen;
    if (previous && this.isSeekingStep()) return previous;
    const view = player.view();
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
      this.#handle.director.isReplaying(),
      player.isPlaying(),
      player.fault(),
      player.skipRequest(),
      player.isRateChosen(),
      this.notice.current(),
      this.#withEndedSteps,
      this.#handle.recordSelection.current(),
      this.#options,
      this.#handle.word.getState(),
      player.lastJump(),
      isOpening(player),
      ...(this.account?.inputs() ?? []),
    ];
    if (previous && areSameInputs(inputs, this.#inputs)) return previous;
    this.#inputs = inputs;
    const screen =
      step && details && stepper.loaded
        ? details.steppingScreen(stepper.loaded, step, this.#options.isTouch, stepper)
        : this.#clusterScreen();
    const content =
      step && details && isAnimating
        ? details.playingScreen(screen, previous, stepper.loaded?.line() ?? null)
        : this.#withReplacedActions(this.#withNotice(this.#withEndedSteps?.(screen) ?? screen));
    this.#screen = this.#withPicture(content, lsnsPerColumn);
    return this.#screen;
  }

  /** The main button writes such a word, because a read would return something else. */
  #hasUnwrittenWord(): boolean {
    const { player, word } = this.#handle;
    const written = latestWord(player.run(), player.position())?.word;
    return ![DEFAULT_WORD, written].includes(word.getState());
  }

  #withPicture(content: ScreenContent, lsnsPerColumn: number): SandboxScreen {
    const opened = this.#openedOn(content);
    const derive = loadedDetails()?.deriveClusterModel ?? deriveOutside;
    const subject = subjectOf(content, opened !== null, this.#isAnimating());
    // The strip's phases take the stopwatch's place.
    const hasPhases = this.#options.hasAccount && content.steps?.followsFailover;
    const options: ScreenContent['options'] = hasPhases
      ? { ...content.options, hide: [...(content.options.hide ?? []), 'elapsed time'] }
      : content.options;
    let derived: SandboxScreen['model'] | undefined;
    const model = () => {
      const choices = { lsnsPerColumn, opened, subject, pickedGroup: this.pickedGroup() };
      const source = { ...content.moment, writes: () => this.#handle.player.writes() };
      derived ??= derive(source, { ...options, ...choices, joinsRepairSets: true });
      return derived;
    };
    // The tools draw their own pictures.
    if (!this.#options.hasTools) model();
    return {
      ...content,
      ...(content.offersReadBack && this.#hasUnwrittenWord() && { offersReadBack: false }),
      subject,
      caption: opened ? this.#openedCaption(content, model) : content.caption,
      ...(!opened && this.#announceRead(content, model)),
      get model() {
        return model();
      },
    };
  }

  /** A read's headline replaces only the welcome, and only at a pace that leaves time to read it. */
  #announceRead({ caption: welcome, links }: ScreenContent, model: () => SandboxScreen['model']) {
    const { player } = this.#handle;
    if (!states(welcome, 'welcome') || welcome.minorAnswer || isUnderLoad(player)) return null;
    if (player.isPlaying() && player.rateUs() > SANDBOX_SIM_US_PER_SECOND) return null;
    const caption = reconstructionCaption(model());
    if (!caption) return null;
    const again = findLatestRead(player) === null ? [] : (['read again'] as const);
    return { caption: { ...welcome, ...caption }, links: [...again, ...links] };
  }

  #openedCaption(
    { caption, isQuiet }: ScreenContent,
    model: () => SandboxScreen['model'],
  ): Caption {
    if (!isQuiet) return caption;
    return loadedDetails()?.openedCaption(model(), !this.#isPlaying()) ?? caption;
  }

  #clusterScreen(): ScreenContent {
    const { player, recordSelection, director } = this.#handle;
    const isReplay = director.isReplaying();
    const { isTouch, isHome = false, hasTools = false, hasAccount } = this.#options;
    const isMachineOpen = !!this.opened.value && openedGroupId(this.opened.value) === null;
    const plain = liveScreen(player, this.#readState(), {
      pickedGroup: isReplay ? null : this.pickedGroup(),
      isTouch,
      hasTools,
      hasStrip: !!hasAccount,
      isHome: isHome && !hasTools,
      isReplay,
      isInspecting: isMachineOpen || !!recordSelection.current(),
    });
    if (!hasAccount) return plain;
    const live = wasOpenedBeforeActs(player)
      ? { ...plain, offersReplay: true }
      : (this.account?.withReadBack(plain) ?? plain);
    return isReplay ? (this.account?.over(live) ?? summaryScreen(live)) : this.#withSummary(live);
  }

  #withSummary(live: ScreenContent): ScreenContent {
    const { player, recordSelection } = this.#handle;
    const hasOwnCaption =
      this.notice.current() ||
      recordSelection.current() ||
      keepsLiveCaption(live, !!this.opened.value);
    // The moments on the way to a link's own would each bring another caption.
    if (hasOwnCaption && !isOpening(player)) return live;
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
    const notice = this.notice.current();
    if (notice) return { ...screen, caption: notice, links: [], isQuiet: false };
    const [record, details] = [this.#handle.recordSelection.current(), loadedDetails()];
    if (!record || !details) return screen;
    const { targetId, lsn } = record;
    const caption = details.describeRecordOrigin(targetId, lsn, screen.moment);
    const marker = { id: 'selected', tone: 'page', isDashed: true } as const;
    const options = { ...screen.options, markers: [{ ...marker, lsn, wordings: [`LSN ${lsn}`] }] };
    return { ...screen, caption, links: [], options, isQuiet: false, isSettled: false };
  }
}
