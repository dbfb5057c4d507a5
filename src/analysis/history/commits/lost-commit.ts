import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/**
 * Looks through events, the newest first, for a change that a client was told is committed and that the last
 * recovery did not find: its number, or null when nothing is lost or it is too long ago to be known.
 */
export function lostCommit(events: Iterable<AuroraEvent>): Lsn | null {
  let found: Lsn | null = null;
  for (const { notes } of events) {
    const newest = notes.toReversed();
    found ??=
      newest.flatMap((note) => (note.type === 'recovery-points' ? [note.vdl] : []))[0] ?? null;
    if (found === null) continue;
    const [ackedLsn] = newest.flatMap((note) =>
      note.type === 'commit-returned' ? [note.lsn] : [],
    );
    if (ackedLsn !== undefined) return ackedLsn > found ? ackedLsn : null;
  }
  return null;
}
