import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import type { TxnId } from '../../../sim/database/ids.ts';

/**
 * An idle protection group's last record can be as old as the run, so the search also ends after
 * this many mini-transactions in a row that recovery kept.
 */
const MAX_KEPT_MTRS = 256;

/**
 * Returns the transactions whose commit was acknowledged, but of which `recovery` did not keep every
 * record. `events` are those before the recovery, newest first.
 */
export function findLostCommits(
  recovery: Pick<NoteOf<'range-recorded'>, 'tails'>,
  events: Iterable<AuroraEvent>,
): readonly TxnId[] {
  const keptInEveryGroup = Math.min(...recovery.tails);
  const acked = new Set<TxnId>();
  const lost = new Set<TxnId>();
  let keptCount = 0;
  const isSearchOver = ({ records }: NoteOf<'mtr-closed'>): boolean =>
    keptCount === MAX_KEPT_MTRS || records.some(({ lsn }) => lsn <= keptInEveryGroup);
  for (const note of notesNewestFirst(events)) {
    if (note.type === 'commit-returned') acked.add(note.txn);
    if (note.type !== 'mtr-closed') continue;
    const isKept = note.records.every(({ lsn, group }) => isKeptByRecovery(recovery, lsn, group));
    if (!isKept && acked.has(note.txn)) lost.add(note.txn);
    keptCount = isKept ? keptCount + 1 : 0;
    if (isSearchOver(note)) break;
  }
  return [...lost];
}

function* notesNewestFirst(events: Iterable<AuroraEvent>) {
  for (const { notes } of events) yield* notes.toReversed();
}
