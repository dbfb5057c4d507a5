import type { Lsn } from '../../database/ids.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskDoneMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { isFullSegment } from '../volume/membership.ts';
import {
  appendPageVersion,
  countPageRecordsAbove,
  hasOnlyNewerVersions,
  materializePage,
} from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import { cloneSegment, incrementStepCount, type Segment, STORAGE_STEP } from './segment.ts';
import { GC_INTERVAL_US } from './segment-background.ts';
import { startBlockRepair } from './segment-block-repair.ts';
import { sendGossipRequest } from './segment-gossip.ts';
import type { StoredPage } from './stored-page.ts';

/**
 * How long a segment retains log records for a lagging peer. After that, the peer receives base
 * pages instead.
 */
const LAGGING_PEER_RETENTION_US = 60_000_000;
/** The salt used to derive a random choice of full segment from the event's random number. */
const FULL_PEER_SALT = 8;
/** The pause between coalescing two pages, which lets reads and writes use the disk. */
const COALESCE_PAUSE = { fromUs: 200, toUs: 600 };
/** The maximum number of versions that a segment keeps of one page (protocol choice). */
const MAX_VERSIONS = 256;

/**
 * Storage step 5: writes a new version, out of place, of the next page that has many unapplied
 * records (SIGMOD'17 §3.2). The log and the old versions remain until no read can need them.
 */
export const coalesceNextPage: SegmentRule<DiskDoneMessage> = (segment, { atUs }) => {
  const index = segment.coalesceQueue[0];
  const rest = segment.coalesceQueue.slice(1);
  const effects: Effect[] =
    rest.length > 0 ? [arm('coalesce', COALESCE_PAUSE, signal('COALESCE'))] : [];
  const next = cloneSegment(segment);
  next.coalesceQueue = rest;
  const stored = index === undefined ? undefined : segment.pages[index];
  if (index === undefined || stored === undefined || stored.chainLength === 0)
    return [next, effects];
  const image = materializePage(segment, index, segment.scl);
  if (image === null) {
    startBlockRepair(next, index, segment.scl, 'coalesce', atUs, effects);
    return [next, effects];
  }
  effects.push(
    note({
      type: 'coalesced',
      segment: segment.id,
      page: image.no,
      from: stored.versions[stored.versions.length - 1]?.lsn ?? 0,
      to: image.lsn,
      records: stored.chainLength,
    }),
  );
  next.pages = segment.pages.with(
    index,
    appendPageVersion(thinOutVersions(segment, stored), image),
  );
  next.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.coalesce);
  return [next, effects];
};

/**
 * Drops every second version of a page once it has `MAX_VERSIONS`, as happens while an old read
 * view holds back garbage collection. The base version and the log are kept, so the page can still
 * be rebuilt as of any read point.
 */
function thinOutVersions({ maintenance }: Segment, stored: StoredPage): StoredPage {
  const { versions, originals, headLsn, chainLength } = stored;
  if (
    versions.length < MAX_VERSIONS ||
    !engineHasRule(maintenance.engine, 'page versions are thinned out')
  )
    return stored;
  const isKept = (_: unknown, index: number): boolean => index % 2 === 0;
  return {
    versions: versions.filter(isKept),
    originals: originals.filter(isKept),
    headLsn,
    chainLength,
  };
}

/**
 * Storage step 7: merges the log below the minimum read point into base pages and discards it
 * (SIGMOD'18 §3.4). Only records that are backed up are discarded (§2.1). Records that a peer may
 * still need are retained for up to a minute.
 */
