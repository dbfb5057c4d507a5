import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type {
  CorruptPageMessage,
  DiskDoneMessage,
  GossipFillMessage,
  GossipMessage,
  ReadPageRequest,
  StaleEpochRefusal,
  WriteBatchMessage,
} from '../messages/messages.ts';
import type { InitSegmentMessage } from '../messages/messages-growth.ts';
import type {
  BackupUploadAck,
  ConsistencyPointsMessage,
  FetchBlockRequest,
  FetchBlockResponse,
} from '../messages/messages-maintenance.ts';
import type {
  CopyChunkRequest,
  CopyChunkResponse,
  EraseSegmentMessage,
  JoinGroupMessage,
  MembershipMessage,
  MembershipRequest,
} from '../messages/messages-membership.ts';
import type { RecoveryReadRequest, TruncateRequest } from '../messages/recovery-messages.ts';
import { newSegment, type Segment, type SegmentInput } from './segment.ts';
import { queueBackgroundStep } from './segment-background.ts';
import {
  backUpSegment,
  onBackupAck,
  onConsistencyPoints,
  onPointsWhileHydrating,
} from './segment-backup.ts';
import {
  corruptPageWhileUp,
  corruptStoredPage,
  onFetchBlockRequest,
  onFetchBlockResponse,
  retryBlockRepair,
} from './segment-block-repair.ts';
import { coalesceNextPage, collectGarbage } from './segment-collect.ts';
import {
  onCatchUpFillPersisted,
  onCatchUpGossipFill,
  onCatchUpGossipTick,
  onGossipFill,
  onGossipFillPersisted,
  onGossipRequest,
  onGossipTick,
} from './segment-gossip.ts';
import { initializeSegment, onRepeatedSegmentInit } from './segment-growth.ts';
import {
  finishHydration,
  onChunkCopied,
  onCopyChunkRequest,
  onCopyChunkResponse,
  onRepeatedJoin,
  resumeHydration,
  retryCopyFromNextPeer,
  startHydration,
} from './segment-hydrate.ts';
import {
  eraseSegment,
  onRefusedByPeer,
  onSegmentLost,
  onSegmentMembership,
  replyWithMembership,
  retireSegment,
  retryEraseRequest,
} from './segment-membership.ts';
import {
  type ApplyNextRecordTimer,
  applyNextRecord,
  onBasePageRead,
  onReadPageRequest,
  refuseReadsAs,
} from './segment-read.ts';
import { onRecoveryReadRequest, onTruncateRequest } from './segment-recovery.ts';
import { scrubSegment } from './segment-scrub.ts';
import {
  onHostDown,
  onHostUp,
  onSegmentCaughtUp,
  onWriteBatch,
  onWritePersisted,
  refuseWrite,
} from './segment-write.ts';

export type SegmentEvent =
  | Delivery<WriteBatchMessage>
  | Delivery<DiskDoneMessage>
  | Delivery<ReadPageRequest>
  | Delivery<ApplyNextRecordTimer>
  | Delivery<GossipMessage>
  | Delivery<GossipFillMessage>
  | Delivery<RecoveryReadRequest>
  | Delivery<TruncateRequest>
  | Delivery<InitSegmentMessage>
  | Delivery<ConsistencyPointsMessage>
  | Delivery<BackupUploadAck>
  | Delivery<FetchBlockRequest>
  | Delivery<FetchBlockResponse>
  | Delivery<CorruptPageMessage>
  | Delivery<StaleEpochRefusal>
  | Delivery<MembershipMessage>
  | Delivery<MembershipRequest>
  | Delivery<EraseSegmentMessage>
  | Delivery<JoinGroupMessage>
  | Delivery<CopyChunkRequest>
  | Delivery<CopyChunkResponse>
  | SignalDelivery<'COPY_AGAIN' | 'PART_DONE' | 'COPIED' | 'RETIRED' | 'RETIRE_AGAIN' | 'LOST'>
  | SignalDelivery<
      | 'GOSSIP_TICK'
      | 'COALESCE'
      | 'BACK_UP'
      | 'COLLECT'
      | 'SCRUB'
      | 'REPAIR_AGAIN'
      | 'HOST_DOWN'
      | 'HOST_UP'
      | 'CAUGHT_UP'
    >;

/**
 * Returns a handler that dispatches a completed disk job by its kind. `onFill` handles gossip
 * fills, which depend on the segment's state.
 */
const dispatchDiskDone =
  (onFill: typeof onWritePersisted): typeof onWritePersisted =>
  (segment, delivery) => {
    switch (delivery.message.job.kind) {
      case 'write':
        return onWritePersisted(segment, delivery);
      case 'read':
        return onBasePageRead(segment, delivery);
      case 'fill':
        return onFill(segment, delivery);
      case 'background':
        return BACKGROUND_HANDLERS[delivery.message.job.step](segment, delivery);
    }
  };

const BACKGROUND_HANDLERS = {
  coalesce: coalesceNextPage,
  'back-up': backUpSegment,
  collect: collectGarbage,
  scrub: scrubSegment,
} as const;

/**
 * The background maintenance events, which a segment handles when it is complete or catching up.
 */
const maintenanceTransitions = {
  POINTS: { actions: ruleAction(onConsistencyPoints) },
  COALESCE: { actions: ruleAction(queueBackgroundStep('coalesce')) },
  BACK_UP: { actions: ruleAction(queueBackgroundStep('back-up')) },
  STAGED: { actions: ruleAction(onBackupAck) },
  COLLECT: { actions: ruleAction(queueBackgroundStep('collect')) },
  SCRUB: { actions: ruleAction(queueBackgroundStep('scrub')) },
  REPAIR_AGAIN: { actions: ruleAction(retryBlockRepair) },
  FETCH_BLOCK: { actions: ruleAction(onFetchBlockRequest) },
  BLOCK: { actions: ruleAction(onFetchBlockResponse) },
  CORRUPT: { actions: ruleAction(corruptPageWhileUp) },
} as const;

