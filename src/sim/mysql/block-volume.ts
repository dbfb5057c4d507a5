import { setup } from 'xstate';
import type { PageNo } from '../database/ids.ts';
import { emptyPage, type Page } from '../database/pages/page.ts';
import { forEachEntry, get, put, remove, type SortedMap } from '../database/sorted-map.ts';
import { protocolActions, ruleAction } from '../engine/charts/rule-action.ts';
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
  ioCountForBytes,
  type VolumeBlock,
  type VolumeContents,
} from './blocks.ts';
import type {
  FullReadReply,
  LogReadReply,
  MirrorBlockAck,
  MirrorBlockRequest,
  PageReadReply,
  VolumeReadRequest,
  VolumeReadTarget,
  WriteBlockAck,
  WriteBlockRequest,
} from './messages.ts';
import { noteEffect } from './notes.ts';

type IoJob =
  | { readonly kind: 'write'; readonly io: number; readonly block: VolumeBlock }
  | { readonly kind: 'read'; readonly request: VolumeReadTarget };

/** One block volume (or the mirror of one): what is on it, and what waits for its bandwidth. */
export interface BlockVolume {
  readonly id: ActorId;
  /** Who writes to it: its instance, or the volume whose mirror it is. */
  readonly owner: ActorId;
  /** Its mirror in the same zone; null for a mirror. */
  readonly mirror: ActorId | null;
  readonly iops: number;
  readonly bytesPerSecond: number;
  /** Pages that had content at the start and have not been written since. */
  readonly initialPages: ReadonlyMap<PageNo, Page>;
  readonly store: VolumeContents;
  readonly queue: readonly IoJob[];
  /** The bandwidth is taken up to here. */
  readonly busyUntilUs: Micros;
  /** Blocks that are here but not on the mirror yet. */
  readonly unmirrored: SortedMap<
    number,
    { readonly block: VolumeBlock; readonly persistedUs: Micros }
  >;
}

export type BlockVolumeInput = Omit<BlockVolume, 'queue' | 'busyUntilUs' | 'unmirrored'>;

const BANDWIDTH_TIMER = 'bandwidth';

/** Written out: a spread costs V8 twenty times as much. */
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
  initialPages: volume.initialPages,
  store,
  queue,
  busyUntilUs,
  unmirrored,
});

/** How long a job takes up the volume: latency is the hop's, this is bandwidth (protocol choice). */
function occupancyUs({ iops, bytesPerSecond }: BlockVolume, job: IoJob): Micros {
  const bytes = job.kind === 'write' ? blockBytes(job.block) : 0;
  const byCount = Math.ceil((ioCountForBytes(bytes) * 1_000_000) / iops);
  return Math.max(byCount, Math.ceil((bytes * 1_000_000) / bytesPerSecond));
}

/** A job is done at once while there is bandwidth, and otherwise in its turn. */
function submitJob(volume: BlockVolume, job: IoJob, atUs: Micros): RuleResult<BlockVolume> {
  const { store, queue, busyUntilUs, unmirrored } = volume;
  if (queue.length === 0 && busyUntilUs <= atUs) return runJob(volume, job, atUs);
  const waiting = volumeWith(volume, store, [...queue, job], busyUntilUs, unmirrored);
  if (queue.length > 0) return [waiting, NO_EFFECTS];
  return [waiting, [arm(BANDWIDTH_TIMER, busyUntilUs - atUs, signal('BANDWIDTH'))]];
}

/** Bandwidth is free again: the next in the queue, and the turn after it. */
function runNextJob(
  volume: BlockVolume,
  { atUs }: Delivery<Signal<'BANDWIDTH'>>,
): RuleResult<BlockVolume> {
  const [job, ...queue] = volume.queue;
  if (job === undefined) return [volume, NO_EFFECTS];
  const { store, busyUntilUs, unmirrored } = volume;
  const dequeued = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
  const [after, effects] = runJob(dequeued, job, atUs);
  if (queue.length === 0) return [after, effects];
  const timer = arm(BANDWIDTH_TIMER, after.busyUntilUs - atUs, signal('BANDWIDTH'));
  return [after, [...effects, timer]];
}

