import { setup } from 'xstate';
import type { PageNo } from '../database/ids.ts';
import { emptyPage, type Page } from '../database/pages/page.ts';
import { forEachEntry, get, put, remove, type SortedMap } from '../database/sorted-map.ts';
import { protocolActions, ruleAction } from '../engine/charts/rule-action.ts';
import type { Message, Rule } from '../engine/effect.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../engine/effect.ts';
import { type Signal, type SignalDelivery, signal } from '../engine/signal.ts';
import type { Micros } from '../engine/time.ts';
import {
  applyBlockWrite,
  blockBytes,
  emptyVolumeContents,
  ioCountForBytes,
  snapshotAt,
  type VolumeBlock,
  type VolumeContents,
} from './blocks.ts';
import type {
  FullReadReply,
  LogReadReply,
  MirrorBlockAck,
  MirrorBlockRequest,
  PageReadReply,
  RestoreDiskMessage,
  SnapshotPart,
  SnapshotRequest,
  VolumeReadRequest,
  VolumeReadTarget,
  WriteBlockAck,
  WriteBlockRequest,
} from './messages.ts';
import {
  MONITOR_TIMER,
  reportStillDown,
  type StillDownTimer,
  watchDeadMachine,
} from './monitor-timer.ts';
import { noteEffect } from './notes.ts';
import { isReplicaActor, REPLICA_IDS } from './topology.ts';

type IoJob =
  | { readonly kind: 'write'; readonly io: number; readonly block: VolumeBlock }
  | { readonly kind: 'read'; readonly request: VolumeReadTarget };

/** The state of a block volume or its mirror: the stored data and the I/O queue. */
export interface BlockVolume {
  readonly id: ActorId;
  /**
   * The actor that writes to this volume: the instance for a primary volume, or the primary volume
   * for a mirror.
   */
  readonly owner: ActorId;
  /** The volume's mirror in the same zone, or null if this volume is itself a mirror. */
  readonly mirror: ActorId | null;
  readonly iops: number;
  readonly bytesPerSecond: number;
  readonly failoverTimeoutUs: Micros;
  /** The pages that existed at startup. A read uses these if the page is not in `store`. */
  readonly initialPages: ReadonlyMap<PageNo, Page>;
  readonly store: VolumeContents;
  /**
   * Writes with a lower I/O ID were sent before the latest recovery or erasure. They are discarded,
   * because their LSNs may be used again. A blank disk discards all writes until it gets a copy.
   */
  readonly firstIo: number;
  readonly queue: readonly IoJob[];
  /** The earliest time at which the volume can start another I/O. */
  readonly busyUntilUs: Micros;
  /** Blocks that this volume has stored but its mirror has not acknowledged, keyed by I/O ID. */
  readonly unmirrored: SortedMap<
    number,
    { readonly block: VolumeBlock; readonly persistedUs: Micros }
  >;
}

type VolumeRule<M extends Message = Message> = Rule<BlockVolume, Delivery<M>>;

export type BlockVolumeInput = Omit<
  BlockVolume,
  'firstIo' | 'queue' | 'busyUntilUs' | 'unmirrored'
>;

const BANDWIDTH_TIMER = 'bandwidth';

/**
 * Returns a copy of the volume with new state. The fields are listed explicitly because an object
 * spread is twenty times slower in V8.
 */
const volumeWith = (
  volume: BlockVolume,
  store: VolumeContents,
  queue: BlockVolume['queue'],
  busyUntilUs: Micros,
  unmirrored: BlockVolume['unmirrored'],
): BlockVolume => ({
  id: volume.id,
  owner: volume.owner,
  mirror: volume.mirror,
  iops: volume.iops,
  bytesPerSecond: volume.bytesPerSecond,
  failoverTimeoutUs: volume.failoverTimeoutUs,
  initialPages: volume.initialPages,
  store,
  firstIo: volume.firstIo,
  queue,
  busyUntilUs,
  unmirrored,
});

/**
 * Returns how long a job occupies the volume, given its IOPS and throughput limits (protocol
 * choice). Latency is modeled separately, as part of the network hop.
 */
function occupancyUs({ iops, bytesPerSecond }: BlockVolume, job: IoJob): Micros {
  const bytes = job.kind === 'write' ? blockBytes(job.block) : 0;
  const byCount = Math.ceil((ioCountForBytes(bytes) * 1_000_000) / iops);
  return Math.max(byCount, Math.ceil((bytes * 1_000_000) / bytesPerSecond));
}

