import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import type { ActorId, Delivery } from '../../engine/effect.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type { QueryReply } from '../messages/messages.ts';
import type {
  ConnectionTimer,
  DnsAnswer,
  LinkMessage,
  ResumeRequestTimer,
} from '../messages/messages-application.ts';
import {
  type Application,
  type ApplicationInput,
  type Connection,
  closeSocket,
  type Handler,
  newApplication,
  openSocketsOf,
  type Step,
  stepRule,
} from './application.ts';
import {
  expireConnection,
  failConnectionAttempt,
  fillSlot,
  onDnsAnswer,
  onHandshakeReply,
} from './pool.ts';
import {
  abortStatement,
  dispatchRequests,
  onStatementReply,
  resumeRequest,
  scheduleNextRequest,
  startRequest,
} from './requests.ts';
import {
  closeUnansweredMonitor,
  learnInstance,
  monitorHosts,
  onProbeReply,
  scheduleHostMonitoring,
  searchForWriter,
  suspectWriter,
} from './topology-driver.ts';

type SlotDelivery<Type extends string> = Delivery<ConnectionTimer<Type>>;

type ApplicationEvent =
  | Delivery<QueryReply>
  | Delivery<DnsAnswer>
  | Delivery<ResumeRequestTimer>
  | Delivery<LinkMessage<'LINK_LOST'>>
  | Delivery<LinkMessage<'LINK_RESTORED'>>
  | SlotDelivery<'RECONNECT'>
  | SlotDelivery<'REPLY_TIMEOUT'>
  | SlotDelivery<'LIFETIME_OVER'>
  | SignalDelivery<'START' | 'NEXT_REQUEST' | 'ACQUIRE_TIMEOUT'>
  | SignalDelivery<'MONITOR_HOSTS' | 'WRITER_LOST' | 'SEARCH_AGAIN' | 'WRITER_FOUND'>;

/** Creates a transition that runs `handle` and then gives free connections to waiting requests. */
const run = <D extends Delivery>(handle: Handler<D>) => ({
  actions: ruleAction(
    stepRule<D>((step, message, from) => {
      handle(step, message, from);
      dispatchRequests(step);
    }),
  ),
});

const runOnSlot = <Type extends string>(handle: (step: Step, connection: Connection) => void) =>
  run<SlotDelivery<Type>>((step, { slot }) => {
    const connection = step.app.connections[slot];
    if (connection) handle(step, connection);
  });

function start(step: Step): void {
  scheduleNextRequest(step);
  for (const connection of step.app.connections) fillSlot(step, connection);
  if (step.app.config.driver === 'plain') return;
  searchForWriter(step);
  scheduleHostMonitoring(step);
}

/**
 * Passes a reply to the connection that owns its session. As in TCP, data that arrives for a closed
 * socket resets it, which ends a session whose COM_QUIT came too early to take effect.
 */
function onReply(step: Step, reply: QueryReply, instance: ActorId): void {
  const { connections, topology } = step.app;
  const { session, lost, refused } = reply;
  const monitor = topology.monitors.find((each) => each.session === session);
  const connection = connections.find(({ socket }) => socket?.session === session);
  if (monitor) onProbeReply(step, monitor, reply);
  else if (connection) {
    if (lost || refused !== null) suspectWriter(step, instance);
    if (connection.phase === 'busy') onStatementReply(step, connection, reply);
    else if (connection.phase !== 'idle') onHandshakeReply(step, connection, reply);
  } else if (session !== null && refused === null) closeSocket(step, { instance, session });
}

/** Gives up on the reply that a connection is waiting for. */
function abandonReply(step: Step, connection: Connection, reason: 'timed-out' | 'broken'): void {
  if (connection.socket === null || connection.phase === 'idle') return;
  suspectWriter(step, connection.socket.instance);
  if (connection.phase === 'busy') abortStatement(step, connection, reason);
  else failConnectionAttempt(step, connection, true);
}

function onLinkLost({ app }: Step, { instance }: LinkMessage<'LINK_LOST'>): void {
  const affected = openSocketsOf(app).filter((socket) => socket.instance === instance);
  app.stranded = [...app.stranded, ...affected];
}

/**
 * Stands in for TCP's retransmissions (protocol choice). The instance learns which sockets were
 * closed while it was unreachable, and those that were waiting for it are reset.
 */
function onLinkRestored(step: Step, { instance }: LinkMessage<'LINK_RESTORED'>): void {
  const { app } = step;
  const open = new Set(openSocketsOf(app).map(({ session }) => session));
  for (const socket of app.stranded)
    if (socket.instance === instance && !open.has(socket.session)) closeSocket(step, socket);
  app.stranded = app.stranded.filter((socket) => socket.instance !== instance);
  closeUnansweredMonitor(step, instance);
  for (const connection of app.connections)
    if (connection.socket?.instance === instance) abandonReply(step, connection, 'broken');
}

const RUNNING_TRANSITIONS = {
  NEXT_REQUEST: run<SignalDelivery<'NEXT_REQUEST'>>(startRequest),
  RESUME_REQUEST: run<Delivery<ResumeRequestTimer>>(resumeRequest),
  ACQUIRE_TIMEOUT: {
    actions: ruleAction(stepRule<SignalDelivery<'ACQUIRE_TIMEOUT'>>(dispatchRequests)),
  },
  REPLY: run<Delivery<QueryReply>>(onReply),
  REPLY_TIMEOUT: runOnSlot<'REPLY_TIMEOUT'>((step, each) => abandonReply(step, each, 'timed-out')),
  RECONNECT: runOnSlot<'RECONNECT'>(fillSlot),
  LIFETIME_OVER: runOnSlot<'LIFETIME_OVER'>(expireConnection),
  LINK_LOST: run<Delivery<LinkMessage<'LINK_LOST'>>>(onLinkLost),
  LINK_RESTORED: run<Delivery<LinkMessage<'LINK_RESTORED'>>>(onLinkRestored),
  MONITOR_HOSTS: run<SignalDelivery<'MONITOR_HOSTS'>>(monitorHosts),
} as const;

/**
 * The application's state machine. A plain driver is always `serving`, because it never finds out
 * that the writer has changed. A topology-aware driver is `findingWriter` at the start and after it
 * loses the writer.
 */
export const applicationMachine = setup({
  types: {} as { context: Application; events: ApplicationEvent; input: ApplicationInput },
  actions: protocolActions,
  guards: { usesDns: ({ context }) => context.config.driver === 'plain' },
}).createMachine({
  id: 'pooled application',
  context: ({ input }) => newApplication(input),
  initial: 'starting',
  states: {
    starting: {
      on: {
        START: [
          { guard: 'usesDns', target: 'serving', ...run<SignalDelivery<'START'>>(start) },
          { target: 'findingWriter', ...run<SignalDelivery<'START'>>(start) },
        ],
      },
    },
    serving: {
      on: {
        ...RUNNING_TRANSITIONS,
        DNS_ANSWER: { guard: 'usesDns', ...run<Delivery<DnsAnswer>>(onDnsAnswer) },
        WRITER_LOST: {
          target: 'findingWriter',
          ...run<SignalDelivery<'WRITER_LOST'>>(searchForWriter),
        },
      },
    },
    findingWriter: {
      on: {
        ...RUNNING_TRANSITIONS,
        DNS_ANSWER: run<Delivery<DnsAnswer>>(learnInstance),
        SEARCH_AGAIN: run<SignalDelivery<'SEARCH_AGAIN'>>(searchForWriter),
        WRITER_FOUND: { target: 'serving' },
      },
    },
  },
});
