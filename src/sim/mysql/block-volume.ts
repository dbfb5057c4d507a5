import { setup } from 'xstate';
import type { PageNo } from '../database/ids.ts';
import { emptyPage, type Page } from '../database/pages/page.ts';
import { forEachEntry, get, put, remove, type SortedMap } from '../database/sorted-map.ts';
import { protocolActions, ruleAction } from '../engine/charts/step.ts';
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
import { bytesOf, iosOf, type Store, type VolumeBlock, written } from './blocks.ts';
import type {
  AllRead,
  LogRead,
  MirrorBlock,
  Mirrored,
  PageRead,
  Reading,
  ReadVolume,
  WriteBlock,
  Written,
} from './messages.ts';
import { note } from './notes.ts';

type Job =
  | { readonly kind: 'write'; readonly io: number; readonly block: VolumeBlock }
  | { readonly kind: 'read'; readonly what: Reading };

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
  readonly initial: ReadonlyMap<PageNo, Page>;
  readonly store: Store;
  readonly queue: readonly Job[];
  /** The bandwidth is taken up to here. */
  readonly busyUntilUs: Micros;
  /** Blocks that are here but not on the mirror yet. */
  readonly unmirrored: SortedMap<
    number,
    { readonly block: VolumeBlock; readonly persistedUs: Micros }
  >;
}

export type BlockVolumeInput = Omit<BlockVolume, 'queue' | 'busyUntilUs' | 'unmirrored'>;

const TIMER = 'bandwidth';

/** Written out: a spread costs V8 twenty times as much. */
const volumeWith = (
  volume: BlockVolume,
  store: Store,
  queue: BlockVolume['queue'],
  busyUntilUs: Micros,
  unmirrored: BlockVolume['unmirrored'],
): BlockVolume => ({
  id: volume.id,
  owner: volume.owner,
  mirror: volume.mirror,
  iops: volume.iops,
  bytesPerSecond: volume.bytesPerSecond,
  initial: volume.initial,
  store,
  queue,
  busyUntilUs,
  unmirrored,
});

/** How long a job takes up the volume: latency is the hop's, this is bandwidth (protocol choice). */
function occupancyUs({ iops, bytesPerSecond }: BlockVolume, job: Job): Micros {
  const bytes = job.kind === 'write' ? bytesOf(job.block) : 0;
  const byCount = Math.ceil((iosOf(bytes) * 1_000_000) / iops);
  return Math.max(byCount, Math.ceil((bytes * 1_000_000) / bytesPerSecond));
}

/** A job is done at once while there is bandwidth, and otherwise in its turn. */
function taken(volume: BlockVolume, job: Job, atUs: Micros): RuleResult<BlockVolume> {
  const { store, queue, busyUntilUs, unmirrored } = volume;
  if (queue.length === 0 && busyUntilUs <= atUs) return done(volume, job, atUs);
  const waiting = volumeWith(volume, store, [...queue, job], busyUntilUs, unmirrored);
  if (queue.length > 0) return [waiting, NO_EFFECTS];
  return [waiting, [arm(TIMER, busyUntilUs - atUs, signal('BANDWIDTH'))]];
}

/** Bandwidth is free again: the next in the queue, and the turn after it. */
function next(
  volume: BlockVolume,
  { atUs }: Delivery<Signal<'BANDWIDTH'>>,
): RuleResult<BlockVolume> {
  const [job, ...queue] = volume.queue;
  if (job === undefined) return [volume, NO_EFFECTS];
  const { store, busyUntilUs, unmirrored } = volume;
  const shorter = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
  const [after, effects] = done(shorter, job, atUs);
  if (queue.length === 0) return [after, effects];
  const turn = arm(TIMER, after.busyUntilUs - atUs, signal('BANDWIDTH'));
  return [after, [...effects, turn]];
}

function done(volume: BlockVolume, job: Job, atUs: Micros): RuleResult<BlockVolume> {
  const busyUntilUs = atUs + occupancyUs(volume, job);
  const { queue, unmirrored } = volume;
  if (job.kind === 'read') {
    const after = volumeWith(volume, volume.store, queue, busyUntilUs, unmirrored);
    return [after, [send(volume.owner, buildReadReply(volume, job.what))]];
  }
  const { io, block } = job;
  const bytes = bytesOf(block);
  const stored = note({
    type: 'block-stored',
    volume: volume.id,
    block: block.kind,
    bytes,
    ios: iosOf(bytes),
  });
  const store = written(volume.store, block);
  if (volume.mirror === null) {
    const mirrored: Mirrored = { type: 'MIRRORED', io };
    const after = volumeWith(volume, store, queue, busyUntilUs, unmirrored);
    return [after, [stored, send(volume.owner, mirrored)]];
  }
  const waiting = put(unmirrored, io, { block, persistedUs: atUs });
  const onward: MirrorBlock = { type: 'MIRROR_BLOCK', io, block };
  const after = volumeWith(volume, store, queue, busyUntilUs, waiting);
  return [after, [stored, send(volume.mirror, onward)]];
}

