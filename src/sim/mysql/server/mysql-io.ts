import { forEachEntry, get, put, remove, valuesOf } from '../../database/sorted-map.ts';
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

/**
 * Starts a mirrored write by sending the block to the instance's own volume (step 1), which copies
 * it to its mirror (step 2). Steps 3 to 5 start only after both have stored it: steps 1, 3 and 5
 * are sequential and synchronous (SIGMOD'17 §3.1).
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
}

/** Returns an effect that sends a block to the instance's own volume. Also used for retries. */
export function sendBlockToVolume(
  { setup }: MysqlInstance,
  io: number,
  block: VolumeBlock,
): Effect {
  const write: WriteBlockRequest = { type: 'WRITE_BLOCK', io, block };
  return send(setup.volume, write);
}

/**
 * Handles the ack from the local volume and its mirror (steps 1 and 2), and forwards the block to
 * the standby (step 3) unless the standby is lost. Returns the write if it is now complete. Returns
 * null if the ack is a duplicate, or if the write must wait for an in-sync standby.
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

/**
 * Starts or restarts the timeout after which the active instance continues without the standby.
 * Each ack from the standby restarts it.
 */
const armStandbyTimeout = ({ config }: MysqlInstance): Effect =>
  arm(STANDBY_TIMER, config.standbyTimeoutUs, signal('GIVE_UP'));

/** True if any write is waiting for the standby's ack. */
function hasPendingStandbyWrites({ pendingWrites }: MysqlInstance): boolean {
  let isPending = false;
  forEachEntry(pendingWrites, (_, { local }) => {
    isPending ||= local !== null;
  });
  return isPending;
}

/**
 * Handles the standby's ack, which completes all five steps. Returns the write, or null if it was
 * not waiting for the standby.
 */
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

/**
 * Completes the writes that were waiting only for the standby's ack, and returns them, oldest
 * first.
 */
export function completeWritesWithoutStandby(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): readonly PendingBlockWrite[] {
  const done = valuesOf(mysql.pendingWrites).filter(({ local }) => local !== null);
  for (const io of done) {
    mysql.pendingWrites = remove(mysql.pendingWrites, io.id);
    if (io.local !== null) noteWriteDone(io, localHops(io, io.local), atUs, effects);
  }
  effects.push(disarm(STANDBY_TIMER));
  return done;
}