/** Runs the job immediately if the volume is idle, and queues it otherwise. */
function submitJob(volume: BlockVolume, job: IoJob, atUs: Micros): RuleResult<BlockVolume> {
  const { store, queue, busyUntilUs, unmirrored } = volume;
  if (queue.length === 0 && busyUntilUs <= atUs) return runJob(volume, job, atUs);
  const waiting = volumeWith(volume, store, [...queue, job], busyUntilUs, unmirrored);
  if (queue.length > 0) return [waiting, NO_EFFECTS];
  return [waiting, [arm(BANDWIDTH_TIMER, busyUntilUs - atUs, signal('BANDWIDTH'))]];
}

/** Runs the first queued job when the volume becomes idle, and arms a timer for the next job. */
const runNextJob: VolumeRule<Signal<'BANDWIDTH'>> = (volume, { atUs }) => {
  const [job, ...queue] = volume.queue;
  if (job === undefined) return [volume, NO_EFFECTS];
  const { store, busyUntilUs, unmirrored } = volume;
  const dequeued = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
  const [after, effects] = runJob(dequeued, job, atUs);
  if (queue.length === 0) return [after, effects];
  const timer = arm(BANDWIDTH_TIMER, after.busyUntilUs - atUs, signal('BANDWIDTH'));
  return [after, [...effects, timer]];
};

function withFence(volume: BlockVolume, job: IoJob): BlockVolume {
  if (volume.firstIo === Infinity && job.kind === 'write' && job.block.kind === 'copy')
    return { ...volume, firstIo: job.io };
  const isErase = job.kind === 'write' && job.block.kind === 'erase';
  const logRead = job.kind === 'read' && job.request.kind === 'log' ? job.request : null;
  const firstIo = isErase ? job.io : (logRead?.nextIo ?? 0);
  return firstIo > volume.firstIo ? { ...volume, firstIo } : volume;
}

function runJob(before: BlockVolume, job: IoJob, atUs: Micros): RuleResult<BlockVolume> {
  const volume = withFence(before, job);
  const busyUntilUs = atUs + occupancyUs(volume, job);
  const { queue, unmirrored } = volume;
  if (job.kind === 'read') {
    const after = volumeWith(volume, volume.store, queue, busyUntilUs, unmirrored);
    return [after, [send(volume.owner, buildReadReply(volume, job.request))]];
  }
  const { io, block } = job;
  // A mirror is never read, and its volume waits for an ack of every block.
  if (io < volume.firstIo && volume.mirror !== null)
    return [volumeWith(volume, volume.store, queue, busyUntilUs, unmirrored), NO_EFFECTS];
  const bytes = blockBytes(block);
  const ios = ioCountForBytes(bytes);
  // The replica's writes must not count in the primary's statistics.
  const notes = isReplicaActor(volume.id)
    ? NO_EFFECTS
    : [noteEffect({ type: 'block-stored', volume: volume.id, block: block.kind, bytes, ios })];
  const store = applyBlockWrite(volume.store, block);
  if (volume.mirror === null) {
    const mirrorAck: MirrorBlockAck = { type: 'MIRRORED', io };
    const after = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
    return [after, [...notes, send(volume.owner, mirrorAck)]];
  }
  const waiting = put(unmirrored, io, { block, persistedUs: atUs });
  const mirrorRequest: MirrorBlockRequest = { type: 'MIRROR_BLOCK', io, block };
  const after = volumeWith(volume, store, queue, busyUntilUs, waiting);
  return [after, [...notes, send(volume.mirror, mirrorRequest)]];
}

function buildReadReply(
  { store, initialPages }: BlockVolume,
  request: VolumeReadTarget,
): PageReadReply | LogReadReply | FullReadReply {
  switch (request.kind) {
    case 'page':
      return { type: 'PAGE_READ', page: storedPage(store, initialPages, request.page) };
    case 'log': {
      const { checkpoint, log, binlog, keptLsn } = store;
      return { type: 'LOG_READ', checkpoint, records: log.slice(0), binlog, keptLsn };
    }
    case 'all':
      return { type: 'ALL_READ', store };
  }
}

const storedPage = (
  { pages }: VolumeContents,
  initial: BlockVolume['initialPages'],
  no: PageNo,
): Page => get(pages, no) ?? initial.get(no) ?? emptyPage(no);

const onWrite: VolumeRule<WriteBlockRequest | MirrorBlockRequest> = (volume, { message, atUs }) =>
  submitJob(volume, { kind: 'write', io: message.io, block: message.block }, atUs);

const onRead: VolumeRule<VolumeReadRequest> = (volume, { message, atUs }) =>
  submitJob(volume, { kind: 'read', request: message.what }, atUs);

/** Sends a part of a new replica's copy. Like a snapshot of EBS, it does not delay the volume's I/O. */
const onSnapshotRead: VolumeRule<SnapshotRequest> = (volume, { message }) => {
  const store = snapshotAt(volume.store, message.lsn);
  const part: SnapshotPart = { type: 'SNAPSHOT_PART', source: volume.id, store };
  return [volume, [send(REPLICA_IDS.mirror, part)]];
};

