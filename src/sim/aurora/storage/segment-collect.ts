import type { Lsn } from '../../database/ids.ts';
import { arm, type Delivery, type Effect, type RuleResult } from '../../engine/effect.ts';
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
import { cloneSegment, incrementStepCount, type Segment, STORAGE_STEP } from './segment.ts';
import { GC_INTERVAL_US } from './segment-background.ts';
import { sendGossipRequest } from './segment-gossip.ts';
import { startBlockRepair } from './segment-scrub.ts';
import type { StoredPage } from './stored-page.ts';

/** How long log is kept for a member that lacks it; after that the member gets base pages instead. */
const LAGGING_PEER_RETENTION_US = 60_000_000;
/** The draw from a turn's luck that decides which full peer is asked. */
const FULL_PEER_SALT = 8;
/** Between two pages, so that reads and writes get the disk in turn. */
const COALESCE_PAUSE = { fromUs: 200, toUs: 600 };
/** The most versions that a segment keeps of one page (protocol choice). */
const MAX_VERSIONS = 256;

/**
 * Step 5: a page with a long chain gets a new version, out of place (SIGMOD'17 §3.2). Old versions
 * stay until nobody can read them; the log stays too.
 */
export function coalesceNextPage(
  segment: Segment,
  { atUs }: Delivery<DiskDoneMessage>,
): RuleResult<Segment> {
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
}

/**
 * Versions pile up while an old read view holds back collection. At the maximum every other one is dropped, but
 * never the base: the log is still there, so the page can be rebuilt as of any read point.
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
 * Step 7: log below the lowest read point is folded into base pages and dropped (SIGMOD'18 §3.4), but
 * only what is in the object store (§2.1). What a peer may still lack is kept for a minute.
 */
export function collectGarbage(
  segment: Segment,
  { atUs, random }: Delivery<DiskDoneMessage>,
): RuleResult<Segment> {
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
}

/** Nobody reads below this any more, and the object store has it. */
function maxCollectableLsn({ pgmrpl, scl, backup, maintenance, mutations }: Segment): Lsn {
  const readFloor = hasMutation(mutations, 'collect-ignores-reads') ? scl : Math.min(pgmrpl, scl);
  const waitsForBackup =
    maintenance.backupEveryUs > 0 && !hasMutation(mutations, 'collect-before-backup');
  return !waitsForBackup ? readFloor : Math.min(readFloor, backup.upTo);
}

/**
 * How far a segment may drop log as far as base pages are concerned. A full one makes them itself; a tail
 * has none, so it waits for a full one to have them (SIGMOD'18 §4.2).
 */
const maxDroppableLsn = ({ kind, fullPeerFloor, mutations }: Segment, target: Lsn): Lsn =>
  kind === 'full' || hasMutation(mutations, 'tail-drops-first')
    ? target
    : Math.min(target, fullPeerFloor);

/** A tail asks one of the full members how far it is. */
function gossipWithFullPeer(segment: Segment, random: number): Effect[] {
  const full = segment.peers.filter((peer) => isFullSegment(segment.membership, peer));
  const peer = full[randomIntBelow(deriveRandom(random, FULL_PEER_SALT), full.length)];
  return peer === undefined ? [] : [...sendGossipRequest(segment, peer)];
}

/** Every page gets a base at the target, and everything older goes; a bad base is repaired first. */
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
  // Its oldest version has all that would be folded.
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
