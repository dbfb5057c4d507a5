import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import { type CommitTiming, timingOf } from '../../writes/commit-timing.ts';
import { type IndexedWrite, WriteIndex } from '../../writes/write-index.ts';
import type { FoundWrite } from './subject.ts';

/** Follows a write that an earlier replay has found, and its last record in one group. */
export class WriteTrace {
  readonly found: FoundWrite;
  readonly lsn: Lsn | undefined;
  readonly value: string | null;
  /** Null until its statement has arrived. */
  write: IndexedWrite | null = null;
  readonly #writes = new WriteIndex(1_000);
  readonly #group: GroupId;

  constructor(found: FoundWrite, group: GroupId) {
    this.found = found;
    this.#group = group;
    this.lsn = found.write.groups.find(({ id }) => id === group)?.lastLsn;
    this.value = rowChangeOf(found.write)?.after ?? null;
  }

  read(event: AuroraEvent): void {
    if (event.count < this.found.count) return;
    this.#writes.read(event);
    this.write = this.#writes.changed.find(({ id }) => id === 0) ?? this.write;
  }

  get acks(): CommitTiming['acks'] {
    return this.commit?.acks ?? [];
  }

  get commit(): CommitTiming | null {
    return this.write && timingOf(this.write, this.#group);
  }
}
