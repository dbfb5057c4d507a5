/**
 * The lessons teach that recovery keeps each protection group's log up to the highest SCL among the
 * replies. The simulated recovery then merges the replies' records, so one reply can fill another's
 * gap. This file detects when that kept more of the log, so that a screen can say so.
 */
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { isKeptByRecovery, isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { MergedReplies } from '../../status/components/durable-lsn.ts';
import type { RecoveryHistory } from './recovery-history.ts';

/** Returns null unless one of the `kept` records is above the highest SCL that its group reported. */
export function compareWithReplies(
  kept: readonly Pick<LogRecord, 'lsn' | 'group'>[],
  replies: readonly NoteOf<'recovery-answered'>[],
): MergedReplies | null {
  const highestScls: Lsn[] = [];
  for (const { group, scl } of replies) highestScls[group] = Math.max(highestScls[group] ?? 0, scl);
  const merged = kept.filter(({ lsn, group }) => lsn > (highestScls[group] ?? lsn));
  const last = merged.findLast(({ group }) => group === merged[0]?.group);
  return last ? { highestScl: highestScls[last.group] ?? 0, keptLsn: last.lsn } : null;
}

/** Returns null unless merging kept more in the latest recovery. */
export function findMergedReplies(
  view: ClusterView,
  { attempt, records }: RecoveryHistory,
): MergedReplies | null {
  if (!attempt?.points) return null;
  const { points } = attempt;
  const kept = records.filter(
    ({ lsn, group }) => isKeptByRecovery(points, lsn, group) && !isRecordAnnulled(view, lsn, group),
  );
  return compareWithReplies(kept, attempt.replies);
}
