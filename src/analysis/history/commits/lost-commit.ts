import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/**
 * Looks through events, the newest first, for a change that a client was told is committed and that the last
 * recovery did not find: its number, or null when nothing is lost or it is too long ago to be known.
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
