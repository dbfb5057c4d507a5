import { arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskJob, DiskRequest, WriteAckMessage } from '../messages/messages.ts';
import type { BackgroundStep } from '../messages/messages-maintenance.ts';
import type { LogRecord } from '../volume/record.ts';
import type { Segment } from './segment.ts';

/** A page whose chain grows longer than this is coalesced (SIGMOD'17 §3.2: by the page, not the log). */
const COALESCE_CHAIN_THRESHOLD = 8;
/** Soon, but not in the middle of the batch that made the chain long (protocol choice). */
const COALESCE_DELAY = { fromUs: 2_000, toUs: 6_000 };
/** How often a segment looks for log that nobody needs any more. */
export const GC_INTERVAL_US = 1_000_000;

/** Every 100 ms give or take a half (protocol choice: no period was published). */
export const GOSSIP_PERIOD = { fromUs: 50_000, toUs: 150_000 };

/** A job for the disk of the segment's host. */
export const diskRequestFor = (segment: Segment, job: DiskJob): DiskRequest => ({
  type: 'DISK',
  segment: segment.id,
  job,
});

/**
 * What the writer is told: the records that are on disk now, and how far the segment is complete
 * (SIGMOD'18 §2.3).
 */
export const createWriteAck = (
  segment: Segment,
  records: readonly LogRecord[],
): WriteAckMessage => ({
  type: 'ACK',
  segment: segment.id,
  group: segment.group,
  scl: segment.scl,
  got: records.map(({ lsn }) => lsn),
  epochs: segment.epochs,
});

/** Sets gossip, coalescing and collection going where the new content calls for them. */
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

/** Sets backup and scrubbing going where there is something new to stage or to check. */
function scheduleBackupAndScrub(segment: Mutable<Segment>, effects: Effect[]): void {
  const { backup, scrub, maintenance } = segment;
  if (!backup.armed && maintenance.backupEveryUs > 0 && maxBackupLsn(segment) > backup.upTo) {
    effects.push(arm('back up', jitteredDelay(maintenance.backupEveryUs), signal('BACK_UP')));
    segment.backup = { ...backup, armed: true };
  }
  if (!scrub.armed && maintenance.scrubEveryUs > 0 && segment.scl > scrub.verifiedScl) {
    effects.push(arm('scrub', jitteredDelay(maintenance.scrubEveryUs), signal('SCRUB')));
    segment.scrub = { ...scrub, armed: true };
  }
}

/** A period, give or take a half, so that segments do not all work at once. */
const jitteredDelay = (periodUs: Micros): { readonly fromUs: Micros; readonly toUs: Micros } => ({
  fromUs: Math.ceil(periodUs / 2),
  toUs: Math.ceil((periodUs * 3) / 2),
});

/** What may be staged: held without a gap, and known to be durable. */
export const maxBackupLsn = ({ scl, vdl }: Segment): number => Math.min(scl, vdl);

/** The time for a background step has come: the host does it when the disk has nothing better to do. */
export const queueBackgroundStep =
  (step: BackgroundStep) =>
  (segment: Segment): RuleResult<Segment> => [
    segment,
    [send(segment.host, diskRequestFor(segment, { kind: 'background', step }))],
  ];

/** Pages to coalesce that do not wait for it yet; null when there are none, as mostly. */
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
    if (pageIndexes === null) pageIndexes = [i];
    else pageIndexes.push(i);
  }
  return pageIndexes;
}

/** Arms the gossip timer while somebody, this segment or a peer, may lack something. */
export function scheduleGossipIfNeeded(segment: Mutable<Segment>, effects: Effect[]): void {
  if (segment.gossipArmed || !mayNeedGossip(segment)) return;
  effects.push(arm('gossip', GOSSIP_PERIOD, signal('GOSSIP_TICK')));
  segment.gossipArmed = true;
  segment.gossipTarget = segment.scl;
}

/** Whether this segment or a peer may lack a record, as far as this segment knows. */
export const mayNeedGossip = (segment: Segment): boolean =>
  segment.aboveGap.length > 0 || segment.scl > segment.allCompleteTo;
