import { mapped } from '../../engine/containers/arrays.ts';
import { arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskJob, DiskRequest, WriteAckMessage } from '../messages/messages.ts';
import type { BackgroundStep } from '../messages/messages-maintenance.ts';
import type { LogRecord } from '../volume/record.ts';
import { backupWith, type Segment } from './segment.ts';

/**
 * A page is coalesced once it has more than this many unapplied records. The threshold is per page,
 * not for the whole log (SIGMOD'17 §3.2).
 */
const COALESCE_CHAIN_THRESHOLD = 8;
/**
 * A short delay, so that coalescing does not start in the middle of the batch that triggered it
 * (protocol choice).
 */
const COALESCE_DELAY = { fromUs: 2_000, toUs: 6_000 };
/** How often a segment checks for log records to garbage-collect. */
export const GC_INTERVAL_US = 1_000_000;

/** The gossip interval: 100 ms ± 50% (protocol choice: Aurora's interval is not published). */
export const GOSSIP_PERIOD = { fromUs: 50_000, toUs: 150_000 };

export const diskRequestFor = (segment: Segment, job: DiskJob): DiskRequest => ({
  type: 'DISK',
  segment: segment.id,
  job,
});

/**
 * Returns the ack for the writer, with the LSNs just persisted and the segment's SCL (SIGMOD'18
 * §2.3).
 */
export const createWriteAck = (
  segment: Segment,
  records: readonly LogRecord[],
): WriteAckMessage => ({
  type: 'ACK',
  segment: segment.id,
  group: segment.group,
  scl: segment.scl,
  got: mapped(records, ({ lsn }) => lsn),
  epochs: segment.epochs,
});

/**
 * Arms the timers for gossip, coalescing, garbage collection, backup and scrubbing where there is
 * work to do.
 */
export function scheduleBackgroundWork(
  segment: Mutable<Segment>,
  effects: Effect[],
): RuleResult<Segment> {
  scheduleGossipIfNeeded(segment, effects);
  const pageIndexes = findPagesToCoalesce(segment);
  if (pageIndexes !== null) {
    if (segment.coalesceQueue.length === 0)
      effects.push(arm('coalesce', COALESCE_DELAY, signal('COALESCE')));
    segment.coalesceQueue = [...segment.coalesceQueue, ...pageIndexes];
  }
  if (!segment.gcArmed && segment.log.length > 0) {
    effects.push(arm('collect', GC_INTERVAL_US, signal('COLLECT')));
    segment.gcArmed = true;
  }
  scheduleBackupAndScrub(segment, effects);
  return [segment, effects];
}

/** Arms the backup and scrub timers if there is new data to back up or verify. */
function scheduleBackupAndScrub(segment: Mutable<Segment>, effects: Effect[]): void {
  const { backup, scrub, maintenance } = segment;
  if (!backup.armed && maintenance.backupEveryUs > 0 && maxBackupLsn(segment) > backup.upTo) {
    effects.push(arm('back up', jitteredDelay(maintenance.backupEveryUs), signal('BACK_UP')));
    segment.backup = backupWith(backup, { armed: true });
  }
  if (!scrub.armed && maintenance.scrubEveryUs > 0 && segment.scl > scrub.verifiedScl) {
    effects.push(arm('scrub', jitteredDelay(maintenance.scrubEveryUs), signal('SCRUB')));
    segment.scrub = { armed: true, verifiedScl: scrub.verifiedScl, badBlocks: scrub.badBlocks };
  }
}

/** Returns a delay of `periodUs` ± 50%, so that segments do not all run at the same time. */
const jitteredDelay = (periodUs: Micros): { readonly fromUs: Micros; readonly toUs: Micros } => ({
  fromUs: Math.ceil(periodUs / 2),
  toUs: Math.ceil((periodUs * 3) / 2),
});

/**
 * Returns the highest LSN that can be backed up. The segment must be complete up to that LSN, and
 * the LSN must be known to be durable.
 */
export const maxBackupLsn = ({ scl, vdl }: Segment): number => Math.min(scl, vdl);

/**
 * Returns a timer handler that queues a background step on the storage node's disk, where it runs
 * at low priority.
 */
export const queueBackgroundStep =
  (step: BackgroundStep) =>
  (segment: Segment): RuleResult<Segment> => [
    segment,
    [send(segment.host, diskRequestFor(segment, { kind: 'background', step }))],
  ];

/**
 * Returns the indexes of pages that need coalescing and are not yet queued, or null in the common
 * case that there are none.
 */
function findPagesToCoalesce({ pages, coalesceQueue }: Segment): readonly number[] | null {
  let pageIndexes: number[] | null = null;
  for (let i = 0; i < pages.length; i++) {
    const page = pages[i];
    if (
      page === undefined ||
      page.chainLength <= COALESCE_CHAIN_THRESHOLD ||
      coalesceQueue.includes(i)
    )
      continue;
    pageIndexes ??= [];
    pageIndexes.push(i);
  }
  return pageIndexes;
}

/** Arms the gossip timer if this segment or a peer may be missing records. */
export function scheduleGossipIfNeeded(segment: Mutable<Segment>, effects: Effect[]): void {
  if (segment.gossipArmed || !mayNeedGossip(segment)) return;
  effects.push(arm('gossip', GOSSIP_PERIOD, signal('GOSSIP_TICK')));
  segment.gossipArmed = true;
  segment.gossipTarget = segment.scl;
}

/** True if this segment has a gap, or if some peer is not known to have all of its records. */
export const mayNeedGossip = (segment: Segment): boolean =>
  segment.aboveGap.length > 0 || segment.scl > segment.allCompleteTo;
