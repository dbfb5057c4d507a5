import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import {
  arm,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, type SignalDelivery, signal } from '../../engine/signal.ts';
import type { Disk } from '../messages/messages.ts';
import type { Found, Host } from '../messages/messages-growth.ts';
import type {
  Carry,
  Join,
  Patched,
  Ready,
  SegmentErasedMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { CONTROL, type SegmentId } from '../volume/topology.ts';
import { backgroundTurn, enqueue, finish } from './storage-disk.ts';
import { cloneStorageNode, type HostChange, newNode, type StorageNode } from './storage-node.ts';

/** How long a node takes from power to serving, simulated. */
const RESTART_US = 50_000;

/** A segment of a new group is to live here: power and disk reach it from now on. */
function host(node: StorageNode, { message }: Delivery<Host>): RuleResult<StorageNode> {
  const { segment, founding } = message;
  const found: Found = { type: 'FOUND', founding };
  return [withSegment(node, segment), [send(segment, found)]];
}

/** Power lost: what waited in memory or had not reached the disk is gone; the disk itself stays. */
function crash(node: StorageNode): RuleResult<StorageNode> {
  const segmentSignals = node.segments.map((segment) => send(segment, signal('HOST_DOWN')));
  return [
    newNode(node.id, node.segments),
    [disarm('*'), ...segmentSignals, note({ type: 'node', host: node.id, state: 'down' })],
  ];
}

/** Power is back: the process starts and will read its disk. */
function powerUp(node: StorageNode): RuleResult<StorageNode> {
  return [
    node,
    [
      arm('restart', RESTART_US, signal('STARTED')),
      note({ type: 'node', host: node.id, state: 'restarting' }),
    ],
  ];
}

/** A new member of a group is to be carried: the segment begins to fill itself. */
function carry(node: StorageNode, { message }: Delivery<Carry>): RuleResult<StorageNode> {
  const { segment, order } = message;
  const join: Join = { type: 'JOIN', order };
  return [withSegment(node, segment), [send(segment, join)]];
}

function withSegment(node: StorageNode, segment: SegmentId): StorageNode {
  const { segments } = node;
  return segments.includes(segment) ? node : { ...node, segments: [...segments, segment] };
}

/** A segment has nothing left here. */
function onSegmentErased(
  node: StorageNode,
  { message }: Delivery<SegmentErasedMessage>,
): RuleResult<StorageNode> {
  const segments = node.segments.filter((id) => id !== message.segment);
  return [{ ...node, segments }, NO_EFFECTS];
}

/** The machine is lost for good, with its disks and everything on them. */
function lose(node: StorageNode): RuleResult<StorageNode> {
  const segmentSignals = node.segments.map((segment) => send(segment, signal('LOST')));
  return [
    newNode(node.id, []),
    [disarm('*'), ...segmentSignals, note({ type: 'node', host: node.id, state: 'lost' })],
  ];
}

/** Taken down for a patch: it restarts at once, and says when its segments are complete again. */
function takeDown(node: StorageNode): RuleResult<StorageNode> {
  const segmentSignals = node.segments.map((segment) => send(segment, signal('HOST_DOWN')));
  return [
    { ...newNode(node.id, node.segments), patching: node.segments },
    [
      disarm('*'),
      ...segmentSignals,
      arm('restart', RESTART_US, signal('STARTED')),
      note({ type: 'node', host: node.id, state: 'patching' }),
    ],
  ];
}

/** A segment is complete again: after a patch the control plane waits for all of them. */
function ready(node: StorageNode, { message }: Delivery<Ready>): RuleResult<StorageNode> {
  const { patching } = node;
  if (patching === null) return [node, NO_EFFECTS];
  const left = patching.filter((each) => each !== message.segment);
  return patchedIfAll({ ...node, patching: left });
}

function patchedIfAll(node: StorageNode): RuleResult<StorageNode> {
  if (node.patching === null || node.patching.length > 0) return [node, NO_EFFECTS];
  const patched: Patched = { type: 'PATCHED', host: node.id };
  return [{ ...node, patching: null }, [send(CONTROL, patched)]];
}

const reportHealthy = (node: StorageNode): RuleResult<StorageNode> => [
  node,
  [send(CONTROL, signal('HEALTHY'))],
];

/** Serving again, with the segments as the disk has them. */
function started(node: StorageNode): RuleResult<StorageNode> {
  const segmentSignals = node.segments.map((segment) => send(segment, signal('HOST_UP')));
  const changes = node.onceUp.map((change) => send(node.id, signal(change)));
  const next = cloneStorageNode(node);
  next.onceUp = [];
  const [last, patched] = patchedIfAll(next);
  const up = note({ type: 'node', host: node.id, state: 'up' });
  return [last, [...segmentSignals, up, ...changes, ...patched]];
}

const remember = <T extends HostChange>(change: T) =>
  ruleAction<StorageNode, Delivery<Signal<T>>>((node) => {
    const next = cloneStorageNode(node);
    next.onceUp = [...node.onceUp, change];
    return [next, NO_EFFECTS];
  });

/** Brought back whole: what was done to it while it was starting is undone. */
function forget(node: StorageNode): RuleResult<StorageNode> {
  const next = cloneStorageNode(node);
  next.onceUp = [];
  return [next, NO_EFFECTS];
}

type NodeStateChange = 'slow' | 'normal speed' | 'isolated' | 'connected';
const reportState =
  (state: NodeStateChange) =>
  (node: StorageNode): RuleResult<StorageNode> => [
    node,
    [note({ type: 'node', host: node.id, state })],
  ];

const on = <T extends string>(state: NodeStateChange) =>
  ruleAction<StorageNode, Delivery<Signal<T>>>(reportState(state));

export type StorageNodeEvent =
  | Delivery<Disk>
  | Delivery<Host>
  | Delivery<Carry>
  | Delivery<SegmentErasedMessage>
  | Delivery<Ready>
  | SignalDelivery<
      | 'DISK_READY'
      | 'BACKGROUND_READY'
      | 'CRASH'
      | 'RESTORE'
      | 'STARTED'
      | 'SLOW'
      | 'NORMAL'
      | 'ISOLATE'
      | 'CONNECT'
      | 'LOSE'
      | 'TAKE_DOWN'
      | 'HEALTH_CHECK'
    >;

/** Power × speed × link of one storage host. Only a node that is up takes work for its disk. */
export const storageNodeMachine = setup({
  types: {} as { context: StorageNode; events: StorageNodeEvent; input: StorageNode },
  actions: protocolActions,
}).createMachine({
  id: 'storage node',
  context: ({ input }) => input,
  initial: 'up',
  states: {
    up: {
      type: 'parallel',
      on: {
        DISK: { actions: ruleAction(enqueue) },
        DISK_READY: { actions: ruleAction(finish) },
        BACKGROUND_READY: { actions: ruleAction(backgroundTurn) },
        HOST: { actions: ruleAction(host) },
        CARRY: { actions: ruleAction(carry) },
        GONE: { actions: ruleAction(onSegmentErased) },
        READY: { actions: ruleAction(ready) },
        HEALTH_CHECK: { actions: ruleAction(reportHealthy) },
        CRASH: { target: 'down', actions: ruleAction(crash) },
        LOSE: { target: 'lost', actions: ruleAction(lose) },
        TAKE_DOWN: { target: 'restarting', actions: ruleAction(takeDown) },
      },
      states: {
        speed: {
          initial: 'normal',
          states: {
            normal: { on: { SLOW: { target: 'slow', actions: on<'SLOW'>('slow') } } },
            slow: {
              on: {
                NORMAL: { target: 'normal', actions: on<'NORMAL'>('normal speed') },
                RESTORE: { target: 'normal', actions: on<'RESTORE'>('normal speed') },
              },
            },
          },
        },
        link: {
          initial: 'connected',
          states: {
            connected: {
              on: { ISOLATE: { target: 'isolated', actions: on<'ISOLATE'>('isolated') } },
            },
            isolated: {
              on: {
                CONNECT: { target: 'connected', actions: on<'CONNECT'>('connected') },
                RESTORE: { target: 'connected', actions: on<'RESTORE'>('connected') },
              },
            },
          },
        },
      },
    },
    down: {
      on: {
        RESTORE: { target: 'restarting', actions: ruleAction(powerUp) },
        LOSE: { target: 'lost', actions: ruleAction(lose) },
      },
    },
    restarting: {
      on: {
        STARTED: { target: 'up', actions: ruleAction(started) },
        RESTORE: { actions: ruleAction(forget) },
        SLOW: { actions: remember('SLOW') },
        NORMAL: { actions: remember('NORMAL') },
        ISOLATE: { actions: remember('ISOLATE') },
        CONNECT: { actions: remember('CONNECT') },
        CRASH: { target: 'down', actions: ruleAction(crash) },
        LOSE: { target: 'lost', actions: ruleAction(lose) },
      },
    },
    lost: { on: { RESTORE: { target: 'restarting', actions: ruleAction(powerUp) } } },
  },
});
