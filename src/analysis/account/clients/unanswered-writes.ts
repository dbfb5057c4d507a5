/** Follows the writes whose clients got no answer, until storage has decided them. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Position } from '../../../sim/engine/time.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import { fateOf, mayChangeFates, type WriteFate } from '../../writes/write-fate.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import { hasLostWriter } from '../../writes/write-progress.ts';
import { countUntil, type Series, withSample } from './series.ts';

type Storage = WriteFate['storage'];

/** A client that times out leaves its statement running, which may yet write its first record. */
function storageOf(write: IndexedWrite, world: World): Storage {
  const { storage } = fateOf(write, world);
  const isRunning = write.isAccepted && !write.reply && !hasLostWriter(write);
  return storage === 'unlogged' && isRunning ? 'open' : storage;
}

export class UnansweredWrites {
  /** `index` counts the unanswered writes, in the order in which their clients gave up. */
  #changes: Series<{ readonly index: number; readonly storage: Storage }> = AppendLog.empty();
  #count = 0;
  /** The key is the write's ID. */
  #followed = new Map<number, { index: number; storage: Storage; write: IndexedWrite }>();

  copy(): UnansweredWrites {
    const copy = new UnansweredWrites();
    copy.#changes = this.#changes;
    copy.#count = this.#count;
    copy.#followed = new Map(this.#followed);
    return copy;
  }

  /** A write has no record if it never reached an instance. */
  add(write: IndexedWrite | undefined, at: Position, world: World): void {
    const index = this.#count++;
    if (write) this.#record(index, write, at, world);
    else this.#changes = withSample(this.#changes, at, { index, storage: 'unlogged' });
  }

  read(event: AuroraEvent, world: World, writes: WriteIndex): void {
    if (this.#followed.size === 0) return;
    const earlier = mayChangeFates(event)
      ? [...this.#followed.values()].map(({ write }) => write)
      : [];
    for (const write of [...earlier, ...writes.changed]) {
      const index = this.#followed.get(write.id)?.index;
      if (index !== undefined) this.#record(index, write, event, world);
    }
  }

  fatesAt(until: Position): readonly WriteFate[] {
    const fates: WriteFate[] = [];
    for (const { value } of this.#changes.slice(0, countUntil(this.#changes, until)))
      fates[value.index] = { client: 'unknown', storage: value.storage };
    return fates;
  }

  #record(index: number, write: IndexedWrite, at: Position, world: World): void {
    const storage = storageOf(write, world);
    if (storage !== this.#followed.get(write.id)?.storage)
      this.#changes = withSample(this.#changes, at, { index, storage });
    if (storage === 'unlogged' || storage === 'rolled-back') this.#followed.delete(write.id);
    else this.#followed.set(write.id, { index, storage, write });
  }
}