/**
 * The events that every existing segment on a running node handles: membership requests, erasure
 * and node failure.
 */
const commonTransitions = {
  ASK_MEMBERSHIP: { actions: ruleAction(replyWithMembership) },
  ERASE: { target: 'absent', actions: ruleAction(eraseSegment) },
  LOST: { target: 'absent', actions: ruleAction(onSegmentLost) },
  HOST_DOWN: { target: 'down', actions: ruleAction(onHostDown) },
} as const;

/** The events that a segment handles once it has its pages and is serving requests. */
const servingTransitions = {
  ...commonTransitions,
  MEMBERSHIP: { actions: ruleAction(onSegmentMembership) },
  JOIN: { actions: ruleAction(onRepeatedJoin) },
  COPY: { actions: ruleAction(onCopyChunkRequest) },
  REFUSED: { actions: ruleAction(onRefusedByPeer) },
  RETIRED: { target: 'retired', actions: ruleAction(retireSegment) },
  WRITE: { actions: ruleAction(onWriteBatch) },
  READ_PAGE: { actions: ruleAction(onReadPageRequest) },
  APPLY_NEXT: { actions: ruleAction(applyNextRecord) },
  GOSSIP: { actions: ruleAction(onGossipRequest) },
  RECOVERY_READ: { actions: ruleAction(onRecoveryReadRequest) },
  TRUNCATE: { actions: ruleAction(onTruncateRequest) },
} as const;

/**
 * Creates the state machine of a segment. The states are:
 * - `absent`: not created yet, erased or lost.
 * - `hydrating`: a replacement that is copying pages from a peer.
 * - `catchingUp`: fetching missed records after hydration or a restart.
 * - `complete`: not known to be missing any records.
 * - `retired`: replaced by another segment.
 * - `down`: its storage node is down.
 * Both `catchingUp` and `complete` serve reads and writes. The SCL, not the state, determines
 * whether a read is allowed.
 */
const createSegmentMachine = (initial: 'complete' | 'absent') =>
  setup({
    types: {} as { context: Segment; events: SegmentEvent; input: SegmentInput },
    actions: protocolActions,
  }).createMachine({
    id: 'segment',
    context: ({ input }) => newSegment(input),
    initial,
    states: {
      absent: {
        on: {
          FOUND: { target: 'complete', actions: ruleAction(initializeSegment) },
          JOIN: { target: 'hydrating', actions: ruleAction(startHydration) },
        },
      },
      hydrating: {
        on: {
          ...commonTransitions,
          MEMBERSHIP: { actions: ruleAction(onSegmentMembership) },
          WRITE: { actions: ruleAction(onWriteBatch) },
          DISK_DONE: { actions: ruleAction(onWritePersisted) },
          READ_PAGE: { actions: ruleAction(refuseReadsAs('hydrating')) },
          JOIN: { actions: ruleAction(onRepeatedJoin) },
          POINTS: { actions: ruleAction(onPointsWhileHydrating) },
          COPY_PART: { actions: ruleAction(onCopyChunkResponse) },
          PART_DONE: { actions: ruleAction(onChunkCopied) },
          COPY_AGAIN: { actions: ruleAction(retryCopyFromNextPeer) },
          COPIED: { target: 'catchingUp', actions: ruleAction(finishHydration) },
        },
      },
      complete: {
        on: {
          ...servingTransitions,
          DISK_DONE: { actions: ruleAction(dispatchDiskDone(onGossipFillPersisted)) },
          GOSSIP_FILL: { actions: ruleAction(onGossipFill) },
          FOUND: { actions: ruleAction(onRepeatedSegmentInit) },
          GOSSIP_TICK: { actions: ruleAction(onGossipTick) },
          ...maintenanceTransitions,
        },
      },
      catchingUp: {
        on: {
          ...servingTransitions,
          DISK_DONE: { actions: ruleAction(dispatchDiskDone(onCatchUpFillPersisted)) },
          GOSSIP_FILL: { actions: ruleAction(onCatchUpGossipFill) },
          GOSSIP_TICK: { actions: ruleAction(onCatchUpGossipTick) },
          ...maintenanceTransitions,
          CAUGHT_UP: { target: 'complete', actions: ruleAction(onSegmentCaughtUp) },
        },
      },
      retired: {
        on: {
          ...commonTransitions,
          WRITE: { actions: ruleAction(refuseWrite) },
          // Only an instance with a stale membership still reads from a retired segment.
          READ_PAGE: { actions: ruleAction(refuseReadsAs('stale-membership-epoch')) },
          GOSSIP: { actions: ruleAction(onGossipRequest) },
          RETIRE_AGAIN: { actions: ruleAction(retryEraseRequest) },
        },
      },
      down: {
        on: {
          CORRUPT: { actions: ruleAction(corruptStoredPage) },
          HOST_UP: [
            {
              guard: ({ context }) => context.retired,
              target: 'retired',
              actions: ruleAction(retryEraseRequest),
            },
            {
              guard: ({ context }) => context.hydration !== null,
              target: 'hydrating',
              actions: ruleAction(resumeHydration),
            },
            { target: 'catchingUp', actions: ruleAction(onHostUp) },
          ],
          LOST: { target: 'absent', actions: ruleAction(onSegmentLost) },
        },
      },
    },
  });

/** The machine for a segment that exists from the start of the run. */
export const segmentMachine = createSegmentMachine('complete');

/** The machine for a segment that is created later, by repair or volume growth. */
export const addedSegmentMachine = createSegmentMachine('absent');
