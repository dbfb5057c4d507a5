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

/** Whether time runs, or somebody goes through a write or a page station by station. */
type StepMode = 'play' | 'write' | 'page';

/** A write that waits can be stepped on only when a copy is on its way back. */
export const isWriteStuck = (quorumStatus: GroupQuorumStatus, { hosts }: ClusterView): boolean =>
  quorumStatus.isWriteStalled && !quorumStatus.writesOk && !hosts.some(isNodeRestarting);

/** A replica learns that a commit may be read. */
const replicaReceivesCommit =
  (commit: Lsn) =>
  ({ notes }: AuroraEvent): boolean =>
    notes.some((note) => note.type === 'stream-received' && note.vdl >= commit);

/** Goes through a write, then through a page that is made of it, by what matters in them; and back. */
export class StepController {
  readonly #player: RunPlayer;
  readonly #tracker: LifecycleTracker;
  /** Called whenever it is about something else. */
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

  /** Time runs: nobody steps any more. */
  stopStepping(): void {
    this.#setMode('play');
  }

  /** What the next step is called. */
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

  /** To the next station; who has only watched begins with the next write, unless the present one `isWriteStalled`. */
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

  /** Nobody asked to see what is left of the write before. */
  async #startNextWrite(): Promise<void> {
    this.#setMode('write');
    this.#player.stepTo(stopAtNextWriteStage(null));
    if (await this.#player.settled()) this.#player.finishStep();
  }

  /** Reads at a replica what has just been written, once the replica has heard of it. */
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
    // Until the request leaves, the picture would show the previous read.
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