const onSnapshotPart: VolumeRule<SnapshotPart> = (volume, { message }) => [
  volume,
  [send(volume.owner, message)],
];

/**
 * Handles the mirror's ack by acknowledging the write to the instance. This completes steps 1 and 2
 * (SIGMOD'17 §3.1).
 */
const onMirrored: VolumeRule<MirrorBlockAck> = (volume, { message, atUs }) => {
  const { io } = message;
  const waiting = get(volume.unmirrored, io);
  if (waiting === undefined) return [volume, NO_EFFECTS];
  const { store, queue, busyUntilUs, unmirrored } = volume;
  const ack: WriteBlockAck = {
    type: 'WRITTEN',
    io,
    persistedUs: waiting.persistedUs,
    mirroredUs: atUs,
  };
  const after = volumeWith(volume, store, queue, busyUntilUs, remove(unmirrored, io));
  return [after, [send(volume.owner, ack)]];
};

/** Handles a power failure: queued I/Os are lost, and stored data survives. */
const onCrash: VolumeRule = (volume, { atUs }) => {
  const { store, unmirrored } = volume;
  const monitor = watchDeadMachine(atUs, volume.failoverTimeoutUs);
  return [volumeWith(volume, store, [], 0, unmirrored), [disarm('*'), monitor]];
};

const onStillDown: VolumeRule<StillDownTimer> = (volume, timer) => [
  volume,
  reportStillDown(volume.id, timer),
];

/**
 * Handles a restart. Notifies the owner, which resends its unacknowledged I/Os, and resends
 * unacknowledged blocks to the mirror.
 */
const onRestore: VolumeRule<RestoreDiskMessage> = (old, { message }) => {
  const volume = message.isBlank
    ? { ...old, store: emptyVolumeContents(0), unmirrored: null, firstIo: Infinity }
    : old;
  const notice = send(volume.owner, signal('VOLUME_UP'));
  return [volume, [disarm(MONITOR_TIMER), notice, ...resendUnmirrored(volume)]];
};

/** Resends the unacknowledged blocks to a mirror that has restarted. */
const onMirrorUp = (volume: BlockVolume): RuleResult<BlockVolume> => [
  volume,
  resendUnmirrored(volume),
];

function resendUnmirrored({ mirror, unmirrored }: BlockVolume): readonly Effect[] {
  const effects: Effect[] = [];
  forEachEntry(unmirrored, (io, { block }) => {
    const mirrorRequest: MirrorBlockRequest = { type: 'MIRROR_BLOCK', io, block };
    if (mirror !== null) effects.push(send(mirror, mirrorRequest));
  });
  return effects;
}

type BlockVolumeEvent =
  | Delivery<WriteBlockRequest>
  | Delivery<MirrorBlockRequest>
  | Delivery<MirrorBlockAck>
  | Delivery<VolumeReadRequest>
  | Delivery<SnapshotRequest>
  | Delivery<SnapshotPart>
  | Delivery<StillDownTimer>
  | Delivery<RestoreDiskMessage>
  | SignalDelivery<'BANDWIDTH' | 'VOLUME_UP' | 'CRASH' | 'SLOW' | 'NORMAL'>;

/**
 * The state machine of a block volume, which is up (normal or slow) or down. There is no quorum:
 * every volume must acknowledge every write.
 */
export const blockVolumeMachine = setup({
  types: {} as { context: BlockVolume; events: BlockVolumeEvent; input: BlockVolumeInput },
  actions: protocolActions,
}).createMachine({
  id: 'block volume',
  context: ({ input }) => ({ ...input, firstIo: 0, queue: [], busyUntilUs: 0, unmirrored: null }),
  initial: 'up',
  states: {
    up: {
      initial: 'normal',
      on: {
        WRITE_BLOCK: { actions: ruleAction(onWrite) },
        MIRROR_BLOCK: { actions: ruleAction(onWrite) },
        MIRRORED: { actions: ruleAction(onMirrored) },
        READ_VOLUME: { actions: ruleAction(onRead) },
        READ_SNAPSHOT: { actions: ruleAction(onSnapshotRead) },
        SNAPSHOT_PART: { actions: ruleAction(onSnapshotPart) },
        BANDWIDTH: { actions: ruleAction(runNextJob) },
        VOLUME_UP: { actions: ruleAction(onMirrorUp) },
        CRASH: { target: 'down', actions: ruleAction(onCrash) },
      },
      states: {
        normal: { on: { SLOW: { target: 'slow' } } },
        slow: { on: { NORMAL: { target: 'normal' }, RESTORE: { target: 'normal' } } },
      },
    },
    down: {
      on: {
        STILL_DOWN: { actions: ruleAction(onStillDown) },
        RESTORE: { target: 'up', actions: ruleAction(onRestore) },
      },
    },
  },
});