function runJob(volume: BlockVolume, job: IoJob, atUs: Micros): RuleResult<BlockVolume> {
  const busyUntilUs = atUs + occupancyUs(volume, job);
  const { queue, unmirrored } = volume;
  if (job.kind === 'read') {
    const after = volumeWith(volume, volume.store, queue, busyUntilUs, unmirrored);
    return [after, [send(volume.owner, buildReadReply(volume, job.request))]];
  }
  const { io, block } = job;
  const bytes = blockBytes(block);
  const storedNote = noteEffect({
    type: 'block-stored',
    volume: volume.id,
    block: block.kind,
    bytes,
    ios: ioCountForBytes(bytes),
  });
  const store = applyBlockWrite(volume.store, block);
  if (volume.mirror === null) {
    const mirrorAck: MirrorBlockAck = { type: 'MIRRORED', io };
    const after = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
    return [after, [storedNote, send(volume.owner, mirrorAck)]];
  }
  const waiting = put(unmirrored, io, { block, persistedUs: atUs });
  const mirrorRequest: MirrorBlockRequest = { type: 'MIRROR_BLOCK', io, block };
  const after = volumeWith(volume, store, queue, busyUntilUs, waiting);
  return [after, [storedNote, send(volume.mirror, mirrorRequest)]];
}

function buildReadReply(
  { store, initialPages }: BlockVolume,
  request: VolumeReadTarget,
): PageReadReply | LogReadReply | FullReadReply {
  switch (request.kind) {
    case 'page':
      return { type: 'PAGE_READ', page: storedPage(store, initialPages, request.page) };
    case 'log':
      return { type: 'LOG_READ', checkpoint: store.checkpoint, records: store.log.slice(0) };
    case 'all':
      return { type: 'ALL_READ', store };
  }
}

const storedPage = (
  { pages }: VolumeContents,
  initial: BlockVolume['initialPages'],
  no: PageNo,
): Page => get(pages, no) ?? initial.get(no) ?? emptyPage(no);

const onWrite = (
  volume: BlockVolume,
  { message, atUs }: Delivery<WriteBlockRequest | MirrorBlockRequest>,
): RuleResult<BlockVolume> =>
  submitJob(volume, { kind: 'write', io: message.io, block: message.block }, atUs);

const onRead = (
  volume: BlockVolume,
  { message, atUs }: Delivery<VolumeReadRequest>,
): RuleResult<BlockVolume> => submitJob(volume, { kind: 'read', request: message.what }, atUs);

/** The mirror has the block too: only now the instance is told (SIGMOD'17 §3.1: steps 1 and 2). */
function onMirrored(
  volume: BlockVolume,
  { message, atUs }: Delivery<MirrorBlockAck>,
): RuleResult<BlockVolume> {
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
}

/** Power lost: what waited for bandwidth is gone; what is stored stays. */
function onCrash(volume: BlockVolume): RuleResult<BlockVolume> {
  const { store, unmirrored } = volume;
  return [volumeWith(volume, store, [], 0, unmirrored), [disarm('*')]];
}

/** Back: whoever writes here repeats what was not answered, and so does this volume to its mirror. */
const onRestore = (volume: BlockVolume): RuleResult<BlockVolume> => [
  volume,
  [send(volume.owner, signal('VOLUME_UP')), ...resendUnmirrored(volume)],
];

/** The mirror is back: it is sent what it has not confirmed. */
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
  | SignalDelivery<'BANDWIDTH' | 'VOLUME_UP' | 'CRASH' | 'RESTORE' | 'SLOW' | 'NORMAL'>;

/** A block volume: serving at its speed, or down. It never votes: each one must take every write. */
export const blockVolumeMachine = setup({
  types: {} as { context: BlockVolume; events: BlockVolumeEvent; input: BlockVolumeInput },
  actions: protocolActions,
}).createMachine({
  id: 'block volume',
  context: ({ input }) => ({ ...input, queue: [], busyUntilUs: 0, unmirrored: null }),
  initial: 'up',
  states: {
    up: {
      initial: 'normal',
      on: {
        WRITE_BLOCK: { actions: ruleAction(onWrite) },
        MIRROR_BLOCK: { actions: ruleAction(onWrite) },
        MIRRORED: { actions: ruleAction(onMirrored) },
        READ_VOLUME: { actions: ruleAction(onRead) },
        BANDWIDTH: { actions: ruleAction(runNextJob) },
        VOLUME_UP: { actions: ruleAction(onMirrorUp) },
        CRASH: { target: 'down', actions: ruleAction(onCrash) },
      },
      states: {
        normal: { on: { SLOW: { target: 'slow' } } },
        slow: { on: { NORMAL: { target: 'normal' }, RESTORE: { target: 'normal' } } },
      },
    },
    down: { on: { RESTORE: { target: 'up', actions: ruleAction(onRestore) } } },
  },
});
