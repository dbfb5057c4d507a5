import type { GroupQuorumStatus } from '../../../analysis/history/group-status.ts';
import {
  stopAtNextPageReadStage,
  stopAtNextWriteStage,
} from '../../../analysis/history/next-stage.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { findRowUncachedOnReplica } from '../../../app/selectors/uncached-row.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isNodeRestarting } from '../../../status/components/nodes.ts';
import { isLifecycleComplete, previousStagePosition } from '../lifecycle-stages.ts';

/**
 * Whether the run plays normally, or the user steps through the stages of a write or of a page
 * read.
 */
type StepMode = 'play' | 'write' | 'page';

/**
 * True if the write is stalled without a write quorum and no storage node is restarting, so
 * stepping cannot advance it.
 */
export const isWriteStuck = (quorumStatus: GroupQuorumStatus, { hosts }: ClusterView): boolean =>
  quorumStatus.isWriteStalled && !quorumStatus.writesOk && !hosts.some(isNodeRestarting);

/**
 * Returns a predicate for the event in which a replica receives a VDL at or above `commit`, which
 * makes the commit readable there.
 */
const replicaReceivesCommit =
  (commit: Lsn) =>
  ({ notes }: AuroraEvent): boolean =>
    notes.some((note) => note.type === 'stream-received' && note.vdl >= commit);

/**
 * Steps forward and backward through the stages of a write, and then through a read of the page
 * that it changed.
 */
export class StepController {
  readonly #player: RunPlayer;
  readonly #tracker: LifecycleTracker;
  readonly #onModeChange: () => void;
  mode: StepMode = 'play';

  constructor(player: RunPlayer, tracker: LifecycleTracker, onModeChange: () => void) {
    this.#player = player;
    this.#tracker = tracker;
    this.#onModeChange = onModeChange;
  }

  #setMode(mode: StepMode): void {
    if (mode === this.mode) return;
    this.mode = mode;
    this.#onModeChange();
  }

  /** Leaves stepping mode, for example because playback has resumed. */
  stopStepping(): void {
    this.#setMode('play');
  }

  /** The label of the step button. */
  get nextLabel(): string {
    const { write, page } = this.#tracker.current();
    if (this.mode === 'page') return isLifecycleComplete(page) ? 'Resume' : 'Next step';
    return isLifecycleComplete(write) && findRowUncachedOnReplica(this.#player)
      ? 'Read it back'
      : 'Next step';
  }

  /** Pauses on a write that cannot proceed, to show the step at which it is stuck. */
  pauseOnStuckWrite(): void {
    this.#player.pause();
    this.#setMode('write');
  }

  /**
   * Advances to the next stage. If the user is not stepping yet, jumps to the start of the next
   * write, unless the current write is stalled.
   */
  forward(isWriteStalled: boolean): void {
    const { write, page } = this.#tracker.current();
    if (this.mode === 'play' && !isWriteStalled) {
      void this.#startNextWrite();
    } else if (this.mode === 'page') {
      if (isLifecycleComplete(page)) this.#player.play();
      else this.#player.stepTo(stopAtNextPageReadStage(page));
    } else if (
      this.mode === 'write' &&
      isLifecycleComplete(write) &&
      findRowUncachedOnReplica(this.#player)
    ) {
      void this.#startPageRead(write?.commitLsn ?? 0);
    } else {
      this.#setMode('write');
      this.#player.stepTo(stopAtNextWriteStage(write));
    }
  }

  /** Jumps to the start of the next write, without animating the rest of the previous one. */
  async #startNextWrite(): Promise<void> {
    this.#setMode('write');
    this.#player.stepTo(stopAtNextWriteStage(null));
    if (await this.#player.settled()) this.#player.finishStep();
  }

  /**
   * Waits for the commit to reach a replica, then reads the newly written row from that replica.
   */
  async #startPageRead(commit: Lsn): Promise<void> {
    const player = this.#player;
    this.#setMode('page');
    const isBehind = player
      .view()
      .instances.some(({ role, readPoint }) => role === 'replica' && readPoint < commit);
    if (isBehind) {
      player.stepTo(replicaReceivesCommit(commit));
      if (!(await player.settled())) return;
      player.finishStep();
    }
    const row = findRowUncachedOnReplica(player);
    if (row) player.intervene(row.readAct);
    player.stepTo(stopAtNextPageReadStage(this.#tracker.current().page));
    // Skip the animation, because the picture would show the previous read until the request is
    // sent.
    if (await player.settled()) player.finishStep();
  }

  back(): void {
    const { page } = this.#tracker.current();
    const pageStage =
      this.mode === 'page' ? previousStagePosition(page, this.#player.position()) : null;
    const to = pageStage ?? this.#tracker.previousStagePosition();
    this.#setMode(pageStage ? 'page' : 'write');
    if (to) this.#player.seek(to);
  }
}
