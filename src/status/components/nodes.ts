import { memoize } from '../../base/memoize.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type {
  ClusterView,
  HostView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import type { InstanceHealth } from '../../sim/aurora/view/view-instances.ts';
import type { Claim } from '../../text/caption.ts';
import { defineStatusTable } from './component-status.ts';

export type NodeOrInstanceView = HostView | InstanceView;

const NODE_STATUSES = defineStatusTable({
  lost: ['ban', 'fail', 'destroyed'],
  patching: ['wrench', 'warn', 'patching'],
  down: ['cross', 'fail', 'down'],
  starting: ['catching', 'warn', 'starting'],
  restarting: ['catching', 'warn', 'restarting'],
  fenced: ['ban', 'fail', 'fenced'],
  isolated: ['unlink', 'fail', 'partitioned'],
  empty: ['ban', 'fail', 'empty'],
  recovering: ['catching', 'warn', 'recovering'],
  attaching: ['catching', 'warn', 'attaching'],
  'partly failing': ['warning', 'warn', 'partly failing'],
  failing: ['unlink', 'fail', 'simulated failure'],
  congested: ['hourglass', 'warn', 'congested'],
  slow: ['hourglass', 'warn', 'slow'],
  'partly partitioned': ['unlink', 'warn', 'partly partitioned'],
  'catching up': ['catching', 'warn', 'catching up'],
  'drops next': ['drop', 'warn', 'drops next message'],
  healthy: [null, 'healthy', 'healthy'],
});

export type NodeStatus = (typeof NODE_STATUSES)[keyof typeof NODE_STATUSES];

/** Up to this many storage nodes in a zone, each can be shown and named with its one copy. */
export const MAX_FEW_NODES_PER_ZONE = 4;
/** Up to this many instances, Metrics and Space-time show each on its own. */
export const MAX_FEW_INSTANCES = 5;

/** True if there are several protection groups, each on only a small part of the nodes. */
export const hasManyNodes = ({ hosts, zones, groups }: ClusterView): boolean =>
  hosts.length > MAX_FEW_NODES_PER_ZONE * zones.length && groups.length > 1;

/** A diagnosis looks up the node of every segment, so each view's nodes are indexed once. */
const indexHosts = memoize(
  (hosts: ClusterView['hosts']) =>
    new Map<string | null, HostView>(hosts.map((host) => [host.id, host])),
);

export const findHostView = ({ hosts }: ClusterView, id: string | null): HostView | undefined =>
  indexHosts(hosts).get(id);

export const findInstanceView = (
  { instances }: ClusterView,
  id: string | null,
): InstanceView | undefined => instances.find((instance) => instance.id === id);
export const findNodeOrInstance = (
  view: ClusterView,
  id: string | null,
): NodeOrInstanceView | undefined => findHostView(view, id) ?? findInstanceView(view, id);

/**
 * The fields that determine a status. The optional ones exist only on storage nodes or only on
 * instances.
 */
type NodeStatusFields = Pick<NodeOrInstanceView, 'state' | 'isolated' | 'cutFrom' | 'simulated'> &
  Partial<Pick<HostView, 'patching' | 'slow' | 'dropNext' | 'failsPartly'>> &
  Partial<Pick<InstanceView, 'role' | 'isNew'>>;

/** The status rules in priority order. The first rule that matches determines a node's status. */
const STATUS_RULES: readonly (readonly [
  condition: NodeStatus,
  matches: (node: NodeStatusFields, isBehind: boolean, isEmpty: boolean) => boolean,
])[] = [
  [NODE_STATUSES.lost, ({ state }) => state === 'lost'],
  [NODE_STATUSES.patching, ({ patching }) => patching === true],
  [NODE_STATUSES.down, ({ state }) => state === 'down'],
  [NODE_STATUSES.starting, ({ isNew }) => isNew === true],
  // A partitioned instance cannot finish its restart.
  [
    NODE_STATUSES.restarting,
    (node) => node.state === 'restarting' && !(node.role && node.isolated),
  ],
  [NODE_STATUSES.fenced, ({ state }) => state === 'fenced'],
  // A zombie is a writer that has been replaced but that storage has not fenced yet.
  [{ ...NODE_STATUSES.fenced, label: 'zombie' }, ({ role }) => role === 'zombie'],
  [NODE_STATUSES.isolated, ({ isolated }) => isolated],
  [NODE_STATUSES.empty, (_, __, isEmpty) => isEmpty],
  [NODE_STATUSES['partly failing'], ({ failsPartly }) => failsPartly === true],
  [NODE_STATUSES.failing, ({ simulated }) => simulated?.endsWith('failure') ?? false],
  [NODE_STATUSES.recovering, ({ state }) => state === 'recovering'],
  [NODE_STATUSES.attaching, ({ state }) => state === 'attaching'],
  [NODE_STATUSES.congested, ({ simulated }) => simulated === 'disk-congestion'],
  [NODE_STATUSES.slow, ({ slow }) => slow === true],
  [NODE_STATUSES['partly partitioned'], ({ cutFrom }) => cutFrom.length > 0],
  [NODE_STATUSES['catching up'], (_, isBehind) => isBehind],
  [NODE_STATUSES['drops next'], ({ dropNext }) => dropNext === true],
];

