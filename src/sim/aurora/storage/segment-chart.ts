import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type {
  Corrupt,
  DiskDone,
  Gossip,
  GossipFill,
  ReadPage,
  Refused,
  Write,
} from '../messages/messages.ts';
import type { Found } from '../messages/messages-growth.ts';
import type {
  CopyChunkResponse,
  CopyPart,
  Erase,
  Join,
  MembershipIs,
  MembershipRequest,
} from '../messages/messages-membership.ts';
import type { Block, FetchBlock, Points, Staged } from '../messages/messages-upkeep.ts';
import type { RecoveryRead, Truncate } from '../messages/recovery-messages.ts';
import { newSegment, type Segment, type SegmentInput } from './segment.ts';
import { later } from './segment-background.ts';
import { backedUp, backUp, heedPoints, meetWriter } from './segment-backup.ts';
import { coalesce, collect } from './segment-collect.ts';
import {
  gossip,
  gossipToCatchUp,
  onGossipRequest,
  persistFill,
  persistFillToCatchUp,
  receiveFill,
  receiveFillToCatchUp,
} from './segment-gossip.ts';
import { found, foundAgain } from './segment-growth.ts';
import {
  copied,
  copyAgain,
  givePart,
  goOnCopying,
  join,
  joinAgain,
  partComes,
  partDone,
} from './segment-hydrate.ts';
import {
  adoptMembership,
  eraseAll,
  lost,
  refresh,
  replyWithMembership,
  retire,
  wishAgain,
} from './segment-membership.ts';
import {
  type ApplyNext,
  applyNext,
  baseRead,
  refuseHydrating,
  refuseRetired,
  startRead,
} from './segment-read.ts';
import { onRecoveryReadRequest, truncate } from './segment-recovery.ts';
import { lazyBlockRepair, scrub } from './segment-scrub.ts';
import { caughtUp, hostDown, hostUp, persist, receive, refuseWrite } from './segment-write.ts';

export type SegmentEvent =
  | Delivery<Write>
  | Delivery<DiskDone>
  | Delivery<ReadPage>
  | Delivery<ApplyNext>
  | Delivery<Gossip>
  | Delivery<GossipFill>
  | Delivery<RecoveryRead>
  | Delivery<Truncate>
  | Delivery<Found>
  | Delivery<Points>
  | Delivery<Staged>
  | Delivery<FetchBlock>
  | Delivery<Block>
  | Delivery<Corrupt>
  | Delivery<Refused>
  | Delivery<MembershipIs>
  | Delivery<MembershipRequest>
  | Delivery<Erase>
  | Delivery<Join>
  | Delivery<CopyPart>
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

/** What the disk did decides which rule looks at it: each ignores the jobs of the others. */
const diskDone =
  (fill: (segment: Segment, delivery: Delivery<DiskDone>) => ReturnType<typeof persist>) =>
  (segment: Segment, delivery: Delivery<DiskDone>): ReturnType<typeof persist> => {
    switch (delivery.message.job.kind) {
      case 'write':
        return persist(segment, delivery);
      case 'read':
        return baseRead(segment, delivery);
      case 'fill':
        return fill(segment, delivery);
      case 'background':
        return WORK[delivery.message.job.step](segment, delivery);
    }
  };

const WORK = { coalesce, 'back-up': backUp, collect, scrub } as const;

/** What goes on beside reads and writes, in every state in which the host is up. */
const upkeep = {
  POINTS: { actions: ruleAction(heedPoints) },
  COALESCE: { actions: ruleAction(later('coalesce')) },
  BACK_UP: { actions: ruleAction(later('back-up')) },
  STAGED: { actions: ruleAction(backedUp) },
  COLLECT: { actions: ruleAction(later('collect')) },
  SCRUB: { actions: ruleAction(later('scrub')) },
  REPAIR_AGAIN: { actions: ruleAction(lazyBlockRepair.forward('repairAgain')) },
  FETCH_BLOCK: { actions: ruleAction(lazyBlockRepair.forward('giveBlock')) },
  BLOCK: { actions: ruleAction(lazyBlockRepair.forward('takeBlock')) },
  CORRUPT: { actions: ruleAction(lazyBlockRepair.forward('damageInService')) },
} as const;

