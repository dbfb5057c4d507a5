import { forEachEntry, get, remove } from '../../database/sorted-map.ts';
import {
  arm,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import { storedPageCount } from '../blocks.ts';
import { takeoverTimesOf } from '../config.ts';
import type {
  FullReadReply,
  PrepareMessage,
  ResyncMessage,
  ResyncStep,
  RoleReply,
  RoleRequest,
  StandbyWriteAck,
  StandbyWriteRequest,
  WriteBlockAck,
} from '../messages.ts';
import { reportToMonitor } from '../monitor-reports.ts';
import type { MysqlRule } from './mysql.ts';
import { cloneInstance, type MysqlInstance, type PendingBlockWrite } from './mysql.ts';
import { sendBlockToVolume, writeBlock } from './mysql-io.ts';
import { requestVolumeRead } from './mysql-reads.ts';
import { restartResync, stopWaitingForStandby } from './mysql-writes.ts';

const ROLE_REQUEST_INTERVAL_US = 1_000_000;
/** The time to copy one page during a standby resync (protocol choice). */
const COPY_PAGE_US = 500;

/**
 * Writes a block from the active instance to the standby's own volume (step 4), which copies it to
 * its mirror (step 5).
 */
export const onStandbyWriteRequest: MysqlRule<StandbyWriteRequest> = (mysql, { message, atUs }) => {
  const { io, block } = message;
  // Like Aurora's control plane, the standby counts only heartbeats. Older engines count writes too.
  const effects = mysql.config.takeover ? [] : [armFailoverTimer(mysql)];
  const next = cloneInstance(mysql);
  writeBlock(next, block, atUs, effects, io);
  return [next, effects];
};

/**
 * Acknowledges a block to the active instance once steps 4 and 5 are done. The mirrored write is
 * complete only when this ack arrives.
 */
export const ackStandbyWrite: MysqlRule<WriteBlockAck> = (mysql, { message }) => {
  const io = get(mysql.pendingWrites, message.io);
  if (io === undefined) return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.pendingWrites = remove(mysql.pendingWrites, io.id);
  return [next, [send(mysql.setup.peer, standbyAckFor(io, message, mysql.resyncRound))]];
};

function standbyAckFor(
  { block, activeIoId, startedUs }: PendingBlockWrite,
  { persistedUs, mirroredUs }: WriteBlockAck,
  round: number,
): StandbyWriteAck | ResyncStep<'READY' | 'SYNCED'> {
  if (block.kind === 'erase') return { type: 'READY', round };
  if (block.kind === 'copy') return { type: 'SYNCED', round };
  return { type: 'STAGED', io: activeIoId ?? 0, arrivedUs: startedUs, persistedUs, mirroredUs };
}

/** Restarts the standby's failover timeout, because the active instance is known to be alive. */
export const resetFailoverTimer = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  [armFailoverTimer(mysql)],
];

const armFailoverTimer = ({ config }: MysqlInstance): Effect =>
  arm('watch', takeoverTimesOf(config).silenceUs, signal('SILENCE'));

/**
 * Sends a periodic heartbeat, so that the standby does not mistake an idle instance for a failed
 * one.
 */
export const onHeartbeatDue = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  heartbeatEffects(mysql),
];

export const heartbeatEffects = ({ setup, config }: MysqlInstance): readonly Effect[] => [
  send(setup.peer, signal('HEARTBEAT')),
  arm('heartbeat', takeoverTimesOf(config).heartbeatUs, signal('BEAT')),
];

/**
 * Sends this instance's role and term to its peer, and schedules a retry. A restarted instance must
 * wait for a reply, because its peer may have been promoted during the outage.
 */
export function requestRole(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const hello: RoleRequest = { type: 'HELLO', role: mysql.role, term: mysql.term };
  const wanted = reportToMonitor({ type: 'ROLE_WANTED', id: mysql.setup.id });
  return [mysql, [send(mysql.setup.peer, hello), scheduleRoleRequest(), wanted]];
}

export const scheduleRoleRequest = (): Effect =>
  arm('hello', ROLE_REQUEST_INTERVAL_US, signal('SAY_HELLO'));

/**
 * Replies to a restarted peer with the role it must take. The peer becomes the standby only if this
 * instance is active and outranks it, meaning that the peer was already a standby or has an older
 * term.
 */
export const replyToRoleRequest: MysqlRule<RoleRequest> = (mysql, { message }) => {
  const outranksPeer = message.role === 'standby' || message.term < mysql.term;
  const staysActive = mysql.role === 'active' && outranksPeer;
  const role: RoleReply = { type: 'ROLE', role: staysActive ? 'standby' : 'active' };
  return [mysql, [send(mysql.setup.peer, role)]];
};

