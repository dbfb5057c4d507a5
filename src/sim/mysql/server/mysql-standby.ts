import { forEachEntry, get, remove } from '../../database/sorted-map.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import { storedPageCount } from '../blocks.ts';
import type {
  FullReadReply,
  ResyncMessage,
  RoleReply,
  RoleRequest,
  StandbyWriteAck,
  StandbyWriteRequest,
  WriteBlockAck,
} from '../messages.ts';
import { cloneInstance, type MysqlInstance, type PendingBlockWrite } from './mysql.ts';
import { sendBlockToVolume, writeBlock } from './mysql-io.ts';
import { requestVolumeRead } from './mysql-reads.ts';
import { stopWaitingForStandby } from './mysql-writes.ts';

/** Signs of life come ten times as often as their absence is noticed. */
const HEARTBEATS_PER_TIMEOUT = 10;
const ROLE_REQUEST_INTERVAL_US = 1_000_000;
/** What it takes to copy one page to a volume that has missed writes (protocol choice). */
const COPY_PAGE_US = 500;

/** Step 4: a block from the active instance is written to the standby's own volume, which mirrors it (5). */
export function onStandbyWriteRequest(
  mysql: MysqlInstance,
  { message, atUs }: Delivery<StandbyWriteRequest>,
): RuleResult<MysqlInstance> {
  const { io, block } = message;
  const effects = [...armFailoverTimer(mysql)];
  const next = cloneInstance(mysql);
  writeBlock(next, block, atUs, effects, io);
  return [next, effects];
}

/** Steps 4 and 5 are done: the active instance is told, and only then is the write complete. */
export function ackStandbyWrite(
  mysql: MysqlInstance,
  { message }: Delivery<WriteBlockAck>,
): RuleResult<MysqlInstance> {
  const io = get(mysql.pendingWrites, message.io);
  if (io === undefined) return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.pendingWrites = remove(mysql.pendingWrites, io.id);
  return [next, [send(mysql.setup.peer, standbyAckFor(io, message))]];
}

function standbyAckFor(
  { block, activeIoId, startedUs }: PendingBlockWrite,
  { persistedUs, mirroredUs }: WriteBlockAck,
): StandbyWriteAck | Signal<'READY' | 'SYNCED'> {
  if (block.kind === 'erase') return signal('READY');
  if (block.kind === 'copy') return signal('SYNCED');
  return { type: 'STAGED', io: activeIoId ?? 0, arrivedUs: startedUs, persistedUs, mirroredUs };
}

/** The active instance lives: the moment at which this one takes over is put off. */
export const resetFailoverTimer = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  armFailoverTimer(mysql),
];

const armFailoverTimer = ({ setup }: MysqlInstance): readonly Effect[] => [
  arm('watch', setup.failoverTimeoutUs, signal('SILENCE')),
];

/** A sign of life, so that nobody takes over from an instance that has nothing to write. */
export const onHeartbeatDue = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  heartbeatEffects(mysql),
];

/** The sign of life, and the timer of the next. */
export const heartbeatEffects = ({ setup }: MysqlInstance): readonly Effect[] => [
  send(setup.peer, signal('HEARTBEAT')),
  arm('heartbeat', Math.ceil(setup.failoverTimeoutUs / HEARTBEATS_PER_TIMEOUT), signal('BEAT')),
];

/** Power is back, but the other one may have taken over since: it is asked, again and again. */
export const retryRoleRequest = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  roleRequestEffects(mysql),
];

/** Who one is and in which term, said to the other instance, again and again until that answers. */
export function roleRequestEffects({ setup, role, term }: MysqlInstance): readonly Effect[] {
  const hello: RoleRequest = { type: 'HELLO', role, term };
  return [send(setup.peer, hello), arm('hello', ROLE_REQUEST_INTERVAL_US, signal('SAY_HELLO'))];
}

/** Asked by the other one who has just come back. */
export function replyToRoleRequest(
  mysql: MysqlInstance,
  { message }: Delivery<RoleRequest>,
): RuleResult<MysqlInstance> {
  const outranksPeer = message.role === 'standby' || message.term < mysql.term;
  const staysActive = mysql.role === 'active' && outranksPeer;
  const role: RoleReply = { type: 'ROLE', role: staysActive ? 'standby' : 'active' };
  return [mysql, [send(mysql.setup.peer, role)]];
}

