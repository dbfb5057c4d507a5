/** Sends the reads that the steps follow: of the followed write's row, an earlier word's, or one of a group. */

import { type FollowedSelect, startSelect } from '../../analysis/requests/row/followed-select.ts';
import { groupOfStatement } from '../../analysis/requests/row/group-rows.ts';
import { rowChangeOf } from '../../analysis/requests/row/row-change.ts';
import { startRowRead } from '../../analysis/requests/row/row-read.ts';
import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { finalFate } from '../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../analysis/writes/write-progress.ts';
import { deepEqual } from '../../base/json-values.ts';
import { readBackAct, readRowAct } from '../../lessons/captions/stepper/word-acts.ts';
import { latestWord, type WrittenWord } from '../../scenario/acts/written-words.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import { comparePositions, millis } from '../../sim/engine/time.ts';
import { currentWriter, isNodeReachable } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findStatement } from '../tracing/find-statement.ts';
import { chooseReplica } from './choose-replica.ts';
import {
  missesCache,
  type SearchResult,
  scaled,
  seekTo,
  seekToStorageRead,
  sendQuery,
} from './find-request.ts';
import { findEndUs } from './look-ahead.ts';
import { RequestHistory } from './request-history.ts';
import { type RequestKind, readKind, WRITE } from './request-kinds.ts';
import { readableRows } from './word-rows.ts';

/** The limit for a write whose end the look-ahead has not found, such as one still on its way. */
const MAX_COMMIT_US = millis(100);
/** A later eviction is not worth skipping that much of the run. */
const MAX_EVICTION_US = millis(400);

/** A healthy replica applies a commit well within this time, at the default speed. */
const MAX_LAG_US = millis(20);

/** The cluster endpoint still names the old writer for a moment after a recovery. */
function writerEndpoint(view: ClusterView): string {
  const writer = currentWriter(view);
  return writer && isNodeReachable(writer) ? writer.id : CLUSTER_ENDPOINT;
}

/** Moves to where the replica has applied the write's commit, if that is soon. */
async function awaitReplica(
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

/** Returns null until the word's UPDATE has reached an instance. */
function historyOf(player: RunPlayer, { update }: WrittenWord) {
  const arrival = findStatement(player, update, () => true);
  return arrival && new RequestHistory(player, WRITE, arrival.count);
}

/** If a SELECT of the reader's row arrives in `event`, returns their word's write as of then. */
function wordWriteAt(player: RunPlayer, event: AuroraEvent): WriteLifecycle | null {
  const written = latestWord(player.run(), event);
  const statements = [startRowRead(event)?.statement];
  if (!written || !deepEqual(statements, readRowAct(written.statement).statements)) return null;
  const history = historyOf(player, written);
  return history?.current() ? history.after(event) : null;
}

/** Follows a read that has steps of its own, unlike a read-back. */
export const loneReadKind = (player: RunPlayer): RequestKind<FollowedSelect> => ({
  ...readKind(() => null),
  start: (event) => startSelect(event, null, wordWriteAt(player, event)),
});

/** The reader may have left the steps before the commit. A stuck write leaves the player in place. */
async function awaitCommit(player: RunPlayer, written: WrittenWord): Promise<SearchResult> {
  const write = historyOf(player, written)?.current();
  if (write && finalFate(write)) return 'found';
  const endUs = write && findEndUs(player, WRITE, write);
  return seekTo(
    player,
    endUs ? endUs - player.position().timeUs : scaled(player, MAX_COMMIT_US),
    ({ envelope }) => envelope.type === 'REPLY' && envelope.message.session === written.session,
  );
}

/** Waits until the replica has the commit and, if it soon evicts the page, must ask storage for it. */
async function awaitCacheMiss(
  player: RunPlayer,
  written: WrittenWord,
  from?: string,
): Promise<SearchResult> {
  const write = historyOf(player, written)?.current();
  const replica = chooseReplica(player, from);
  if (!write || !replica) return 'none';
  const result = await awaitReplica(player, replica, write);
  const page = rowChangeOf(write)?.page;
  // Of several replicas, only one evicts. At the others, the search finds nothing and returns.
  const mayEvict =
    player.run().scenario.config.replicaEvictsAfterUs &&
    replica.cache.some((each) => each.page === page);
  if (result !== 'found' || !mayEvict) return result;
  return seekTo(player, MAX_EVICTION_US, ({ notes }) =>
    notes.some(
      (note) => note.type === 'evicted' && note.instance === replica.id && note.page === page,
    ),
  );
}

/** Reads the first of `rows` whose page must come from storage, or else the first of all. */
async function sendRead(
  player: RunPlayer,
  rows: readonly Parameters<typeof readRowAct>[0][],
  from?: string,
): Promise<SearchResult> {
  const [view, now] = [player.view(), player.position()];
  const endpoint = chooseReplica(player, from)?.id ?? writerEndpoint(view);
  const later = player.run().interventions.filter(({ at }) => comparePositions(at, now) > 0);
  const reads = rows.map((row) => readRowAct(row, endpoint));
  const read = reads.find((each) => reads.length > 1 && missesCache(player, each)) ?? reads[0];
  return read ? sendQuery(player, read, [], later) : 'none';
}

export const groupOfWord = (player: RunPlayer, { statement }: WrittenWord): GroupId | undefined =>
  groupOfStatement({ view: player.view(), inspect: (read) => player.inspect(read) }, statement)?.id;

/**
 * Moves to the arrival of a read of the reader's row, or of any row if they have written no word. The
 * row is in `group`, if one is picked. Replica `from` reads it, or else any that can, or else the writer.
 */
export async function seekToRead(
  player: RunPlayer,
  group: GroupId | null,
  from?: string,
): Promise<SearchResult> {
  const written = latestWord(player.run(), player.position());
  if (group !== null && (!written || groupOfWord(player, written) !== group))
    return sendRead(player, readableRows(player, group), from);
  if (!written) return seekToStorageRead(player, from);
  for (const wait of [awaitCommit, awaitCacheMiss])
    if ((await wait(player, written, from)) === 'canceled') return 'canceled';
  return sendRead(player, [written.statement], from);
}
