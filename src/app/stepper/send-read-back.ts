import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { hasLostWriter } from '../../analysis/writes/write-progress.ts';
import { readBackAct } from '../../lessons/captions/stepper/word-acts.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { millis } from '../../sim/engine/time.ts';
import { currentWriter, isNodeReachable } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { chooseReplica } from './choose-replica.ts';
import { type SearchResult, scaled, seekTo, sendQuery } from './find-request.ts';

/** A healthy replica applies a commit well within this time, at the default speed. */
const MAX_LAG_US = millis(20);

/** The cluster endpoint still names the old writer for a moment after a recovery. */
export function writerEndpoint(view: ClusterView): string {
  const writer = currentWriter(view);
  return writer && isNodeReachable(writer) ? writer.id : CLUSTER_ENDPOINT;
}

/** Moves to where the replica has applied the write's commit, if that is soon. */
export async function awaitReplica(
  player: RunPlayer,
  { id, readPoint }: InstanceView,
  { commitLsn }: WriteLifecycle,
): Promise<SearchResult> {
  if (commitLsn === null || readPoint >= commitLsn) return 'found';
  return seekTo(player, scaled(player, MAX_LAG_US), ({ notes }) =>
    notes.some((note) => note.type === 'read-view' && note.replica === id && note.to >= commitLsn),
  );
}

/**
 * Selects the written row, and moves to the statement's arrival. The read goes to a replica, which
 * gets a moment to apply the commit. After a crash, or without a replica, it goes to the writer.
 */
export async function sendReadBack(
  player: RunPlayer,
  write: WriteLifecycle,
): Promise<SearchResult> {
  const replica = hasLostWriter(write) ? undefined : chooseReplica(player);
  const act = readBackAct(write, replica?.id ?? writerEndpoint(player.view()));
  if (!act) return 'none';
  if (replica && (await awaitReplica(player, replica, write)) === 'canceled') return 'canceled';
  return sendQuery(player, act);
}
