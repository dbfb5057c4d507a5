import { backedUpLsn, type ObjectStore } from '../../sim/aurora/backup/object-store.ts';
import { getRestoredPage, type RestoredVolume } from '../../sim/aurora/backup/restored-volume.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { oldestReplicaReadPoint as oldestOfReplica } from '../../sim/aurora/replica/replica-stream.ts';
import { getStorageNode } from '../../sim/aurora/view/view-actors.ts';
import { isFullSegment, readQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import {
  OBJECT_STORE_ID,
  parseSegmentId,
  type SegmentId,
} from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import { oldestReadPoint as oldestOfDatabase } from '../../sim/database/purge.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { formatNumber } from '../../text/format.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, findFirstBreach, type Invariant } from './invariant.ts';

/** I33 to I36: garbage collection, backup, scrubbing and restore. */
export const MAINTENANCE_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I33',
    title: 'Garbage collection keeps what reads need',
    says: 'No segment cleans up data needed by a running read, or by a future read at or above the minimum read point (PGMRPL).',
    checks: {
      notes: {
        collected({ segment, floor }, ledger) {
          const needed = findOldestNeededLsn(ledger);
          if (floor <= needed.lsn) return null;
          return createBreach(
            `${segment} cleaned up data that ${needed.instance} needs for a read as of LSN ${needed.lsn}.`,
            {
              segments: [segment],
              instances: [needed.instance],
              lsns: [floor, needed.lsn],
            },
          );
        },
      },
    },
  },
  {
    id: 'I34',
    title: 'Redo is stored elsewhere before it is cleaned up',
    says: 'A segment cleans up redo records only when they are backed up and every read quorum has a full segment that holds them. A tail segment also waits until a full segment has applied them to its pages.',
    checks: {
      notes: { collected: checkDiscardedLogBackedUp },
    },
  },
  {
    id: 'I35',
    title: 'Corrupt pages are never served',
    says: 'A stored page that fails its checksum is never sent to an instance, a peer, or the backup. The segment fetches a good copy instead.',
    checks: {
      sent: {
        PAGE: ({ from, message }, ledger) => checkSentPageImage(ledger, from, message.page),
        BLOCK: ({ from, message }, ledger) => checkSentPageImage(ledger, from, message.image),
        STAGE: ({ from, message }, ledger) =>
          findFirstBreach(message.blocks, (page) => checkSentPageImage(ledger, from, page)),
        GOSSIP_FILL: ({ from, message }, ledger) =>
          findFirstBreach(message.blocks?.pages ?? [], (page) =>
            checkSentPageImage(ledger, from, page),
          ),
      },
    },
  },
  {
    id: 'I36',
    title: 'Point-in-time restore is exact',
    says: 'Every page of a restored volume matches the redo log at a consistency point that was durable at the requested time.',
    checks: { notes: { 'volume-restored': checkRestoredVolume } },
  },
];

/**
 * Returns the lowest read point that any current or future read may use, and the instance that
 * needs it.
 */
function findOldestNeededLsn(ledger: Ledger) {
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

/**
 * Checks that the redo records a segment discarded, up to `floor`, are still available. The backup
 * must have them, and every read quorum must include a full segment that has them.
 */
function checkDiscardedLogBackedUp(
  { segment, floor }: NoteOf<'collected'>,
  ledger: Ledger,
): Breach | null {
  const { group } = parseSegmentId(segment);
  const tail = ledger.timeline.lastGroupLsnUpTo(group, floor);
  const evidence = { segments: [segment], lsns: [floor] };
  const store = ledger.world.actor(OBJECT_STORE_ID)?.context as ObjectStore | undefined;
  const backupLsn = store === undefined ? ledger.cluster.firstLsn : backedUpLsn(store, group);
  if (ledger.cluster.config.backupEveryUs > 0 && backupLsn < tail)
    return createBreach(
      `${segment} cleaned up redo records up to LSN ${floor}, but the backup has them only up to LSN ${backupLsn}.`,
      evidence,
    );
  const isTail = ledger.segmentState(segment)?.kind === 'tail';
  if (isTail && (ledger.coalescedLsn.get(group) ?? ledger.cluster.firstLsn) < floor)
    return createBreach(
      `${segment} cleaned up redo records up to LSN ${floor} before a full segment had applied them to its pages.`,
      evidence,
    );
  const writer = ledger.writerState(ledger.latestIncarnation.instance);
  const writerGroup = writer?.groups.at(group);
  if (writerGroup === undefined) return null;
  // A segment whose disk was wiped cannot respond, so it is not part of any read quorum.
  const lacks = (id: SegmentId): boolean =>
    !ledger.disk(id).isWiped &&
    (!isFullSegment(writerGroup.membership, id) || ledger.disk(id).scl < tail);
  if (!satisfiesQuorum(readQuorumOf(writerGroup.membership), lacks)) return null;
  return createBreach(
    `${segment} cleaned up redo records up to LSN ${floor}, but one read quorum has no full segment that holds them.`,
    evidence,
  );
}

/** Checks that a page image sent by a segment matches the redo log at the page's own LSN. */
function checkSentPageImage(ledger: Ledger, from: ActorId, page: Page | null): Breach | null {
  if (page === null || !isSegment(from)) return null;
  const { timeline } = ledger.disk(from);
  const mismatch = ledger.describePageMismatch(timeline, page, page.lsn);
  if (mismatch === null) return null;
  return createBreach(`${from} sent ${mismatch}.`, { segments: [from], pages: [page.no] });
}

/**
 * Checks that a volume was restored to a consistency point that was durable at the requested time,
 * and that every page matches the redo log at that point.
 */
function checkRestoredVolume(
  { volume, lsn, wantedUs }: NoteOf<'volume-restored'>,
  ledger: Ledger,
): Breach | null {
  const evidence = { instances: [volume], lsns: [lsn] };
  const { timeline } = ledger;
  const reachedUs = ledger.vdlReachedUs.get(lsn);
  if (!timeline.isConsistencyPoint(lsn))
    return createBreach(
      `The volume was restored to LSN ${lsn}, which is not a consistency point.`,
      evidence,
    );
  if (reachedUs === undefined || reachedUs > wantedUs)
    return createBreach(
      `The volume was restored to LSN ${lsn}, which was not yet durable at the requested time, ${formatNumber(wantedUs)} µs.`,
      evidence,
    );
  const restored = ledger.world.actor(volume)?.context as RestoredVolume | undefined;
  if (restored === undefined) return null;
  return findFirstBreach(timeline.pageNumbers(), (no) => {
    const mismatch = ledger.describePageMismatch(timeline, getRestoredPage(restored, no), lsn);
    return mismatch === null
      ? null
      : createBreach(`${volume} has ${mismatch}.`, { ...evidence, pages: [no] });
  });
}