/** What ends a copy, or its host's day, whatever it is doing. */
const leaving = {
  ASK_MEMBERSHIP: { actions: ruleAction(replyWithMembership) },
  ERASE: { target: 'absent', actions: ruleAction(eraseAll) },
  LOST: { target: 'absent', actions: ruleAction(lost) },
  HOST_DOWN: { target: 'down', actions: ruleAction(hostDown) },
} as const;

/** What concerns every copy that has its pages and takes part. */
const everywhere = {
  ...leaving,
  MEMBERSHIP: { actions: ruleAction(adoptMembership) },
  JOIN: { actions: ruleAction(joinAgain) },
  COPY: { actions: ruleAction(givePart) },
  REFUSED: { actions: ruleAction(refresh) },
  RETIRED: { target: 'retired', actions: ruleAction(retire) },
  WRITE: { actions: ruleAction(receive) },
  READ_PAGE: { actions: ruleAction(startRead) },
  APPLY_NEXT: { actions: ruleAction(applyNext) },
  GOSSIP: { actions: ruleAction(onGossipRequest) },
  RECOVERY_READ: { actions: ruleAction(onRecoveryReadRequest) },
  TRUNCATE: { actions: ruleAction(truncate) },
} as const;

/**
 * A copy of a group: absent, hydrating as a new member, catching up after that or after its host was
 * away, complete as far as it knows, retired when another has taken its place, or down with its host.
 * Those that catch up or are complete take writes and answer reads: whether a read is allowed is decided
 * by SCL, never by the state.
 */
const machineFrom = (initial: 'complete' | 'absent') =>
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
          FOUND: { target: 'complete', actions: ruleAction(found) },
          JOIN: { target: 'hydrating', actions: ruleAction(join) },
        },
      },
      hydrating: {
        on: {
          ...leaving,
          MEMBERSHIP: { actions: ruleAction(adoptMembership) },
          WRITE: { actions: ruleAction(receive) },
          DISK_DONE: { actions: ruleAction(persist) },
          READ_PAGE: { actions: ruleAction(refuseHydrating) },
          JOIN: { actions: ruleAction(joinAgain) },
          POINTS: { actions: ruleAction(meetWriter) },
          COPY_PART: { actions: ruleAction(partComes) },
          PART_DONE: { actions: ruleAction(partDone) },
          COPY_AGAIN: { actions: ruleAction(copyAgain) },
          COPIED: { target: 'catchingUp', actions: ruleAction(copied) },
        },
      },
      complete: {
        on: {
          ...everywhere,
          DISK_DONE: { actions: ruleAction(diskDone(persistFill)) },
          GOSSIP_FILL: { actions: ruleAction(receiveFill) },
          FOUND: { actions: ruleAction(foundAgain) },
          GOSSIP_TICK: { actions: ruleAction(gossip) },
          ...upkeep,
        },
      },
      catchingUp: {
        on: {
          ...everywhere,
          DISK_DONE: { actions: ruleAction(diskDone(persistFillToCatchUp)) },
          GOSSIP_FILL: { actions: ruleAction(receiveFillToCatchUp) },
          GOSSIP_TICK: { actions: ruleAction(gossipToCatchUp) },
          ...upkeep,
          CAUGHT_UP: { target: 'complete', actions: ruleAction(caughtUp) },
        },
      },
      retired: {
        on: {
          ...leaving,
          WRITE: { actions: ruleAction(refuseWrite) },
          READ_PAGE: { actions: ruleAction(refuseRetired) },
          GOSSIP: { actions: ruleAction(onGossipRequest) },
          RETIRE_AGAIN: { actions: ruleAction(wishAgain) },
        },
      },
      down: {
        on: {
          CORRUPT: { actions: ruleAction(lazyBlockRepair.forward('damage')) },
          HOST_UP: [
            {
              guard: ({ context }) => context.retired,
              target: 'retired',
              actions: ruleAction(wishAgain),
            },
            {
              guard: ({ context }) => context.hydration !== null,
              target: 'hydrating',
              actions: ruleAction(goOnCopying),
            },
            { target: 'catchingUp', actions: ruleAction(hostUp) },
          ],
          LOST: { target: 'absent', actions: ruleAction(lost) },
        },
      },
    },
  });

/** A member that its group begins with. */
export const segmentMachine = machineFrom('complete');

/** A member that is added later. */
export const laterSegmentMachine = machineFrom('absent');
