import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import type { Effect } from '../../engine/effect.ts';
import {
  arm,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, type SignalDelivery, signal } from '../../engine/signal.ts';
import type { DiskRequest } from '../messages/messages.ts';
import type { HostSegmentRequest, InitSegmentMessage } from '../messages/messages-growth.ts';
import type {
  HostPatchedMessage,
  HostReplacementRequest,
  JoinGroupMessage,
  SegmentErasedMessage,
  SegmentReadyMessage,
} from '../messages/messages-membership.ts';
import type { HealthyMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import { enqueueDiskJob, finishDiskJob, runBackgroundJob } from './storage-disk.ts';
import type { NodeRule } from './storage-node.ts';
import {
  cloneStorageNode,
  type HostFaultSignal,
  newStorageNode,
  type StorageNode,
} from './storage-node.ts';

/** The simulated time from power-on until the node serves requests. */
const RESTART_US = 50_000;

const armRestart = (): Effect => arm('restart', RESTART_US, signal('STARTED'));

type NodeState = NoteOf<'node'>['state'];

const nodeNote = ({ id }: StorageNode, state: NodeState) => note({ type: 'node', host: id, state });

const stopSegments = ({ segments }: StorageNode, type: 'HOST_DOWN' | 'LOST'): readonly Effect[] => [
  disarm('*'),
  ...segments.map((segment) => send(segment, signal(type))),
];

/** Adds a segment of a new protection group to this node and initializes it. */
const hostNewSegment: NodeRule<HostSegmentRequest> = (node, { message }) => {
  const { segment, founding } = message;
  const init: InitSegmentMessage = { type: 'FOUND', founding };
  return [withSegment(node, segment), [send(segment, init)]];
};

/**
 * Simulates a power failure. Queued jobs and other in-memory state are lost, but data on disk
 * survives.
 */
const crashNode = (node: StorageNode): RuleResult<StorageNode> => [
  newStorageNode(node.id, node.segments),
  [...stopSegments(node, 'HOST_DOWN'), nodeNote(node, 'down')],
];

/** Starts the node's restart timer after power is restored. */
const powerUp = (node: StorageNode): RuleResult<StorageNode> => [
  node,
  [armRestart(), nodeNote(node, 'restarting')],
];

/** Adds a replacement segment to this node and starts its hydration. */
const hostReplacementSegment: NodeRule<HostReplacementRequest> = (node, { message }) => {
  const { segment, order } = message;
  const join: JoinGroupMessage = { type: 'JOIN', order };
  return [withSegment(node, segment), [send(segment, join)]];
};

function withSegment(node: StorageNode, segment: SegmentId): StorageNode {
  const { segments } = node;
  return segments.includes(segment) ? node : { ...node, segments: [...segments, segment] };
}

const onSegmentErased: NodeRule<SegmentErasedMessage> = (node, { message }) => {
  const segments = node.segments.filter((id) => id !== message.segment);
  return [{ ...node, segments }, NO_EFFECTS];
};

/** Destroys the node permanently, along with all data on its disk. */
const destroyNode = (node: StorageNode): RuleResult<StorageNode> => [
  newStorageNode(node.id, []),
  [...stopSegments(node, 'LOST'), nodeNote(node, 'lost')],
];

/**
 * Restarts the node for a patch. The node reports to the control plane once all of its segments
 * have caught up.
 */
const restartForPatch = (node: StorageNode): RuleResult<StorageNode> => [
  { ...newStorageNode(node.id, node.segments), patching: node.segments },
  [...stopSegments(node, 'HOST_DOWN'), armRestart(), nodeNote(node, 'patching')],
];

/**
 * Records that a segment has caught up. After a patch, the control plane waits for all of the
 * node's segments to do so.
 */
const onSegmentReady: NodeRule<SegmentReadyMessage> = (node, { message }) => {
  const { patching } = node;
  if (patching === null) return [node, NO_EFFECTS];
  const remaining = patching.filter((each) => each !== message.segment);
  return finishPatchIfReady({ ...node, patching: remaining });
};

function finishPatchIfReady(node: StorageNode): RuleResult<StorageNode> {
  if (node.patching === null || node.patching.length > 0) return [node, NO_EFFECTS];
  const patched: HostPatchedMessage = { type: 'PATCHED', host: node.id };
  return [{ ...node, patching: null }, [send(CONTROL_PLANE_ID, patched)]];
}

function reportHealthy(node: StorageNode): RuleResult<StorageNode> {
  const reply: HealthyMessage = { type: 'HEALTHY', segments: node.segments };
  return [node, [send(CONTROL_PLANE_ID, reply)]];
}

/**
 * Finishes a restart: brings the node's segments up from disk and applies any faults injected
 * during the restart.
 */
function onNodeStarted(node: StorageNode): RuleResult<StorageNode> {
  const segmentSignals = node.segments.map((segment) => send(segment, signal('HOST_UP')));
  const changes = node.deferredSignals.map((change) => send(node.id, signal(change)));
  const next = cloneStorageNode(node);
  next.deferredSignals = [];
  const [last, patched] = finishPatchIfReady(next);
  return [last, [...segmentSignals, nodeNote(node, 'up'), ...changes, ...patched]];
}

const deferUntilUp = <T extends HostFaultSignal>(change: T) =>
  ruleAction<StorageNode, Delivery<Signal<T>>>((node) => {
    const next = cloneStorageNode(node);
    next.deferredSignals = [...node.deferredSignals, change];
    return [next, NO_EFFECTS];
  });

/** Cancels the faults that were injected while the node was restarting. */
function clearDeferredChanges(node: StorageNode): RuleResult<StorageNode> {
  const next = cloneStorageNode(node);
  next.deferredSignals = [];
  return [next, NO_EFFECTS];
}

const report = (state: NodeState) =>
  ruleAction((node: StorageNode) => [node, [nodeNote(node, state)]]);

export type StorageNodeEvent =
  | Delivery<DiskRequest>
  | Delivery<HostSegmentRequest>
  | Delivery<HostReplacementRequest>
  | Delivery<SegmentErasedMessage>
  | Delivery<SegmentReadyMessage>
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

/**
 * The state machine of a storage node. While the node is up, its speed and its network link are
 * independent parallel states. Only a node that is up accepts disk jobs.
 */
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
        DISK: { actions: ruleAction(enqueueDiskJob) },
        DISK_READY: { actions: ruleAction(finishDiskJob) },
        BACKGROUND_READY: { actions: ruleAction(runBackgroundJob) },
        HOST: { actions: ruleAction(hostNewSegment) },
        CARRY: { actions: ruleAction(hostReplacementSegment) },
        GONE: { actions: ruleAction(onSegmentErased) },
        READY: { actions: ruleAction(onSegmentReady) },
        HEALTH_CHECK: { actions: ruleAction(reportHealthy) },
        CRASH: { target: 'down', actions: ruleAction(crashNode) },
        LOSE: { target: 'lost', actions: ruleAction(destroyNode) },
        TAKE_DOWN: { target: 'restarting', actions: ruleAction(restartForPatch) },
      },
      states: {
        speed: {
          initial: 'normal',
          states: {
            normal: { on: { SLOW: { target: 'slow', actions: report('slow') } } },
            slow: {
              on: {
                NORMAL: { target: 'normal', actions: report('normal speed') },
                RESTORE: { target: 'normal', actions: report('normal speed') },
              },
            },
          },
        },
        link: {
          initial: 'connected',
          states: {
            connected: { on: { ISOLATE: { target: 'isolated', actions: report('isolated') } } },
            isolated: {
              on: {
                CONNECT: { target: 'connected', actions: report('connected') },
                RESTORE: { target: 'connected', actions: report('connected') },
              },
            },
          },
        },
      },
    },
    down: {
      on: {
        RESTORE: { target: 'restarting', actions: ruleAction(powerUp) },
        LOSE: { target: 'lost', actions: ruleAction(destroyNode) },
      },
    },
    restarting: {
      on: {
        STARTED: { target: 'up', actions: ruleAction(onNodeStarted) },
        RESTORE: { actions: ruleAction(clearDeferredChanges) },
        SLOW: { actions: deferUntilUp('SLOW') },
        NORMAL: { actions: deferUntilUp('NORMAL') },
        ISOLATE: { actions: deferUntilUp('ISOLATE') },
        CONNECT: { actions: deferUntilUp('CONNECT') },
        CRASH: { target: 'down', actions: ruleAction(crashNode) },
        LOSE: { target: 'lost', actions: ruleAction(destroyNode) },
      },
    },
    lost: { on: { RESTORE: { target: 'restarting', actions: ruleAction(powerUp) } } },
  },
});