function buildReadReply(
  { store, initial }: BlockVolume,
  what: Reading,
): PageRead | LogRead | AllRead {
  switch (what.kind) {
    case 'page':
      return { type: 'PAGE_READ', page: pageOn(store, initial, what.page) };
    case 'log':
      return { type: 'LOG_READ', checkpoint: store.checkpoint, records: store.log.slice(0) };
    case 'all':
      return { type: 'ALL_READ', store };
  }
}

const pageOn = ({ pages }: Store, initial: BlockVolume['initial'], no: PageNo): Page =>
  get(pages, no) ?? initial.get(no) ?? emptyPage(no);

const write = (
  volume: BlockVolume,
  { message, atUs }: Delivery<WriteBlock | MirrorBlock>,
): RuleResult<BlockVolume> =>
  taken(volume, { kind: 'write', io: message.io, block: message.block }, atUs);

const read = (
  volume: BlockVolume,
  { message, atUs }: Delivery<ReadVolume>,
): RuleResult<BlockVolume> => taken(volume, { kind: 'read', what: message.what }, atUs);

/** The mirror has the block too: only now the instance is told (SIGMOD'17 §3.1: steps 1 and 2). */
function mirrored(
  volume: BlockVolume,
  { message, atUs }: Delivery<Mirrored>,
): RuleResult<BlockVolume> {
  const { io } = message;
  const waiting = get(volume.unmirrored, io);
  if (waiting === undefined) return [volume, NO_EFFECTS];
  const { store, queue, busyUntilUs, unmirrored } = volume;
  const ack: Written = {
    type: 'WRITTEN',
    io,
    persistedUs: waiting.persistedUs,
    mirroredUs: atUs,
  };
  const after = volumeWith(volume, store, queue, busyUntilUs, remove(unmirrored, io));
  return [after, [send(volume.owner, ack)]];
}

/** Power lost: what waited for bandwidth is gone; what is stored stays. */
function crash(volume: BlockVolume): RuleResult<BlockVolume> {
  const { store, unmirrored } = volume;
  return [volumeWith(volume, store, [], 0, unmirrored), [disarm('*')]];
}

/** Back: whoever writes here repeats what was not answered, and so does this volume to its mirror. */
const restore = (volume: BlockVolume): RuleResult<BlockVolume> => [
  volume,
  [send(volume.owner, signal('VOLUME_UP')), ...repeated(volume)],
];

/** The mirror is back: it is sent what it has not confirmed. */
const repeat = (volume: BlockVolume): RuleResult<BlockVolume> => [volume, repeated(volume)];

function repeated({ mirror, unmirrored }: BlockVolume): readonly Effect[] {
  const effects: Effect[] = [];
  forEachEntry(unmirrored, (io, { block }) => {
    const onward: MirrorBlock = { type: 'MIRROR_BLOCK', io, block };
    if (mirror !== null) effects.push(send(mirror, onward));
  });
  return effects;
}

type BlockVolumeEvent =
  | Delivery<WriteBlock>
  | Delivery<MirrorBlock>
  | Delivery<Mirrored>
  | Delivery<ReadVolume>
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
        WRITE_BLOCK: { actions: ruleAction(write) },
        MIRROR_BLOCK: { actions: ruleAction(write) },
        MIRRORED: { actions: ruleAction(mirrored) },
        READ_VOLUME: { actions: ruleAction(read) },
        BANDWIDTH: { actions: ruleAction(next) },
        VOLUME_UP: { actions: ruleAction(repeat) },
        CRASH: { target: 'down', actions: ruleAction(crash) },
      },
      states: {
        normal: { on: { SLOW: { target: 'slow' } } },
        slow: { on: { NORMAL: { target: 'normal' }, RESTORE: { target: 'normal' } } },
      },
    },
    down: { on: { RESTORE: { target: 'up', actions: ruleAction(restore) } } },
  },
});
