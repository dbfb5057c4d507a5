import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/**
 * Counts the acknowledged commits in `events`, which must be ordered newest first, that the most
 * recent recovery did not find. Commits are acknowledged in LSN order, so the search ends at the
 * first one that survived.
 */
export function countLostCommits(events: Iterable<AuroraEvent>): number {
  let recoveredVdl: Lsn | null = null;
  let count = 0;
  for (const note of notesNewestFirst(events)) {
    if (note.type === 'recovery-points') recoveredVdl ??= note.vdl;
    if (note.type !== 'commit-returned' || recoveredVdl === null) continue;
    if (note.lsn <= recoveredVdl) break;
    count++;
  }
  return count;
}

function* notesNewestFirst(events: Iterable<AuroraEvent>) {
  for (const { notes } of events) yield* notes.toReversed();
}
