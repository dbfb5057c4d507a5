import { forEachEntry, get, put, remove } from '../../database/sorted-map.ts';
import { arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { blockBytes, ioCountForBytes, type VolumeBlock } from '../blocks.ts';
import type {
  StandbyWriteAck,
  StandbyWriteRequest,
  WriteBlockAck,
  WriteBlockRequest,
} from '../messages.ts';
import { noteEffect, type WriteHop } from '../notes.ts';
import type { MysqlInstance, PendingBlockWrite } from './mysql.ts';

/** Blocks that a client waits for: their way is kept for the picture of one commit. */

/**
 * Step 1 of five: a block leaves for the instance's own volume, which passes it to its mirror. Steps 3 to
 * 5 follow when both have it: 1, 3 and 5 are sequential and synchronous (SIGMOD'17 §3.1).
 */
export function writeBlock(
  mysql: Mutable<MysqlInstance>,
  block: VolumeBlock,
  atUs: Micros,
  effects: Effect[],
  activeIoId: number | null = null,
): void {
  const id = mysql.nextIo++;
  mysql.pendingWrites = put(mysql.pendingWrites, id, {
    id,
    block,
    startedUs: atUs,
    activeIoId,
    local: null,
  });
  effects.push(sendBlockToVolume(mysql, id, block));
  if (activeIoId !== null) return;
  const bytes = blockBytes(block);
  const ios = ioCountForBytes(bytes);
  const { id: instance } = mysql.setup;
  effects.push(
    noteEffect({ type: 'write-begun', instance, io: id, block: block.kind, bytes, ios }),
  );
  countBlockWrite(mysql, block.kind, ios, bytes);
}

/** Sends a block to the instance's own volume, for the first time or again. */
export function sendBlockToVolume(
  { setup }: MysqlInstance,
  io: number,
  block: VolumeBlock,
): Effect {
  const write: WriteBlockRequest = { type: 'WRITE_BLOCK', io, block };
  return send(setup.volume, write);
}

function countBlockWrite(
  mysql: Mutable<MysqlInstance>,
  kind: VolumeBlock['kind'],
  ios: number,
  bytes: number,
): void {
  const { commits, hits, misses, written } = mysql.counters;
  const previous = written[kind] ?? { writes: 0, ios: 0, bytes: 0 };
  const next = {
    writes: previous.writes + 1,
    ios: previous.ios + ios,
    bytes: previous.bytes + bytes,
  };
  mysql.counters = { commits, hits, misses, written: { ...written, [kind]: next } };
}

/**
 * Steps 1 and 2 are done. Step 3 sends the block on to the standby; without one, the write is done.
 * Returns the write when it is.
 */
export function completeLocalWrite(
  mysql: Mutable<MysqlInstance>,
  { io: id, persistedUs, mirroredUs }: WriteBlockAck,
  atUs: Micros,
  effects: Effect[],
): PendingBlockWrite | null {
  const io = get(mysql.pendingWrites, id);
  if (io === undefined || io.local !== null) return null;
  const local = { persistedUs, mirroredUs };
  if (mysql.role === 'active' && mysql.standby !== 'lost') {
    const request: StandbyWriteRequest = { type: 'STAGE', io: id, block: io.block };
    effects.push(send(mysql.setup.peer, request));
    if (mysql.standby === 'in sync') {
      const { block, startedUs, activeIoId } = io;
      if (!hasPendingStandbyWrites(mysql)) effects.push(armStandbyTimeout(mysql));
      mysql.pendingWrites = put(mysql.pendingWrites, id, {
        id,
        block,
        startedUs,
        activeIoId,
        local,
      });
      return null;
    }
    mysql.unconfirmed = [...mysql.unconfirmed, id];
  }
  mysql.pendingWrites = remove(mysql.pendingWrites, id);
  if (io.activeIoId === null) noteWriteDone(io, localHops(io, local), atUs, effects);
  return io;
}

const STANDBY_TIMER = 'give up';

/** Each confirmation puts off the moment at which the standby is given up. */
const armStandbyTimeout = ({ setup }: MysqlInstance): Effect =>
  arm(STANDBY_TIMER, setup.standbyTimeoutUs, signal('GIVE_UP'));

/** Whether any block is on its way to the standby and back. */
function hasPendingStandbyWrites({ pendingWrites }: MysqlInstance): boolean {
  let isPending = false;
  forEachEntry(pendingWrites, (_, { local }) => {
    isPending ||= local !== null;
  });
  return isPending;
}

/** The standby has it on both its volumes and has said so: all five steps are done. */
export function completeStandbyWrite(
  mysql: Mutable<MysqlInstance>,
  ack: StandbyWriteAck,
  atUs: Micros,
  effects: Effect[],
): PendingBlockWrite | null {
  const io = get(mysql.pendingWrites, ack.io);
  if (io === undefined || io.local === null) return null;
  mysql.pendingWrites = remove(mysql.pendingWrites, io.id);
  effects.push(hasPendingStandbyWrites(mysql) ? armStandbyTimeout(mysql) : disarm(STANDBY_TIMER));
  const { arrivedUs, persistedUs, mirroredUs } = ack;
  const hops: readonly WriteHop[] = [
    ...localHops(io, io.local),
    { step: 'to standby', fromUs: io.local.mirroredUs, toUs: arrivedUs },
    { step: 'standby volume', fromUs: arrivedUs, toUs: persistedUs },
    { step: 'standby mirror', fromUs: persistedUs, toUs: mirroredUs },
    { step: 'ack', fromUs: mirroredUs, toUs: atUs },
  ];
  noteWriteDone(io, hops, atUs, effects);
  return io;
}

const localHops = (
  { startedUs }: PendingBlockWrite,
  { persistedUs, mirroredUs }: NonNullable<PendingBlockWrite['local']>,
): readonly WriteHop[] => [
  { step: 'volume', fromUs: startedUs, toUs: persistedUs },
  { step: 'mirror', fromUs: persistedUs, toUs: mirroredUs },
];

function noteWriteDone(
  { id, block, startedUs }: PendingBlockWrite,
  hops: readonly WriteHop[],
  atUs: Micros,
  effects: Effect[],
): void {
  const tookUs = atUs - startedUs;
  effects.push(noteEffect({ type: 'write-done', io: id, block: block.kind, tookUs, hops }));
}

/** The standby is written off: what waited for it alone is done, oldest first. */
export function completeWritesWithoutStandby(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): readonly PendingBlockWrite[] {
  const done: PendingBlockWrite[] = [];
  forEachEntry(mysql.pendingWrites, (_, io) => {
    if (io.local !== null) done.push(io);
  });
  for (const io of done) {
    mysql.pendingWrites = remove(mysql.pendingWrites, io.id);
    if (io.local !== null) noteWriteDone(io, localHops(io, io.local), atUs, effects);
  }
  effects.push(disarm(STANDBY_TIMER));
  return done;
}
