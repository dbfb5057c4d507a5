import type { Lsn } from '../../database/ids.ts';
import { arm, type Delivery, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/chance.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskDone } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { mutated } from '../settings/mutations.ts';
import { isFull } from '../volume/membership.ts';
import { countAbove, isOnlyNewer, soundImage, withVersion } from './rebuild-page.ts';
import { cloneSegment, counted, type Segment, STEP } from './segment.ts';
import { COLLECT_EVERY_US } from './segment-background.ts';
import { question } from './segment-gossip.ts';
import { startBlockRepair } from './segment-scrub.ts';
import type { StoredPage } from './stored-page.ts';

/** How long log is kept for a member that lacks it; after that the member gets base pages instead. */
const KEEP_FOR_LAGGARDS_US = 60_000_000;
/** The draw from a turn's luck that decides which full peer is asked. */
const WHICH_FULL = 8;
/** Between two pages, so that reads and writes get the disk in turn. */
const COALESCE_PAUSE = { fromUs: 200, toUs: 600 };
/** The most versions that a segment keeps of one page (protocol choice). */
const MAX_VERSIONS = 256;

/**
 * Step 5: a page with a long chain gets a new version, out of place (SIGMOD'17 §3.2). Old versions
 * stay until nobody can read them; the log stays too.
 */
export function coalesce(segment: Segment, { atUs }: Delivery<DiskDone>): RuleResult<Segment> {
  const index = segment.coalescing[0];
  const rest = segment.coalescing.slice(1);
  const effects: Effect[] =
    rest.length > 0 ? [arm('coalesce', COALESCE_PAUSE, signal('COALESCE'))] : [];
  const next = cloneSegment(segment);
  next.coalescing = rest;
  const stored = index === undefined ? undefined : segment.pages[index];
  if (index === undefined || stored === undefined || stored.chain === 0) return [next, effects];
  const image = soundImage(segment, index, segment.scl);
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
      records: stored.chain,
    }),
  );
  next.pages = segment.pages.with(index, withVersion(thinnedOut(segment, stored), image));
  next.steps = counted(segment.steps, STEP.coalesce);
  return [next, effects];
}

/**
 * Versions pile up while an old read view holds back collection. At the maximum every other one is dropped, but
 * never the base: the log is still there, so the page can be rebuilt as of any read point.
 */
function thinnedOut({ upkeep }: Segment, stored: StoredPage): StoredPage {
  const { versions, written, head, chain } = stored;
  if (versions.length < MAX_VERSIONS || !playsBy(upkeep.engine, 'page versions are thinned out'))
    return stored;
  const isKept = (_: unknown, index: number): boolean => index % 2 === 0;
  return { versions: versions.filter(isKept), written: written.filter(isKept), head, chain };
}

/**
 * Step 7: log below the lowest read point is folded into base pages and dropped (SIGMOD'18 §3.4), but
 * only what is in the object store (§2.1). What a peer may still lack is kept for a minute.
 */
export function collect(
  segment: Segment,
  { atUs, random }: Delivery<DiskDone>,
): RuleResult<Segment> {
  const collectableLsn = collectable(segment);
  const heldSinceUs = collectableLsn > segment.allCompleteTo ? (segment.heldSinceUs ?? atUs) : null;
  const waitOver = heldSinceUs !== null && atUs - heldSinceUs >= KEEP_FOR_LAGGARDS_US;
  const target = waitOver ? collectableLsn : Math.min(collectableLsn, segment.allCompleteTo);
  const next = cloneSegment(segment);
  next.heldSinceUs = heldSinceUs;
  const mayDrop = foldedElsewhere(segment, target);
  const effects: Effect[] = mayDrop < target ? gossipWithFullPeer(segment, random) : [];
  foldTo(next, mayDrop, atUs, effects);
  const dropped = segment.log.length - next.log.length;
  if (dropped > 0)
    effects.push(
      note({ type: 'collected', segment: segment.id, floor: next.floor, records: dropped }),
    );
  const more = next.log.length > 0;
  if (more) effects.push(arm('collect', COLLECT_EVERY_US, signal('COLLECT')));
  next.collecting = more;
  return [next, effects];
}

/** Nobody reads below this any more, and the object store has it. */
function collectable({ pgmrpl, scl, backup, upkeep, mutations }: Segment): Lsn {
  const unread = mutated(mutations, 'collect-ignores-reads') ? scl : Math.min(pgmrpl, scl);
  const waitsForBackup = upkeep.backupEveryUs > 0 && !mutated(mutations, 'collect-before-backup');
  return !waitsForBackup ? unread : Math.min(unread, backup.upTo);
}

/**
 * How far a segment may drop log as far as base pages are concerned. A full one makes them itself; a tail
 * has none, so it waits for a full one to have them (SIGMOD'18 §4.2).
 */
const foldedElsewhere = ({ kind, folded, mutations }: Segment, target: Lsn): Lsn =>
  kind === 'full' || mutated(mutations, 'tail-drops-first') ? target : Math.min(target, folded);

/** A tail asks one of the full members how far it is. */
function gossipWithFullPeer(segment: Segment, random: number): Effect[] {
  const full = segment.peers.filter((peer) => isFull(segment.membership, peer));
  const peer = full[randomIntBelow(deriveRandom(random, WHICH_FULL), full.length)];
  return peer === undefined ? [] : [...question(segment, peer)];
}

/** Every page gets a base at the target, and everything older goes; a bad base is repaired first. */
function foldTo(segment: Mutable<Segment>, target: Lsn, atUs: Micros, effects: Effect[]): void {
  if (target <= segment.floor) return;
  const pages: StoredPage[] = [];
  for (const [index, stored] of segment.pages.entries()) {
    const page = folded(segment, stored, index, target);
    if (page === null) startBlockRepair(segment, index, target, 'collect', atUs, effects);
    else pages.push(page);
  }
  if (pages.length < segment.pages.length) return;
  segment.pages = pages;
  segment.log = segment.log.drop(segment.log.firstIndex(({ lsn }) => lsn > target));
  segment.floor = target;
  segment.steps = counted(segment.steps, STEP.collect);
}

function folded(
  segment: Segment,
  stored: StoredPage,
  index: number,
  target: Lsn,
): StoredPage | null {
  const newest = stored.versions[stored.versions.length - 1];
  if (stored.versions.length === 1 && stored.head === newest?.lsn) return stored;
  // Its oldest version has all that would be folded.
  if (isOnlyNewer(segment, stored, target)) return stored;
  const base = soundImage(segment, index, target);
  if (base === null) return null;
  const from = stored.versions.findIndex(({ lsn }) => lsn > target);
  const later = from === -1 ? stored.versions.length : from;
  const versions = [base, ...stored.versions.slice(later)];
  const written = [base, ...stored.written.slice(later)];
  const top = versions[versions.length - 1]?.lsn ?? base.lsn;
  const isNewest = versions.length === 1;
  const chain = isNewest ? countAbove(segment, stored.head, top) : stored.chain;
  return { versions, written, head: Math.max(stored.head, base.lsn), chain };
}
