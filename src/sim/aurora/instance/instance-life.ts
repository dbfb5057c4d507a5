import { emptyCache } from '../../database/pages/page-cache.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query } from '../messages/messages.ts';
import type { Crash } from '../messages/messages-faults.ts';
import type { Launch, Register, Role, TakeOver } from '../messages/recovery-messages.ts';
import { disconnected, refusedAt } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { newReplica, type Replica, type ReplicaSession } from '../replica/replica.ts';
import { abandonReads } from '../replica/replica-sessions.ts';
import { requestStreamAttach } from '../replica/replica-stream.ts';
import { newSession } from '../replica/replica-transactions.ts';
import { CONTROL } from '../volume/topology.ts';
import type { Writer } from '../writer/writer.ts';
import { lazyWriterForwarding } from '../writer/writer-forwarding.ts';
import { heartbeatSoon } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { cacheOf, cacheSurvives, withSurvivingCache } from './surviving-cache.ts';

const LOST_WRITER =
  'The connection to the writer was lost. If a commit was in progress, its outcome is unknown.';
const NO_WRITER = 'The writer is unavailable. Read from a replica, or try again later.';
const LOST_READER = 'The connection to the replica was lost. Run the statement again.';
const NO_READER = 'This replica is unavailable. Read from another instance, or try again later.';

/** From power to asking which part to play (protocol choice). */
const BOOT_US = 100_000;
/** An instance that asked and heard nothing asks again. */
const REGISTER_AGAIN_US = 500_000;

/** Nobody serves at the endpoint: the statement was not run. */
export const refuse = (instance: Instance, { message }: Delivery<Query>): RuleResult<Instance> => [
  instance,
  [refusedAt(message.session, instance.role === 'writer' ? NO_WRITER : NO_READER, 'not-serving')],
];

/**
 * Everything an instance knows is memory; the volume keeps what matters (SIGMOD'18 §2.4). Clients that
 * waited see their connections end.
 */
export function crash(instance: Instance, { message }: Delivery<Crash>): RuleResult<Instance> {
  const [stopped, clientEffects] = emptied(instance);
  const next = message.engineOnly ? withSurvivingCache(stopped, instance) : stopped;
  const cacheInfo = message.engineOnly && { cachedPages: cacheOf(next).size };
  const down = note({ type: 'instance', instance: instance.id, state: 'down', ...cacheInfo });
  return [next, [disarm('*'), down, ...clientEffects]];
}

/** The instance without its memory, and its clients without their connections. */
export function emptied(instance: Instance): RuleResult<Instance> {
  return instance.role === 'writer' ? emptiedWriter(instance) : emptiedReader(instance);
}

/** Its numbers stay as they were last known: nobody asks it any more, but they can be looked at. */
function emptiedWriter(writer: Writer): RuleResult<Instance> {
  const effects: Effect[] = [];
  const waiting = new Set(
    [...writer.commits, ...writer.statusQueries].map(({ session }) => session),
  );
  forEachEntry(writer.db.sessions, (id, { work }) => {
    if (id > 0 && (work !== null || waiting.has(id))) effects.push(disconnected(id, LOST_WRITER));
  });
  if (writer.forwarded.length > 0) lazyWriterForwarding.module.relayStop(writer, effects);
  const cache = emptyCache(writer.db.cache.capacity);
  return [
    {
      ...writer,
      recovery: null,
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

function emptiedReader(before: Replica): RuleResult<Instance> {
  const [replica, clientEffects] = abandonReads(before, LOST_READER);
  const cache = emptyCache(replica.cache.capacity);
  const queue = AppendLog.empty<never>();
  const sessions = replica.sessions.filter(({ lost }) => lost).map(reconnected);
  return [{ ...replica, cache, queue, sessions, early: [], feedbackDue: false }, clientEffects];
}

/** A new connection in place of one that was inside a transaction. */
const reconnected = ({ id, database, view }: ReplicaSession): ReplicaSession => ({
  ...newSession(id, database, view),
  lost: true,
});

/** Power is back: the process starts. */
export const restart = (instance: Instance): RuleResult<Instance> => booting(instance, BOOT_US, []);

/** Creating a new instance takes much longer than restarting one. */
export const launch = (
  instance: Instance,
  { message }: Delivery<TakeOver | Launch>,
): RuleResult<Instance> => booting(instance, message.launchUs, []);

/** Its claim to the volume was refused: it asks anew which part it plays. */
export function standBack(instance: Instance): RuleResult<Instance> {
  const [next, clientEffects] = emptied(instance);
  return booting(next, 0, [disarm('*'), ...clientEffects]);
}

function booting(instance: Instance, inUs: Micros, effects: Effect[]): RuleResult<Instance> {
  const cachedPages = cacheOf(instance).size;
  const cacheInfo = cacheSurvives(instance) && cachedPages > 0 && { cachedPages };
  return [
    { ...instance, boot: instance.boot + 1 },
    [
      ...effects,
      note({ type: 'instance', instance: instance.id, state: 'restarting', ...cacheInfo }),
      arm('boot', inUs, signal('REGISTER_DUE')),
      ...heartbeatSoon(instance),
    ],
  ];
}

/** It cannot know who is the writer by now: the control plane does. */
export function register(
  instance: Instance,
  _: Delivery<Signal<'REGISTER_DUE'>>,
): RuleResult<Instance> {
  const { id, boot } = instance;
  const message: Register = { type: 'REGISTER', instance: id, boot };
  return [
    instance,
    [send(CONTROL, message), arm('boot', REGISTER_AGAIN_US, signal('REGISTER_DUE'))],
  ];
}

/** Somebody else is the writer: this instance reads along, whatever it was before. */
export function becomeReader(
  instance: Instance,
  { message }: Delivery<Role>,
): RuleResult<Instance> {
  const { writer, epoch } = message;
  const reader = instance.role === 'replica' ? instance : readerOf(instance);
  const effects: Effect[] = [disarm('boot')];
  const [next, attachEffects] = requestStreamAttach({ ...reader, writer, epoch });
  return [next, [...effects, ...attachEffects]];
}

function readerOf(writer: Writer): Replica {
  const { id, settings, boot, ranges, nextRequest, volume, groups, counters } = writer;
  const fresh = newReplica({
    role: 'replica',
    id,
    writer: id,
    lsn: volume.vdl,
    settings,
    warm: [],
    groups: [...groups],
  });
  return { ...fresh, boot, ranges, nextRequest, commits: counters.commits };
}
