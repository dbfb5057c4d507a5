import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { positionOf } from '../../events/step.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import { fateOf, mayChangeFates, type WriteFate } from '../../writes/write-fate.ts';
import type { WriteIndex } from '../../writes/write-index.ts';

/** The fate, from `at` on, of the write with which an act's SQL ended. */
export interface ActFate extends WriteFate {
  readonly at: Position;
  readonly actIndex: number;
}

/** Records how the fates of the user's writes change after their replies. */
export class FateRecorder {
  changes = AppendLog.empty<ActFate>();
  /** The key is the write's ID. */
  #followed = new Map<number, { readonly write: IndexedWrite; readonly fate: ActFate }>();

  copy(): FateRecorder {
    const copy = new FateRecorder();
    copy.changes = this.changes;
    copy.#followed = new Map(this.#followed);
    return copy;
  }

  /** `answeredAct` is the act whose last reply arrives in this event, if any. */
  read(event: AuroraEvent, world: World, writes: WriteIndex, answeredAct?: number): void {
    if (answeredAct === undefined && this.#followed.size === 0) return;
    for (const write of writes.changed) {
      const actIndex = write.reply === event.envelope.message ? answeredAct : undefined;
      this.#record(write, event, world, actIndex);
    }
    if (mayChangeFates(event))
      for (const { write } of this.#followed.values()) this.#record(write, event, world);
  }

  #record(write: IndexedWrite, at: Position, world: World, answeredAct?: number): void {
    const before = this.#followed.get(write.id)?.fate;
    const actIndex = answeredAct ?? before?.actIndex;
    if (actIndex === undefined) return;
    const fate = { ...fateOf(write, world), at: positionOf(at), actIndex };
    this.#followed.set(write.id, { write, fate });
    if (answeredAct !== undefined || fate.storage !== before?.storage)
      this.changes = this.changes.push(fate);
  }
}
