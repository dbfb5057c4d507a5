/**
 * A small test system that exercises every kernel feature: message loss, simultaneous events,
 * timers, nested states and lazily created actors.
 */
import { setup } from 'xstate';
import { type ChartDriver, createCompiledDriver, type TransitionResult } from './charts/driver.ts';
import { protocolActions, ruleAction } from './charts/rule-action.ts';
import { AppendLog } from './containers/append-log.ts';
import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type Message,
  type Note,
  type RuleResult,
  send,
} from './effect.ts';
import type { Kernel } from './kernel/kernel.ts';
import type {
  ActorSpec,
  ExternalMessage,
  ScheduledIntervention,
  SystemModel,
  SystemTypes,
} from './model.ts';
import { randomIntBelow } from './random/keyed-random.ts';
import type { Envelope, SimEvent } from './sim-event.ts';
import type { Position } from './time.ts';

interface Write extends Message {
  readonly type: 'WRITE';
  readonly lsn: number;
}
interface LsnMessage extends Message {
  readonly type: 'ACK' | 'NEWS' | 'PUSH' | 'PERSISTED';
  readonly lsn: number;
}

const note = (type: string, lsn: number): Effect => {
  const entry: Note & { readonly lsn: number } = { type, lsn };
  return { kind: 'note', note: entry };
};
const bareMessage = (type: string): Message => ({ type });

interface Writer {
  readonly segments: readonly ActorId[];
  readonly lsn: number;
  readonly waiting: readonly { readonly lsn: number; readonly acks: number }[];
}

const sendToSegments = ({ segments }: Writer, lsn: number): readonly Effect[] =>
  segments.map((segment) => send(segment, { type: 'WRITE', lsn } as Write));

function issue(writer: Writer): RuleResult<Writer> {
  const lsn = writer.lsn + 1;
  const waiting = [...writer.waiting, { lsn, acks: 0 }].slice(-8);
  return [
    { ...writer, lsn, waiting },
    [
      note('issued', lsn),
      ...sendToSegments(writer, lsn),
      arm('tick', { fromUs: 5, toUs: 40 }, bareMessage('TICK')),
      arm('resend', 200, bareMessage('RESEND')),
    ],
  ];
}

function onAck(writer: Writer, { message }: Delivery<LsnMessage>): RuleResult<Writer> {
  const { lsn } = message;
  const updated = writer.waiting.map((each) =>
    each.lsn === lsn ? { lsn, acks: each.acks + 1 } : each,
  );
  const waiting = updated.filter(({ acks }) => acks < 4);
  if (waiting.length === updated.length) return [{ ...writer, waiting }, []];
  const news = lsn % 5 === 0 ? [send(`L${lsn % 3}`, { type: 'NEWS', lsn } as LsnMessage)] : [];
  const stopResend = waiting.length === 0 ? [disarm('resend')] : [];
  return [{ ...writer, waiting }, [note('committed', lsn), ...news, ...stopResend]];
}

const resend = (writer: Writer): RuleResult<Writer> => [
  writer,
  [
    ...writer.waiting.flatMap(({ lsn }) => sendToSegments(writer, lsn)),
    arm('resend', 200, bareMessage('RESEND')),
  ],
];
const start = (writer: Writer): RuleResult<Writer> => [
  writer,
  [arm('tick', 0, bareMessage('TICK'))],
];
const stop = (writer: Writer): RuleResult<Writer> => [writer, [disarm('*')]];

const writerMachine = setup({
  types: {} as { context: Writer; events: Delivery; input: readonly ActorId[] },
  actions: protocolActions,
}).createMachine({
  id: 'writer',
  context: ({ input }) => ({ segments: input ?? [], lsn: 0, waiting: [] }),
  initial: 'open',
  states: {
    open: {
      on: {
        START: { actions: ruleAction(start) },
        TICK: { actions: ruleAction(issue) },
        ACK: { actions: ruleAction(onAck) as never },
        RESEND: { actions: ruleAction(resend) },
        KILL: { target: 'down', actions: ruleAction(stop) },
      },
    },
    down: {
      after: { 300: { target: 'open', actions: ruleAction(start) } },
      on: { REVIVE: 'open' },
    },
  },
});

interface Segment {
  readonly peers: readonly ActorId[];
  readonly held: AppendLog<number>;
  readonly gossiping: boolean;
}

const persist = (segment: Segment, { message }: Delivery<Write>): RuleResult<Segment> => [
  segment,
  [
    arm(`persist ${message.lsn % 4}`, { table: 'disk', permille: 1_500, extraUs: 1 }, {
      type: 'PERSISTED',
      lsn: message.lsn,
    } as LsnMessage),
  ],
];

function onPersisted(segment: Segment, { message }: Delivery<LsnMessage>): RuleResult<Segment> {
  const { lsn } = message;
  const held = segment.held.push(lsn);
  const gossip = segment.gossiping
    ? []
    : [arm('gossip', { fromUs: 20, toUs: 60 }, bareMessage('GOSSIP'))];
  return [
    { ...segment, held: held.drop(held.length - 20), gossiping: true },
    [note('held', lsn), send('W', { type: 'ACK', lsn } as LsnMessage), ...gossip],
  ];
}

function gossip(segment: Segment, { random }: Delivery): RuleResult<Segment> {
  const peer = segment.peers[randomIntBelow(random, segment.peers.length)] ?? 'S0';
  const message: LsnMessage = { type: 'PUSH', lsn: segment.held.last ?? 0 };
  return [{ ...segment, gossiping: false }, [send(peer, message)]];
}

const onPush = (segment: Segment, { message }: Delivery<LsnMessage>): RuleResult<Segment> =>
  [...segment.held].includes(message.lsn)
    ? [segment, []]
    : [{ ...segment, held: segment.held.push(message.lsn) }, [note('filled', message.lsn)]];