/** The same, while open: the standby has missed something, so it gets everything anew. */
export function readmitStandby(
  mysql: MysqlInstance,
  delivery: Delivery<RoleRequest>,
): RuleResult<MysqlInstance> {
  const [, effects] = replyToRoleRequest(mysql, delivery);
  const next = cloneInstance(mysql);
  const allEffects: Effect[] = [...effects, send(mysql.setup.peer, signal('PREPARE'))];
  stopWaitingForStandby(next, 'lost', delivery.atUs, allEffects);
  return [next, allEffects];
}

/** What is on the standby's volumes is out of date: it says so there before anything newer arrives. */
export function prepareForResync(
  mysql: MysqlInstance,
  { atUs }: Delivery<Signal<'PREPARE'>>,
): RuleResult<MysqlInstance> {
  const effects: Effect[] = [disarm('*')];
  const next = cloneInstance(mysql);
  next.role = 'standby';
  next.pendingWrites = null;
  writeBlock(next, { kind: 'erase' }, atUs, effects, 0);
  return [next, effects];
}

/** The standby is ready: every new block goes to it as well, and the volume as it is now follows. */
export function startResync(
  mysql: MysqlInstance,
  { atUs }: Delivery<Signal<'READY'>>,
): RuleResult<MysqlInstance> {
  const effects: Effect[] = [requestVolumeRead(mysql, { kind: 'all' })];
  const next = cloneInstance(mysql);
  stopWaitingForStandby(next, 'resyncing', atUs, effects);
  next.unconfirmed = [];
  return [next, effects];
}

/** The volume's content goes to the standby, which takes its time to write it all. */
export function sendResyncCopy(
  mysql: MysqlInstance,
  { message }: Delivery<FullReadReply>,
): RuleResult<MysqlInstance> {
  const sync: ResyncMessage = { type: 'SYNC', store: message.store };
  return [mysql, [send(mysql.setup.peer, sync)]];
}

/** The whole content of the other's volume, which takes its time to carry over. */
export function receiveResyncCopy(
  mysql: MysqlInstance,
  { message }: Delivery<ResyncMessage>,
): RuleResult<MysqlInstance> {
  const delayUs = Math.max(1, storedPageCount(message.store)) * COPY_PAGE_US;
  return [mysql, [arm('copy', delayUs, { ...message, type: 'COPIED' })]];
}

/** Everything has been carried over: it is written beside what was staged meanwhile. */
export function writeResyncCopy(
  mysql: MysqlInstance,
  { message, atUs }: Delivery<Omit<ResyncMessage, 'type'> & Signal<'COPIED'>>,
): RuleResult<MysqlInstance> {
  const { store } = message;
  const effects: Effect[] = [];
  const next = cloneInstance(mysql);
  writeBlock(next, { kind: 'copy', store }, atUs, effects, 0);
  return [next, effects];
}

/** From now on a write is complete only when the standby has it, too. */
export function markStandbyInSync(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  if (mysql.standby !== 'resyncing') return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.standby = 'in sync';
  const effects: Effect[] = [];
  if (mysql.unconfirmed.length === 0) effects.push(send(mysql.setup.peer, signal('IN_SYNC')));
  return [next, effects];
}

/**
 * A block is confirmed that nobody waited for: it was written while the standby was given everything. With
 * the last of them the standby has all that any client was told of, and may take over from now on.
 */
export function onResyncWriteAck(
  mysql: MysqlInstance,
  { message }: Delivery<StandbyWriteAck>,
): RuleResult<MysqlInstance> {
  const remaining = mysql.unconfirmed.filter((io) => io !== message.io);
  if (remaining.length === mysql.unconfirmed.length) return [mysql, NO_EFFECTS];
  const next = cloneInstance(mysql);
  next.unconfirmed = remaining;
  const isLast = remaining.length === 0 && mysql.standby === 'in sync';
  return [next, isLast ? [send(mysql.setup.peer, signal('IN_SYNC'))] : NO_EFFECTS];
}

/** The volume is back: what it has not answered is sent again. */
export function resendPendingIo(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const effects: Effect[] = [];
  forEachEntry(mysql.pendingWrites, (id, { block, local }) => {
    if (local === null) effects.push(sendBlockToVolume(mysql, id, block));
  });
  for (const { page } of mysql.pendingReads)
    effects.push(requestVolumeRead(mysql, { kind: 'page', page }));
  return [mysql, effects];
}
