import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/**
 * Searches `events`, which must be ordered newest first, for an acknowledged commit that the most
 * recent recovery did not find. Returns its LSN, or null if no commit was lost or the events do not
 * go back far enough.
 */
export function findLostCommitLsn(events: Iterable<AuroraEvent>): Lsn | null {
  let recoveredVdl: Lsn | null = null;
  for (const { notes } of events) {
    const newestFirst = notes.toReversed();
    recoveredVdl ??=
      newestFirst.flatMap((note) => (note.type === 'recovery-points' ? [note.vdl] : []))[0] ?? null;
    if (recoveredVdl === null) continue;
    const [ackedLsn] = newestFirst.flatMap((note) =>
      note.type === 'commit-returned' ? [note.lsn] : [],
    );
    if (ackedLsn !== undefined) return ackedLsn > recoveredVdl ? ackedLsn : null;
  }
  return null;
}
