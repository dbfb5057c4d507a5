/** Finds what MySQL's recovery did with a write whose client got no answer. */
import type { SessionId } from '../../sim/database/ids.ts';
import type { AppendLog } from '../../sim/engine/containers/append-log.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BinlogEntry } from '../../sim/mysql/binlog/entry.ts';
import type { BaselineNote } from '../../sim/mysql/notes.ts';

/** `no binlog` means that the disk had the commit's redo. */
export type MysqlVerdict = 'kept' | 'no binlog' | 'no redo';

/** The notes of the event that ends a recovery, and the binlog that it has rebuilt. */
export interface RecoveryResult {
  readonly notes: readonly BaselineNote[];
  readonly binlog: AppendLog<BinlogEntry> | undefined;
}

/** The session sent the write at `sentUs`, and its next statement at `nextUs`. */
export function findVerdict(
  { notes, binlog }: RecoveryResult,
  session: SessionId,
  sentUs: Micros,
  nextUs = Infinity,
): MysqlVerdict {
  const since = binlog?.slice(binlog.firstIndex(({ committedUs }) => committedUs >= sentUs));
  if (since?.some((entry) => entry.session === session && entry.committedUs < nextUs))
    return 'kept';
  return notes.some((note) => note.type === 'commit-rolled-back' && note.session === session)
    ? 'no binlog'
    : 'no redo';
}
