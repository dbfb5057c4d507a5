import { oldestReplicaReadPoint as oldestOfReplica } from '../../sim/aurora/replica/replica-stream.ts';
import { getStorageNode } from '../../sim/aurora/view/view-actors.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { oldestReadPoint as oldestOfDatabase } from '../../sim/database/purge.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger } from '../ledger/ledger.ts';

/**
 * Returns the lowest read point that any current or future read may use, and the instance that
 * needs it.
 */
export function findOldestNeededLsn(ledger: Ledger): {
  readonly instance: ActorId;
  readonly lsn: Lsn;
} {
  const { instance, vdl } = ledger.latestIncarnation;
  let needed = { instance, lsn: vdl };
  const consider = (reader: ActorId, lsn: Lsn | null): void => {
    if (lsn !== null && lsn < needed.lsn) needed = { instance: reader, lsn };
  };
  const writer = ledger.writerState(instance);
  if (writer === null) return needed;
  consider(instance, oldestOfDatabase(writer.db));
  for (const { readPoint } of writer.reads) consider(instance, readPoint);
  for (const { id, attached } of writer.replicas) {
    const replica = ledger.replicaState(id);
    if (!attached || replica === null || getStorageNode(ledger.world, id).state !== 'following')
      continue;
    consider(id, oldestOfReplica(replica));
  }
  return needed;
}