const onKill = (segment: Segment): RuleResult<Segment> => [
  { ...segment, gossiping: false },
  [disarm('*')],
];

const segmentMachine = setup({
  types: {} as { context: Segment; events: Delivery; input: readonly ActorId[] },
  actions: protocolActions,
}).createMachine({
  id: 'segment',
  context: ({ input }) => ({
    peers: input ?? [],
    held: AppendLog.empty<number>(),
    gossiping: false,
  }),
  initial: 'up',
  states: {
    up: {
      initial: 'normal',
      on: {
        PERSISTED: { actions: ruleAction(onPersisted) as never },
        PUSH: { actions: ruleAction(onPush) as never },
        KILL: { target: 'down', actions: ruleAction(onKill) },
      },
      states: {
        normal: {
          on: {
            WRITE: { actions: ruleAction(persist) as never },
            GOSSIP: { actions: ruleAction(gossip) },
            CHOKE: 'busy',
          },
        },
        busy: { after: { 50: 'normal' } },
      },
    },
    down: { after: { 250: 'up' }, on: { REVIVE: 'up' } },
  },
});

interface Listener {
  readonly news: readonly number[];
}

const listenerMachine = setup({
  types: {} as { context: Listener; events: Delivery },
  actions: protocolActions,
}).createMachine({
  id: 'listener',
  context: { news: [] },
  initial: 'fresh',
  on: {
    NEWS: {
      target: '.fresh',
      reenter: true,
      actions: ruleAction((c: Listener, { message }: Delivery<LsnMessage>) => [
        { news: [...c.news, message.lsn].slice(-5) },
        [],
      ]) as never,
    },
  },
  states: { fresh: { after: { 120: 'stale' } }, stale: {} },
});

export interface ToyAct extends ScheduledIntervention {
  readonly does: 'KILL' | 'REVIVE' | 'CHOKE' | 'slow' | 'storm';
  readonly to: ActorId;
}

interface ToyNetwork {
  readonly slow: readonly ActorId[];
  readonly lossPpm: number;
  /** The number of messages transmitted, to test that the network can carry state. */
  readonly sentCount: number;
}

export interface ToySystem extends SystemTypes {
  readonly network: ToyNetwork;
  readonly intervention: ToyAct;
}

const segmentIds = (count: number): readonly ActorId[] =>
  Array.from({ length: count }, (_, i) => `S${i}`);

function toyActorSpec(id: ActorId, segments: readonly ActorId[]): ActorSpec {
  if (id === 'W') return { machine: writerMachine, input: segments };
  if (id.startsWith('L')) return { machine: listenerMachine, input: undefined };
  return { machine: segmentMachine, input: segments.filter((other) => other !== id) };
}

/**
 * Returns a model of one writer and six segments (by default), with many events in the same
 * microsecond.
 */
export function toyModel(segmentCount = 6): SystemModel<ToySystem> {
  const segments = segmentIds(segmentCount);
  return {
    network: { slow: [], lossPpm: 30_000, sentCount: 0 },
    initialMessages: [{ to: 'W', message: bareMessage('START') }],
    actorSpec: (id) => toyActorSpec(id, segments),
    transmit: (network, { from, to, delayRandom, lossRandom }) => ({
      network: { ...network, sentCount: network.sentCount + 1 },
      delayUs:
        randomIntBelow(delayRandom, 6) * 5 +
        (network.slow.some((id) => id === from || id === to) ? 50 : 0),
      lost: randomIntBelow(lossRandom, 1_000_000) < network.lossPpm ? 'on the way' : null,
      duplicateUs: lossRandom % 50 === 0 ? 7 : null,
    }),
    sampleLatency: (table, actor, { slow }, random) =>
      randomIntBelow(random, table === 'disk' ? 12 : 2) * (slow.includes(actor) ? 10 : 1),
    applyIntervention: (network, { does, to }) => {
      const notes: readonly Note[] = [{ type: does }];
      if (does === 'slow')
        return { network: { ...network, slow: [...network.slow, to] }, messages: [], notes };
      if (does === 'storm')
        return { network: { ...network, lossPpm: 500_000 }, messages: [], notes: [] };
      const messages: readonly ExternalMessage[] = [{ to, message: bareMessage(does) }];
      return { network, messages, notes };
    },
  };
}

function deepFreeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const part of Object.values(value)) deepFreeze(part);
}

/**
 * Wraps a driver to deep-freeze contexts, events and effects, so that any mutation throws where it
 * occurs.
 */
export function freezingDriver(driver: ChartDriver = createCompiledDriver()): ChartDriver {
  return (...args): TransitionResult => {
    deepFreeze(args[2]);
    deepFreeze(args[3]);
    const stepped = driver(...args);
    deepFreeze(stepped.context);
    deepFreeze(stepped.effects);
    return stepped;
  };
}

const byOrder = (a: Envelope<Message>, b: Envelope<Message>): number => a.order - b.order;

/** Serializes the kernel's observable state, for comparison in tests. */
export const kernelDigest = (kernel: Kernel<ToySystem>): string =>
  JSON.stringify({
    hash: kernel.hash(),
    position: kernel.position,
    count: kernel.count,
    applied: kernel.applied,
    network: kernel.network,
    waiting: kernel.pending.toSorted(byOrder),
    next: kernel.nextUs(),
    actors: kernel
      .actorIds()
      .toSorted()
      .map((id) => {
        const { snapshot, context, timers } = kernel.actor(id) ?? {};
        return [id, snapshot?.value, context, timers];
      }),
  });

export const positionOf = ({ timeUs, n }: SimEvent<SystemTypes>): Position => ({ timeUs, n });