export const collectGarbage: SegmentRule<DiskDoneMessage> = (segment, { atUs, random }) => {
  const collectableLsn = maxCollectableLsn(segment);
  const heldSinceUs =
    collectableLsn > segment.allCompleteTo ? (segment.gcBlockedSinceUs ?? atUs) : null;
  const retentionExpired = heldSinceUs !== null && atUs - heldSinceUs >= LAGGING_PEER_RETENTION_US;
  const target = retentionExpired
    ? collectableLsn
    : Math.min(collectableLsn, segment.allCompleteTo);
  const next = cloneSegment(segment);
  next.gcBlockedSinceUs = heldSinceUs;
  const droppableLsn = maxDroppableLsn(segment, target);
  const effects: Effect[] = droppableLsn < target ? gossipWithFullPeer(segment, random) : [];
  advanceLogFloor(next, droppableLsn, atUs, effects);
  const dropped = segment.log.length - next.log.length;
  if (dropped > 0)
    effects.push(
      note({ type: 'collected', segment: segment.id, floor: next.floor, records: dropped }),
    );
  const hasLogLeft = next.log.length > 0;
  if (hasLogLeft) effects.push(arm('collect', GC_INTERVAL_US, signal('COLLECT')));
  next.gcArmed = hasLogLeft;
  return [next, effects];
};

/**
 * Returns the highest LSN that may be garbage-collected. It is limited by the minimum read point,
 * the SCL and the progress of the backup.
 */
function maxCollectableLsn({ pgmrpl, scl, backup, maintenance, mutations }: Segment): Lsn {
  const readFloor = hasMutation(mutations, 'collect-ignores-reads') ? scl : Math.min(pgmrpl, scl);
  const waitsForBackup =
    maintenance.backupEveryUs > 0 && !hasMutation(mutations, 'collect-before-backup');
  return !waitsForBackup ? readFloor : Math.min(readFloor, backup.upTo);
}

/**
 * Returns how far the log can be discarded, up to `target`. A full segment builds its own base
 * pages. A tail segment has none, so it waits until a full segment has built them (SIGMOD'18 §4.2).
 */
const maxDroppableLsn = ({ kind, fullPeerFloor, mutations }: Segment, target: Lsn): Lsn =>
  kind === 'full' || hasMutation(mutations, 'tail-drops-first')
    ? target
    : Math.min(target, fullPeerFloor);

/**
 * Sends a gossip request from a tail segment to a random full segment, whose response reports its
 * floor.
 */
function gossipWithFullPeer(segment: Segment, random: number): Effect[] {
  const full = segment.peers.filter((peer) => isFullSegment(segment.membership, peer));
  const peer = full[randomIntBelow(deriveRandom(random, FULL_PEER_SALT), full.length)];
  return peer === undefined ? [] : [...sendGossipRequest(segment, peer)];
}

/**
 * Builds a base version of every page at `target`, then discards older versions and log records. If
 * any page is corrupted, it starts a repair and leaves the floor unchanged.
 */
function advanceLogFloor(
  segment: Mutable<Segment>,
  target: Lsn,
  atUs: Micros,
  effects: Effect[],
): void {
  if (target <= segment.floor) return;
  const pages: StoredPage[] = [];
  for (const [index, stored] of segment.pages.entries()) {
    const page = materializeBasePage(segment, stored, index, target);
    if (page === null) startBlockRepair(segment, index, target, 'collect', atUs, effects);
    else pages.push(page);
  }
  if (pages.length < segment.pages.length) return;
  segment.pages = pages;
  segment.log = segment.log.drop(segment.log.firstIndex(({ lsn }) => lsn > target));
  segment.floor = target;
  segment.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.collect);
}

function materializeBasePage(
  segment: Segment,
  stored: StoredPage,
  index: number,
  target: Lsn,
): StoredPage | null {
  const newest = stored.versions[stored.versions.length - 1];
  if (stored.versions.length === 1 && stored.headLsn === newest?.lsn) return stored;
  // The page's oldest version already includes every record up to the target.
  if (hasOnlyNewerVersions(segment, stored, target)) return stored;
  const base = materializePage(segment, index, target);
  if (base === null) return null;
  const from = stored.versions.findIndex(({ lsn }) => lsn > target);
  const firstNewer = from === -1 ? stored.versions.length : from;
  const versions = [base, ...stored.versions.slice(firstNewer)];
  const originals = [base, ...stored.originals.slice(firstNewer)];
  const newestLsn = versions[versions.length - 1]?.lsn ?? base.lsn;
  const isNewest = versions.length === 1;
  const chainLength = isNewest
    ? countPageRecordsAbove(segment, stored.headLsn, newestLsn)
    : stored.chainLength;
  return { versions, originals, headLsn: Math.max(stored.headLsn, base.lsn), chainLength };
}
