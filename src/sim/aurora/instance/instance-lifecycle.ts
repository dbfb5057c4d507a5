import { emptyCache } from '../../database/pages/page-cache.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import { FIRST_POOL_SESSION } from '../../database/statements/connections.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { CrashMessage } from '../messages/messages-faults.ts';
import type {
  LaunchInstanceMessage,
  RegisterInstanceRequest,
  RoleAssignmentMessage,
  TakeoverRequest,
} from '../messages/recovery-messages.ts';
import { replyWithDisconnect, replyWithRefusal } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { newReplica, type Replica, type ReplicaSession } from '../replica/replica.ts';
import { abortReplicaTransactions } from '../replica/replica-abort.ts';
import { requestStreamAttach } from '../replica/replica-stream.ts';
import { newReplicaSession } from '../replica/replica-transactions.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import { notifyReplicasOfStop } from '../writer/forwarded-sessions.ts';
import type { Writer } from '../writer/writer.ts';
import { scheduleHeartbeat } from './heartbeat.ts';
import type { Instance, InstanceRule } from './instance.ts';
import { bufferCacheOf, cacheSurvivesRestart, withSurvivingCache } from './surviving-cache.ts';

const WRITER_LOST_ERROR =
  'The connection to the writer was lost. If a commit was in progress, its outcome is unknown.';
const WRITER_UNAVAILABLE_ERROR =
  'The writer is unavailable. Read from a replica, or try again later.';
const REPLICA_LOST_ERROR = 'The connection to the replica was lost. Run the statement again.';
const REPLICA_UNAVAILABLE_ERROR =
  'This replica is unavailable. Read from another instance, or try again later.';

/** The time from power-on until the instance registers with the control plane (protocol choice). */
export const BOOT_US = 100_000;
/** The interval at which an unanswered registration is resent. */
const REGISTER_RETRY_US = 500_000;

export type RegisterTimer = Signal<'REGISTER_DUE'> & Pick<RegisterInstanceRequest, 'startingUs'>;

/** Refuses a statement, without running it, because the instance is not serving queries. */
export const refuseQuery: InstanceRule<QueryMessage> = (instance, { message }) => [
  instance,
  [
    replyWithRefusal(
      message.session,
      instance.role === 'writer' ? WRITER_UNAVAILABLE_ERROR : REPLICA_UNAVAILABLE_ERROR,
      'not-serving',
    ),
  ],
];

/**
 * Crashes an instance. It loses its in-memory state, since all durable state is in the volume
 * (SIGMOD'18 §2.4), and waiting clients are disconnected. The buffer cache can survive if only the
 * database engine crashed.
 */
export const crashInstance = (instance: Instance, { message }: Delivery<CrashMessage>) =>
  stopInstance(instance, message.engineOnly);

export function stopInstance(instance: Instance, engineOnly = false): RuleResult<Instance> {
  const [stopped, clientEffects] = clearVolatileState(instance);
  const next = engineOnly ? withSurvivingCache(stopped, instance) : stopped;
  const cacheInfo = engineOnly && { cachedPages: bufferCacheOf(next).size };
  const down = note({ type: 'instance', instance: instance.id, state: 'down', ...cacheInfo });
  return [next, [disarm('*'), down, ...clientEffects]];
}

/** Discards the instance's in-memory state and disconnects its waiting clients. */
export function clearVolatileState(instance: Instance): RuleResult<Instance> {
  return instance.role === 'writer' ? clearWriterState(instance) : clearReplicaState(instance);
}

/**
 * Clears a writer's in-memory state, but keeps its last LSNs and counters so that they can still be
 * displayed.
 */
function clearWriterState(writer: Writer): RuleResult<Instance> {
  const effects: Effect[] = [];
  const waiting = new Set(
    [...writer.commits, ...writer.statusQueries].map(({ session }) => session),
  );
  forEachEntry(writer.db.sessions, (id, { work }) => {
    if (id > 0 && (work !== null || waiting.has(id)))
      effects.push(replyWithDisconnect(id, WRITER_LOST_ERROR));
  });
  if (writer.forwarded.length > 0) notifyReplicasOfStop(writer, effects);
  const cache = emptyCache(writer.db.cache.capacity);
  return [
    {
      ...writer,
      recovery: null,
      ...(writer.recovery && { claimedEpoch: writer.recovery.expectedEpoch + 1 }),
      commits: AppendLog.empty(),
      db: { ...writer.db, cache, sessions: null, locks: null, waiting: [] },
      reads: [],
      stalled: [],
      statusQueries: [],
      outbox: [],
    },
    effects,
  ];
}

