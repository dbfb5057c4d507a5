/** Reads the writer's commit queue. The events of a long wait would no longer be in the cache. */
import { group } from 'd3-array';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import type { ClusterSource } from '../options.ts';

export interface WaitingWrite {
  readonly txn: TxnId;
  readonly isCommit: boolean;
  /** The transaction's records above the VDL, in log order. */
  readonly logged: readonly LogRecord[];
}

/** Returns the write that holds up the log, if one does, and then the commits behind it. */
export function waitingWrites({ view, inspect }: ClusterSource): readonly WaitingWrite[] {
  if (!view.volume.blockingRecord) return [];
  const { volume, commits } = inspect((world) => getCurrentWriter(world).context);
  const blocking = volume.pending.at(volume.belowVcl);
  if (!blocking) return [];
  const records = group(volume.pending, ({ txn }) => txn);
  const queued = new Set(Array.from(commits, ({ txn }) => txn));
  return Array.from(new Set([blocking.txn, ...queued]), (txn) => ({
    txn,
    isCommit: queued.has(txn),
    logged: records.get(txn) ?? [],
  }));
}