/**
 * Returns the status of a storage node or instance. `isBehind` is true if a segment on the node is
 * missing records. `isEmpty` comes from `isNodeEmpty`.
 */
export const nodeStatus = (
  node: NodeOrInstanceView,
  isBehind = false,
  isEmpty = false,
): NodeStatus =>
  STATUS_RULES.find(([, matches]) => matches(node, isBehind, isEmpty))?.[0] ??
  NODE_STATUSES.healthy;

/**
 * Any value with a `state` field: the view of a node, instance or segment, or a note about a node,
 * instance or zone.
 */
export type WithNodeState = Pick<
  NodeOrInstanceView | SegmentView | NoteOf<'node' | 'instance' | 'zone'>,
  'state'
>;

/** True if the component is down or destroyed. It will not restart without intervention. */
export const isDownOrDestroyed = ({ state }: WithNodeState): boolean =>
  state === 'down' || state === 'lost';

export const isNodeRestarting = ({ state }: Pick<NodeOrInstanceView, 'state'>): boolean =>
  state === 'restarting';

/**
 * True if the node will become available without intervention: it is restarting, recovering the
 * volume, or attaching as a replica.
 */
export const isComingOnline = ({ state }: Pick<NodeOrInstanceView, 'state'>): boolean =>
  state === 'restarting' || state === 'recovering' || state === 'attaching';

/** True if the component is running, even if it is partitioned. */
export const isUp = ({ state }: WithNodeState): boolean => state === 'up' || state === 'open';

export const isNodeReachable = (node: Pick<NodeOrInstanceView, 'state' | 'isolated'>): boolean =>
  isUp(node) && !node.isolated;

export function isHostReachable(view: ClusterView, id: string): boolean {
  const node = findHostView(view, id);
  return node !== undefined && isNodeReachable(node);
}

export const areNodesConnected = (view: ClusterView, a: string, b: string): boolean =>
  [findHostView(view, a), findHostView(view, b)].every(
    (node) => node && isNodeReachable(node) && !node.cutFrom.includes(node.id === a ? b : a),
  );

/**
 * Returns the running writer or, if there is none, the instance that the cluster endpoint points
 * to. The running writer is preferred because the endpoint is updated slightly after a failover.
 */
export const currentWriter = (view: ClusterView): InstanceView | undefined =>
  view.instances.find((each) => each.role === 'writer' && isUp(each)) ??
  findInstanceView(view, view.endpoint.writer);

export function reachableWriter(view: ClusterView): InstanceView | undefined {
  const writer = currentWriter(view);
  return writer && isNodeReachable(writer) ? writer : undefined;
}

export const isActiveWriter = (instance: InstanceHealth): boolean =>
  isNodeReachable(instance) && instance.role === 'writer';

export const runningReplicas = ({ instances }: ClusterView): readonly InstanceView[] =>
  instances.filter((each) => each.role === 'replica' && isUp(each));

/** True if a partition keeps redo from a replica, so that the lag it last measured is out of date. */
export const isReplicaCutOff = (
  { instances }: Pick<ClusterView, 'instances'>,
  { id, isolated }: InstanceView,
): boolean =>
  isolated || instances.some(({ role, cutFrom }) => role === 'writer' && cutFrom.includes(id));

/**
 * Returns the instance that is recovering the volume. If there are several, returns the one with
 * the highest epoch.
 */
export const findRecoveringInstance = ({ instances }: ClusterView): InstanceView | undefined =>
  instances
    .filter(({ state }) => state === 'recovering')
    .reduce<InstanceView | undefined>(
      (last, each) => ((last?.recovery?.epoch ?? 0) < (each.recovery?.epoch ?? 1) ? each : last),
      undefined,
    );

/** Returns the failover's target while it restarts as the writer, unless a partition keeps it from that. */
export const findRestartingTarget = ({ instances }: ClusterView): InstanceView | undefined =>
  instances.find(({ promotion, isolated }) => promotion && !isolated);

/** Returns the instance that is about to replace a failover's target that is still being created. */
export const findPreferredInstance = (view: ClusterView): InstanceView | undefined =>
  view.control.failover?.preferred
    ?.map((id) => findInstanceView(view, id))
    .find((each) => each && !isDownOrDestroyed(each) && !each.isolated);

function stateFactOf(node: HostView | InstanceView) {
  if (isDownOrDestroyed(node)) return 'down';
  if (isComingOnline(node)) return 'starting';
  return isNodeReachable(node) ? 'up' : 'unreachable';
}

/** Returns the claim of a caption that names the status of each node. */
export function claimStates(nodes: readonly (HostView | InstanceView)[]): Claim {
  const idsWith = (fact: string) =>
    nodes.flatMap((node) => (stateFactOf(node) === fact ? node.id : []));
  return Object.fromEntries(nodes.map(stateFactOf).map((fact) => [fact, idsWith(fact)]));
}
