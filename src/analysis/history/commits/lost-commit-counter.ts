import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import { getCurrentWriter, getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/** Counts the acknowledged commits that a recovery annulled, or that no segment holds any more. */
export class LostCommitCounter {
  readonly #groups = new Map<Lsn, GroupId>();
  /** The LSNs of the commits that were acknowledged to a client. */
  #ackedLsns: Lsn[] = [];
  /** The number of acknowledged commits that a later recovery annulled. */
  #annulledCount = 0;

  read({ notes }: AuroraEvent): void {
    for (const note of notes) {
      if (note.type === 'mtr-closed') {
        const last = note.records.at(-1);
        if (last) this.#groups.set(last.lsn, last.group);
      } else if (note.type === 'commit-returned') {
        this.#ackedLsns.push(note.lsn);
      } else if (note.type === 'recovery-points') {
        const recovered = this.#ackedLsns.filter((lsn) =>
          isKeptByRecovery(note, lsn, this.#groups.get(lsn)),
        );
        this.#annulledCount += this.#ackedLsns.length - recovered.length;
        this.#ackedLsns = recovered;
      }
    }
  }

  /** `world` is the simulation whose events were read. */
  count(world: World): number {
    const maxScls = [...getCurrentWriter(world).context.groups].map(({ members }) =>
      Math.max(...members.map((id) => getSegment(world, id).context.scl)),
    );
    const missing = this.#ackedLsns.filter((lsn) => {
      const group = this.#groups.get(lsn);
      return group !== undefined && lsn > (maxScls[group] ?? 0);
    });
    return this.#annulledCount + missing.length;
  }
}
