/**
 * Decides what the landing page shows, and what its controls do. It does not use the DOM, so tests
 * can drive the page without a browser.
 */

import type { PlayerHandle } from '../../app/player/create-player.ts';
import { describeEngineFault } from '../../app/player/engine-fault-text.ts';
import { undoAndReturn } from '../../app/run/undo-and-return.ts';
import { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { isNodeReachable, runningReplicas } from '../../status/components/nodes.ts';
import { type Caption, landingCaption } from './landing-caption.ts';
import { hasFailure, type LandingScreen, steppingScreen } from './landing-screen.ts';
import { deriveLandingState } from './landing-state.ts';
import { describeRecordOrigin, type RecordOriginTarget } from './record-origins.ts';

const NO_WRITE_CAPTION: Caption = {
  headline: 'There is no write to step through.',
  detail: 'No client can send one at this point in the run. Choose Play to continue.',
};

const NO_READ_CAPTION: Caption = {
  headline: 'The read replica requested no page.',
  detail: 'It asks a storage node only for a page that is not in its buffer cache.',
};

export interface PresenterOptions {
  /** The protection group to show, or null for the most recently written one. */
  readonly group: GroupId | null;
  readonly isNarrow: boolean;
  readonly isTouch: boolean;
}

export class LandingPresenter {
  readonly #handle: PlayerHandle;
  readonly #tracker: LifecycleTracker;
  readonly #onChange: () => void;
  #options: PresenterOptions = { group: null, isNarrow: false, isTouch: false };
  #screen: LandingScreen | null = null;
  /** The inputs from which `#screen` was computed. */
  #inputs: readonly unknown[] = [];
  /** A reply to a click. It replaces the caption until the run moves on. */
  #notice: { readonly caption: Caption; readonly lsn: Lsn | null; readonly view: unknown } | null =
    null;

  /** `onChange` is called whenever `screen` may return something new. */
  constructor(handle: PlayerHandle, onChange: () => void = () => {}) {
    this.#handle = handle;
    this.#tracker = new LifecycleTracker(handle.player);
    this.#onChange = onChange;
    handle.player.subscribe(onChange);
    handle.stepper.subscribe(onChange);
  }

  setOptions(options: Partial<PresenterOptions>): void {
    this.#options = { ...this.#options, ...options };
  }

  /** Returns the same object until something on the screen changes. */
  screen(): LandingScreen {
    const { player, stepper, stepSelection } = this.#handle;
    const previous = this.#screen;
    if (previous && stepper.isSeeking()) return previous;
    const view = player.view();
    if (this.#notice?.view !== view) this.#notice = null;
    const step = stepper.moment();
    const isAnimating = player.state() === 'stepping';
    const inputs = [
      view,
      step,
      stepSelection.getState(),
      isAnimating,
      player.fault(),
      this.#notice,
      this.#options,
    ];
    if (previous && inputs.every((input, k) => input === this.#inputs[k])) return previous;
    this.#inputs = inputs;
    const screen = step
      ? steppingScreen(stepper, step, this.#options.isNarrow)
      : this.#clusterScreen();
    // The text changes when the step's animation arrives, and not on the way.
    this.#screen =
      step && isAnimating && previous?.steps
        ? { ...screen, caption: previous.caption, link: previous.link, steps: previous.steps }
        : this.#withNotice(screen);
    return this.#screen;
  }

  #clusterScreen(): LandingScreen {
    const { player } = this.#handle;
    const { group, isTouch } = this.#options;
    const state = deriveLandingState(player.view(), this.#tracker.current(), group, {
      page: null,
      selectedLsn: null,
    });
    const caption = landingCaption({
      ...state,
      interventions: interventionsUpTo(player.run(), player.position()),
      lostCommitCount: this.#tracker.lostCommitCount(),
      isTouch,
    });
    const link = hasFailure(state.moment) && player.canUndo() ? 'undo' : null;
    const [replica] = runningReplicas(player.view());
    const offersRead =
      caption.state === 'below-read-quorum' && !!replica && isNodeReachable(replica);
    return { moment: state.moment, logs: null, caption, link, offersRead, steps: null };
  }

  #withNotice(screen: LandingScreen): LandingScreen {
    const fault = this.#handle.player.fault();
    if (fault) {
      const caption = {
        headline: 'The simulation has stopped.',
        detail: describeEngineFault(fault),
      };
      return { ...screen, caption, link: null, offersRead: false };
    }
    if (!this.#notice) return screen;
    const { caption, lsn } = this.#notice;
    return {
      ...screen,
      caption,
      link: null,
      offersRead: false,
      moment: { ...screen.moment, selectedLsn: lsn },
    };
  }

  #showNotice(caption: Caption, lsn: Lsn | null): void {
    this.#notice = { caption, lsn, view: this.#handle.player.view() };
    this.#onChange();
  }

  /** Starts stepping, or runs the current step's main action. */
  async forward(): Promise<void> {
    if (!(await this.#handle.stepper.forward())) this.#showNotice(NO_WRITE_CAPTION, null);
  }

  async showRead(): Promise<void> {
    if (!(await this.#handle.stepper.followRead())) this.#showNotice(NO_READ_CAPTION, null);
  }

  back(): Promise<void> {
    return this.#handle.stepper.back();
  }

  async act(act: Act): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) await stepper.act(act);
    else player.executeAct(act);
  }

  /**
   * Undoes the last action, and returns to the moment of it. If that was a change of quorum
   * settings, the previous run is restored at the current time instead of at its start.
   */
  async undo(): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) return stepper.undo();
    const { timeUs } = player.position();
    const { scenario } = player.run();
    player.keepPlayingAcross(() => {
      undoAndReturn(player);
      if (player.run().scenario !== scenario) player.seek(endOfInstant(timeUs));
    });
  }

  /** Replays to the same time with other settings, such as another quorum rule. */
  async replaceRun(run: Run): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) await stepper.replaceRun(run);
    else player.replaceRun(run, endOfInstant(player.position().timeUs));
  }

  showRecordOrigin(target: RecordOriginTarget): void {
    const { lsn, headline, statement } = describeRecordOrigin(
      target,
      this.screen().moment,
      this.#tracker,
    );
    this.#showNotice({ headline, detail: statement }, lsn);
  }
}