function clearReplicaState(before: Replica): RuleResult<Instance> {
  const [replica, clientEffects] = abortReplicaTransactions(before, REPLICA_LOST_ERROR);
  const cache = emptyCache(replica.cache.capacity);
  const queue = AppendLog.empty<never>();
  const sessions = replica.sessions.filter(({ txnLost }) => txnLost).map(replaceLostSession);
  // A pool never reconnects with the same session ID, so its settings need not be kept.
  const forwardingSessions = replica.forwardingSessions.filter(({ id }) => id < FIRST_POOL_SESSION);
  return [
    {
      ...replica,
      cache,
      queue,
      sessions,
      forwardingSessions,
      outOfOrder: [],
      feedbackArmed: false,
    },
    clientEffects,
  ];
}

/**
 * Returns a fresh session to replace one whose transaction was lost. `txnLost` is set so that the
 * client's next statement still reports the loss.
 */
const replaceLostSession = ({ id, database, view }: ReplicaSession): ReplicaSession => ({
  ...newReplicaSession(id, database, view),
  txnLost: true,
});

/** Starts booting an instance that has stopped. */
export const restartInstance = (instance: Instance): RuleResult<Instance> =>
  startBoot(instance, BOOT_US, []);

export const creationLeftUs = (instance: Instance, atUs: Micros): Micros =>
  instance.role === 'replica' ? instance.createdUs - atUs : 0;

/** Starts booting a killed instance, which lasts at least until its creation would have ended. */
export const restoreInstance: InstanceRule = (instance, { atUs }) =>
  startBoot(instance, Math.max(BOOT_US, creationLeftUs(instance, atUs)), []);

const skipsNoRestart = ({ settings }: Instance): boolean =>
  engineHasRule(settings.engine, 'no promotion skips its restart');

/** Boots a newly created instance, which takes much longer than a restart. */
export const launchInstance: InstanceRule<TakeoverRequest | LaunchInstanceMessage> = (
  instance,
  { message: { launchUs }, atUs },
) => {
  const next = { ...instance, ...(skipsNoRestart(instance) && { createdUs: atUs + launchUs }) };
  return startBoot(next, launchUs, []);
};

function armRegistration(instance: Instance, delayUs: Micros, elapsedUs = 0): Effect {
  const timer: RegisterTimer = {
    type: 'REGISTER_DUE',
    ...(skipsNoRestart(instance) && { startingUs: elapsedUs + delayUs }),
  };
  return arm('boot', delayUs, timer);
}

/**
 * Restarts an instance whose volume claim was refused, so that it requests its role from the
 * control plane again.
 */
export function restartAfterRefusedClaim(instance: Instance): RuleResult<Instance> {
  const [next, clientEffects] = clearVolatileState(instance);
  return startBoot(next, 0, [disarm('*'), ...clientEffects]);
}

export function startBoot(
  instance: Instance,
  delayUs: Micros,
  effects: Effect[],
): RuleResult<Instance> {
  const cachedPages = bufferCacheOf(instance).size;
  const cacheInfo = cacheSurvivesRestart(instance) && cachedPages > 0 && { cachedPages };
  return [
    { ...instance, boot: instance.boot + 1 },
    [
      ...effects,
      note({ type: 'instance', instance: instance.id, state: 'restarting', ...cacheInfo }),
      armRegistration(instance, delayUs),
      ...scheduleHeartbeat(instance),
    ],
  ];
}

/**
 * Asks the control plane which instance is the writer, since that may have changed while this one
 * was down. Retries until it gets a response.
 */
export const registerWithControlPlane: InstanceRule<RegisterTimer> = (
  instance,
  { message: timer },
) => {
  const { id, boot } = instance;
  const message: RegisterInstanceRequest = { ...timer, type: 'REGISTER', instance: id, boot };
  return [
    instance,
    [
      send(CONTROL_PLANE_ID, message),
      armRegistration(instance, REGISTER_RETRY_US, timer.startingUs),
    ],
  ];
};

/** Makes the instance a replica of the given writer, regardless of its previous role. */
export const becomeReplica: InstanceRule<RoleAssignmentMessage> = (instance, { message }) => {
  const { writer, epoch } = message;
  const replica = toReplica(instance);

  const [next, attachEffects] = requestStreamAttach({ ...replica, writer, epoch });
  return [next, [disarm('boot'), ...attachEffects]];
};

export function toReplica(instance: Instance): Replica {
  if (instance.role === 'replica') return instance;
  const { id, settings, boot, ranges, nextRequest, volume, groups, counters } = instance;
  const fresh = newReplica({
    role: 'replica',
    id,
    writer: id,
    lsn: volume.vdl,
    settings,
    warmPages: [],
    groups: [...groups],
  });
  return { ...fresh, boot, ranges, nextRequest, commits: counters.commits };
}
