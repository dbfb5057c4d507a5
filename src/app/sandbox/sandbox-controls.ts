import { openedGroupId } from '../../analysis/cluster/tiles/has-tiles.ts';
import { whyActIsNoOp } from '../../scenario/acts/preconditions.ts';
import { latestWord } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import { type Act, type DropAct, isDropAct } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { assert } from '../../sim/engine/assert.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { findFailingClients } from '../../status/cluster/condition.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { isNodeReachable, runningReplicas } from '../../status/components/nodes.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { undoLastAction } from '../run/undo-last-action.ts';
import { answerAct } from './answers/answer-act.ts';
import { captionOfAnswer } from './answers/answer-caption.ts';
import { findLatestAct } from './answers/latest-act.ts';
import type { NoticeState } from './captions/notice-state.ts';
import type { DetailsLoader } from './details/load-details.ts';
import { loadedDetails } from './details/load-details.ts';
import type { OpenedChoice } from './opened-choice.ts';
import type { AccountScreens } from './replay/account-screens.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

/** The state that the controls change, apart from the run. */
interface PageState {
  readonly opened: OpenedChoice;
  readonly notice: NoticeState;
  readonly loader: DetailsLoader;
  readonly account: AccountScreens | null;
  isInTour(): boolean;
  pickedGroup(): GroupId | null;
  screen(): SandboxScreen;
}

/** What the sandbox's buttons, links and picture do when they are clicked. */
export class SandboxControls {
  readonly #handle: PlayerHandle;
  readonly #page: PageState;

  constructor(handle: PlayerHandle, page: PageState) {
    this.#handle = handle;
    this.#page = page;
    handle.director.cast('stepping', {
      move: (direction) =>
        direction === 1 ? !handle.stepper.isFinished() && this.forward() : handle.stepper.back(),
    });
  }

  watch = async (): Promise<void> => this.#page.account?.watch();

  /** Starts stepping, or runs the current step's main action. */
  async forward(): Promise<void> {
    if (!loadedDetails() && !(await this.#page.loader.load())) return;
    // A machine that the user has closed stays closed only for the current step, so that a later
    // read can open one again.
    if (this.#page.opened.value === null) this.#page.opened.choose(undefined);
    if (!(await this.#handle.stepper.forward(this.#page.pickedGroup())))
      this.#showNoSteps('write', this.#page.pickedGroup());
  }

  /** A picked `group` may be the reason. The callers have loaded the details. */
  #showNoSteps(missing: 'write' | 'read' | 'replica', group: GroupId | null = null): void {
    const details = loadedDetails();
    assert(details, 'the steps load with the details');
    this.#page.notice.show(details.noStepsCaption(this.#handle.player, missing, group));
  }

  /** Reads the word's row, unless `group` lacks it. */
  async showRead(group = this.#page.pickedGroup()): Promise<void> {
    if (!loadedDetails() && !(await this.#page.loader.load())) return;
    if (openedGroupId(this.#page.opened.value) === null) this.#page.opened.choose(undefined);
    const { player } = this.#handle;
    const hasWord = latestWord(player.run(), player.position());
    if (!hasWord && !runningReplicas(player.view()).some(isNodeReachable))
      this.#showNoSteps('replica');
    else if (!(await this.#handle.stepper.followRead(group, this.#page.screen().readsFrom)))
      this.#showNoSteps('read', this.#page.pickedGroup());
  }

  /** Steps through an earlier write, given the event in which its statement arrived. */
  async showWrite(arrivalCount: number): Promise<void> {
    if (!loadedDetails() && !(await this.#page.loader.load())) return;
    this.#handle.director.endReplay();
    this.#page.opened.choose(undefined);
    await this.#handle.stepper.followPastWrite(arrivalCount);
  }

  async readBack(): Promise<void> {
    if (!(await this.#handle.stepper.readBack())) this.#showNoSteps('read');
  }

  async readAgain(): Promise<void> {
    // Playback must not leave the read while the steps' code loads.
    if (this.#handle.player.isPlaying()) this.#handle.player.pause();
    if (!loadedDetails() && !(await this.#page.loader.load())) return;
    await this.#handle.stepper.readAgain();
  }

  async trySecondReplica(): Promise<void> {
    if (!loadedDetails() && !(await this.#page.loader.load())) return;
    await loadedDetails()?.repeatWithSecondReplica(this.#handle.player);
  }

  async act(act: Act): Promise<void> {
    const { player, stepper } = this.#handle;
    if (stepper.isActive()) return this.#actWhileStepping(act);
    if (isDropAct(act)) return this.#dropAndFollow(act);
    // A pause that the reader did not choose would hide what comes of the act.
    const plays =
      player.isAsArrived() ||
      this.#handle.director.isReplaying() ||
      this.#page.isInTour() ||
      this.#page.screen().isSummary;
    if (this.#execute(act) && plays) player.autoplay();
  }

  /** Returns false, after saying why, if the player refuses the act. */
  #execute(act: Act): boolean {
    const { player } = this.#handle;
    const run = player.run();
    const message = player.executeAct(act);
    if (player.run() === run) this.#page.notice.refuse(message);
    return player.run() !== run;
  }

  /** The steps answer kills, restarts and drops. Any other act is answered until the next step. */
  async #actWhileStepping(act: Act): Promise<void> {
    const { player, stepper } = this.#handle;
    const run = player.run();
    await stepper.act(act);
    const reason = player.run() === run && whyActIsNoOp(() => player.view(), act);
    if (reason) return this.#page.notice.refuse(reason);
    const latest = !stepper.moment()?.act && findLatestAct(player, (each) => each === act);
    if (!latest) return;
    const diagnosis = diagnose(latest.view, latest.network);
    const hasEffect = diagnosis.writes === 'commit' && !findFailingClients(diagnosis);
    this.#page.notice.show(captionOfAnswer(answerAct(act, latest), hasEffect));
  }

  /** Pauses, because playback would pass over what the lost message changes. */
  async #dropAndFollow(act: DropAct): Promise<void> {
    const { player, stepper } = this.#handle;
    player.pause();
    await stepper.followDrop(async () => {
      if (!this.#execute(act)) return false;
      if (!loadedDetails() && !(await this.#page.loader.load())) return false;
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
    this.#page.notice.clear();
    this.#handle.recordSelection.select(targetId, lsn);
  }
}
