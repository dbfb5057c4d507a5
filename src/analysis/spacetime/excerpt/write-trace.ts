import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { CommitLifecycle } from '../../commits/commit-tracker.ts';
import { LogHistory } from '../../commits/log-history.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../requests/write/write-lifecycle.ts';
import type { FoundWrite } from './subject.ts';

/** Follows a write that an earlier replay has found, and its last record in one group. */
export class WriteTrace {
  readonly found: FoundWrite;
  readonly lsn: Lsn | undefined;
  readonly value: string | null;
  /** Null until its statement has arrived. */
  write: WriteLifecycle | null = null;
  readonly #log = new LogHistory();
  #durableUs: Micros | null = null;
  #interruptedUs: Micros | null = null;

  constructor(found: FoundWrite, group: GroupId) {
    this.found = found;
    this.lsn = found.write.groups.find(({ id }) => id === group)?.lastLsn;
    this.value = rowChangeOf(found.write)?.after ?? null;
  }

  read(event: AuroraEvent): void {
    const { count, notes, timeUs } = event;
    this.write =
      count === this.found.count ? startWrite(event) : this.write && followWrite(this.write, event);
    if (!this.write?.records.length || this.#interruptedUs !== null) return;
    if (this.write.isDurable) this.#durableUs ??= timeUs;
    else if (this.write.isInterrupted) this.#interruptedUs = timeUs;
    for (const note of notes) {
      if (note.type !== 'mtr-closed') this.#log.readNote(note, timeUs);
      else {
        const records = note.records.filter(({ lsn }) => lsn === this.lsn);
        this.#log.readNote({ ...note, records }, timeUs);
      }
    }
  }

  get acks(): CommitLifecycle['acks'] {
    return this.#log.entries[0]?.acks ?? [];
  }

  get commit(): CommitLifecycle | null {
    const [record] = this.#log.entries;
    if (!record || !this.write) return null;
    const { txn, lsn, group, issuedUs, acks, durableUs: quorumUs } = record;
    return {
      ...{ txn, lsn, group, acks, quorumUs },
      instance: this.write.instance,
      closedUs: issuedUs,
      queuedUs: issuedUs,
      durableUs: this.#durableUs,
      interruptedUs: this.#interruptedUs,
      returned: null,
    };
  }
}
