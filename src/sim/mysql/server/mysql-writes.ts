import { type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { PrepareMessage, StandbyWriteAck, WriteBlockAck } from '../messages.ts';
import { reportToMonitor } from '../monitor-reports.ts';
import type { MysqlRule } from './mysql.ts';
import {
  cloneInstance,
  type MysqlInstance,
  type PendingBlockWrite,
  wakeSessions,
} from './mysql.ts';
import {
  completePageWrite,
  continueFlush,
  onCheckpointWritten,
  startFlush,
  writeCheckpoint,
} from './mysql-flush.ts';
import {
  completeLocalWrite,
  completeStandbyWrite,
  completeWritesWithoutStandby,
} from './mysql-io.ts';
import { advanceGroupCommit } from './mysql-log.ts';
import { schedulePurge } from './mysql-sessions.ts';

/**
 * Handles the ack from the active instance's own volume, which completes steps 1 and 2 of a
 * mirrored write.
 */
export const onLocalWriteAck: MysqlRule<WriteBlockAck> = (mysql, { message, atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  const io = completeLocalWrite(next, message, atUs, effects);
  if (io !== null) onWriteComplete(next, io, atUs, effects);
  return [next, effects];
};

/** Handles the standby's ack, which completes all five steps of a mirrored write. */
export const onStandbyWriteAck: MysqlRule<StandbyWriteAck> = (mysql, { message, atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  const io = completeStandbyWrite(next, message, atUs, effects);
  if (io === null) return [mysql, NO_EFFECTS];
  onWriteComplete(next, io, atUs, effects);
  return [next, effects];
};

/**
 * Marks the standby as lost when its ack times out. Writes then complete in the active instance's
 * zone alone.
 */
export const onStandbyTimeout: MysqlRule<Signal<'GIVE_UP'>> = (mysql, { atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  restartResync(next, atUs, effects);
  return [next, effects];
};

/** Goes on without the standby, which must resync before it may take over. */
export function restartResync(
  mysql: Mutable<MysqlInstance>,
  atUs: Micros,
  effects: Effect[],
): void {
  const prepare: PrepareMessage = { type: 'PREPARE', round: ++mysql.resyncRound, term: mysql.term };
  effects.push(
    send(mysql.setup.peer, prepare),
    reportToMonitor({ type: 'PEER_STATUS', isCurrent: false }),
  );
  mysql.isReadingCopy = false;
  stopWaitingForStandby(mysql, 'lost', atUs, effects);
}

/**
 * Stops waiting for the standby's acks until it is in sync again, and completes the writes that
 * were waiting only for the standby.
 */
export function stopWaitingForStandby(
  mysql: Mutable<MysqlInstance>,
  standby: 'lost' | 'resyncing',
  atUs: Micros,
  effects: Effect[],
): void {
  mysql.standby = standby;
  for (const io of completeWritesWithoutStandby(mysql, atUs, effects))
    onWriteComplete(mysql, io, atUs, effects);
}

/** Continues the group commit, flush or checkpoint that a completed write belongs to. */
function onWriteComplete(
  mysql: Mutable<MysqlInstance>,
  { block }: PendingBlockWrite,
  atUs: Micros,
  effects: Effect[],
): void {
  switch (block.kind) {
    case 'redo':
    case 'metadata':
    case 'binlog':
      advanceGroupCommit(mysql, atUs, effects);
      if (mysql.flush?.awaitsBinlog) continueFlush(mysql, atUs, effects);
      schedulePurge(mysql, effects);
      wakeSessions(mysql, effects);
      return;
    case 'double-write':
      continueFlush(mysql, atUs, effects);
      return;
    case 'page':
      if (completePageWrite(mysql)) writeCheckpoint(mysql, atUs, effects);
      return;
    case 'checkpoint':
      onCheckpointWritten(mysql, block.lsn, effects);
      return;
    case 'erase':
    case 'copy':
      return;
  }
}

/** Starts a flush of dirty pages when the flush timer fires. */
export const onFlushDue: MysqlRule<Signal<'FLUSH'>> = (mysql, { atUs }) => {
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  startFlush(next, atUs, effects);
  return [next, effects];
};
