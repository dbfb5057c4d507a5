import type { GroupQuorumStatus } from '../../../analysis/history/group-standing.ts';
import {
  stopAtNextPageReadStage,
  stopAtNextWriteStage,
} from '../../../analysis/history/next-station.ts';
import { findRowUncachedOnReplica } from '../../../app/reading/lacked-row.ts';
import type { LifecycleTracker } from '../../../app/reading/tales.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isNodeRestarting } from '../../../status/components/machines.ts';
import { isOver, previousStagePosition } from '../steps.ts';

/** Whether time runs, or somebody goes through a write or a page station by station. */
type Mode = 'play' | 'write' | 'page';

/** A write that waits can be stepped on only when a copy is on its way back. */
export const isStuck = (quorumStatus: GroupQuorumStatus, { hosts }: ClusterView): boolean =>
  quorumStatus.isWriteStalled && !quorumStatus.writesOk && !hosts.some(isNodeRestarting);

/** A replica learns that a commit may be read. */
const replicaReceivesCommit =
  (commit: Lsn) =>
  ({ notes }: AuroraEvent): boolean =>
    notes.some((note) => note.type === 'stream-received' && note.vdl >= commit);

/** Goes through a write, then through a page that is made of it, by what matters in them; and back. */
export class Walk {
  readonly #player: RunPlayer;
  readonly #reader: LifecycleTracker;
  /** Called whenever it is about something else. */
  readonly #turned: () => void;
  mode: Mode = 'play';

  constructor(player: RunPlayer, reader: LifecycleTracker, turned: () => void) {
    this.#player = player;
    this.#reader = reader;
    this.#turned = turned;
  }

  #turn(mode: Mode): void {
    if (mode === this.mode) return;
    this.mode = mode;
    this.#turned();
  }

  /** Time runs: nobody steps any more. */
  watch(): void {
    this.#turn('play');
  }

  /** What the next step is called. */
  get next(): string {
    const { write, page } = this.#reader.current();
    if (this.mode === 'page') return isOver(page) ? 'Resume' : 'Next step';
    return isOver(write) && findRowUncachedOnReplica(this.#player) ? 'Read it back' : 'Next step';
  }

  /** Pauses on a write that cannot proceed, to show the step at which it is stuck. */
  inspect(): void {
    this.#player.pause();
    this.#turn('write');
  }

  /** To the next station; who has only watched begins with the next write, unless the present one `waits`. */
  forward(waits: boolean): void {
    const { write, page } = this.#reader.current();
    if (this.mode === 'play' && !waits) {
      void this.#begin();
    } else if (this.mode === 'page') {
      if (isOver(page)) this.#player.play();
      else this.#player.stepTo(stopAtNextPageReadStage(page));
    } else if (this.mode === 'write' && isOver(write) && findRowUncachedOnReplica(this.#player)) {
      void this.#startPageRead(write?.commitLsn ?? 0);
    } else {
      this.#turn('write');
      this.#player.stepTo(stopAtNextWriteStage(write));
    }
  }

  /** Nobody asked to see what is left of the write before. */
  async #begin(): Promise<void> {
    this.#turn('write');
    this.#player.stepTo(stopAtNextWriteStage(null));
    if (await this.#player.settled()) this.#player.finishStep();
  }

  /** Reads at a replica what has just been written, once the replica has heard of it. */
  async #startPageRead(commit: Lsn): Promise<void> {
    const player = this.#player;
    this.#turn('page');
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
    player.stepTo(stopAtNextPageReadStage(this.#reader.current().page));
    // Until the request leaves, the picture would show the previous read.
    if (await player.settled()) player.finishStep();
  }

  back(): void {
    const { page } = this.#reader.current();
    const inPage =
      this.mode === 'page' ? previousStagePosition(page, this.#player.position()) : null;
    const to = inPage ?? this.#reader.previousStagePosition();
    this.#turn(inPage ? 'page' : 'write');
    if (to) this.#player.seek(to);
  }
}