/**
 * Handles a role request while this instance is open. The restarted peer may have missed writes, so
 * this also starts a full resync.
 */
export const readmitStandby: MysqlRule<RoleRequest> = (mysql, delivery) => {
  const effects = [...replyToRoleRequest(mysql, delivery)[1]];
  const next = cloneInstance(mysql);
  restartResync(next, delivery.atUs, effects);
  return [next, effects];
};

/** Prepares the standby for a resync by erasing its stale volume before any new blocks arrive. */
export const prepareForResync: MysqlRule<PrepareMessage> = (mysql, { message, atUs }) => {
  const effects: Effect[] = [disarm('*')];
  const next = cloneInstance(mysql);
  next.role = 'standby';
  next.term = message.term;
  next.resyncRound = message.round;
  next.pendingWrites = null;
  writeBlock(next, { kind: 'erase' }, atUs, effects, 0);
  return [next, effects];
};

/**
 * Starts a resync once the standby has erased its volume. The active instance forwards every new
 * block from this point, and reads its own volume to send a full copy.
 */
export const startResync: MysqlRule<ResyncStep<'READY'>> = (mysql, { atUs }) => {
  const effects: Effect[] = [requestVolumeRead(mysql, { kind: 'all' })];
  const next = cloneInstance(mysql);
  stopWaitingForStandby(next, 'resyncing', atUs, effects);
  next.unconfirmed = [];
  next.isReadingCopy = true;
  return [next, effects];
};

/** Sends the full copy of the active instance's volume to the standby. */
export const sendResyncCopy: MysqlRule<FullReadReply> = (mysql, { message }) => {
  if (!mysql.isReadingCopy) return [mysql, NO_EFFECTS];
  const sync: ResyncMessage = { type: 'SYNC', round: mysql.resyncRound, store: message.store };
  return [{ ...mysql, isReadingCopy: false }, [send(mysql.setup.peer, sync)]];
};

/**
 * Receives the full copy on the standby, and simulates the transfer time with a delay of
 * `COPY_PAGE_US` per page.
 */
export const receiveResyncCopy: MysqlRule<ResyncMessage> = (mysql, { message }) => {
  const delayUs = Math.max(1, storedPageCount(message.store)) * COPY_PAGE_US;
  return [mysql, [arm('copy', delayUs, { ...message, type: 'COPIED' })]];
};

/**
 * Writes the transferred copy to the standby's volume, which merges it with the blocks forwarded in
 * the meantime.
 */
export const writeResyncCopy: MysqlRule<Omit<ResyncMessage, 'type'> & Signal<'COPIED'>> = (
  mysql,
  { message, atUs },
) => {
  const { store } = message;
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  writeBlock(next, { kind: 'copy', store }, atUs, effects, 0);
  return [next, effects];
};

/**
 * Marks the standby as in sync after it has stored the full copy. Subsequent writes wait for its
 * ack.
 */
export function markStandbyInSync(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  if (mysql.standby !== 'resyncing') return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.standby = 'in sync';
  return [next, mysql.unconfirmed.length === 0 ? confirmInSync(mysql) : NO_EFFECTS];
}

function confirmInSync({ setup, resyncRound: round }: MysqlInstance): readonly Effect[] {
  const inSync: ResyncStep<'IN_SYNC'> = { type: 'IN_SYNC', round };
  return [send(setup.peer, inSync), reportToMonitor({ type: 'PEER_STATUS', isCurrent: true })];
}

/**
 * Handles the standby's ack for a block that was forwarded asynchronously during the resync. After
 * the last such ack, the standby has every acknowledged commit and becomes eligible for failover.
 */
export const onResyncWriteAck: MysqlRule<StandbyWriteAck> = (mysql, { message }) => {
  const remaining = mysql.unconfirmed.filter((io) => io !== message.io);
  if (remaining.length === mysql.unconfirmed.length) return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.unconfirmed = remaining;
  const isLast = remaining.length === 0 && mysql.standby === 'in sync';
  return [next, isLast ? confirmInSync(mysql) : NO_EFFECTS];
};

/** Resends the unacknowledged reads and writes after the volume restarts. */
export function resendPendingIo(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const effects: Effect[] = [];
  forEachEntry(mysql.pendingWrites, (id, { block, local }) => {
    if (local === null) effects.push(sendBlockToVolume(mysql, id, block));
  });
  for (const { page } of mysql.pendingReads)
    effects.push(requestVolumeRead(mysql, { kind: 'page', page }));
  // Released runs, which have no healing, keep a resync that never ends.
  if (mysql.isReadingCopy && mysql.config.healing)
    effects.push(requestVolumeRead(mysql, { kind: 'all' }));
  return [mysql, effects];
}
