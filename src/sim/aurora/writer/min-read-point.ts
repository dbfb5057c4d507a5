import type { Lsn } from '../../database/ids.ts';
import { oldestReadPoint } from '../../database/purge.ts';
import { pruneCommitHistory } from '../../database/reads/commit-history.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { Writer } from './writer.ts';

/**
 * Returns the PGMRPL: the lowest read point that any instance may still use (SIGMOD'17 §4.2.3). A
 * single value covers all protection groups.
 */
export function minReadPoint(writer: Writer): Lsn {
  let lowest = Math.min(writer.volume.vdl, oldestReadPoint(writer.db) ?? writer.volume.vdl);
  const ignoresReplicas = hasMutation(writer.settings.mutations, 'collect-ignores-replicas');
  for (const { attached, readPoint } of writer.replicas)
    if (attached && !ignoresReplicas) lowest = Math.min(lowest, readPoint);
  for (const { readPoint } of writer.reads) lowest = Math.min(lowest, readPoint);
  return lowest;
}

/**
 * Returns the number of committed transactions whose undo cannot be purged yet, because a read view
 * on some instance may need it.
 */
export const historyListLength = (writer: Writer): number =>
  pruneCommitHistory(writer.db.history, minReadPoint(writer)).commits;
