import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type {
  ClusterView,
  HostView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './component-status.ts';

/** A storage node or an instance. */
export type NodeOrInstanceView = HostView | InstanceView;

const NODE_STATUSES = defineStatusTable({
  lost: ['ban', 'fail', 'destroyed'],
  patching: ['wrench', 'warn', 'patching'],
  down: ['cross', 'fail', 'down'],
  starting: ['catching', 'warn', 'starting'],
  restarting: ['catching', 'warn', 'restarting'],
  fenced: ['ban', 'fail', 'fenced'],
  isolated: ['unlink', 'fail', 'partitioned'],
  recovering: ['catching', 'warn', 'recovering'],
  attaching: ['catching', 'warn', 'attaching'],
  failing: ['unlink', 'fail', 'simulated failure'],
  congested: ['hourglass', 'warn', 'congested'],
  slow: ['hourglass', 'warn', 'slow'],
  'partly cut off': ['unlink', 'warn', 'partly partitioned'],
  'catching up': ['catching', 'warn', 'catching up'],
  'drops next': ['drop', 'warn', 'drops next message'],
  well: [null, 'well', 'healthy'],
});

export type NodeStatus = (typeof NODE_STATUSES)[keyof typeof NODE_STATUSES];

export const findHostView = ({ hosts }: ClusterView, id: string | null): HostView | undefined =>
  hosts.find((host) => host.id === id);
export const findInstanceView = (
  { instances }: ClusterView,
  id: string | null,
): InstanceView | undefined => instances.find((instance) => instance.id === id);
export const findNodeOrInstance = (
  view: ClusterView,
  id: string | null,
): NodeOrInstanceView | undefined => findHostView(view, id) ?? findInstanceView(view, id);

/** What is known of any machine, and what only of a storage node or an instance. */
type NodeStatusFields = Pick<NodeOrInstanceView, 'state' | 'isolated' | 'cutFrom' | 'simulated'> &
  Partial<Pick<HostView, 'patching' | 'slow' | 'dropNext'>> &
  Partial<Pick<InstanceView, 'role' | 'isNew'>>;

/** The first that is true of a machine is how it stands. */
const STATUS_RULES: readonly (readonly [
  condition: NodeStatus,
  matches: (node: NodeStatusFields, isBehind: boolean) => boolean,
])[] = [
  [NODE_STATUSES.lost, ({ state }) => state === 'lost'],
  [NODE_STATUSES.patching, ({ patching }) => patching === true],
  [NODE_STATUSES.down, ({ state }) => state === 'down'],
  [NODE_STATUSES.starting, ({ isNew }) => isNew === true],
  [NODE_STATUSES.restarting, ({ state }) => state === 'restarting'],
  [NODE_STATUSES.fenced, ({ state }) => state === 'fenced'],
  // Replaced, but storage has not rejected it yet.
  [{ ...NODE_STATUSES.fenced, label: 'zombie' }, ({ role }) => role === 'zombie'],
  [NODE_STATUSES.isolated, ({ isolated }) => isolated],
  [NODE_STATUSES.failing, ({ simulated }) => simulated?.endsWith('failure') ?? false],
  [NODE_STATUSES.recovering, ({ state }) => state === 'recovering'],
  [NODE_STATUSES.attaching, ({ state }) => state === 'attaching'],
  [NODE_STATUSES.congested, ({ simulated }) => simulated === 'disk-congestion'],
  [NODE_STATUSES.slow, ({ slow }) => slow === true],
  [NODE_STATUSES['partly cut off'], ({ cutFrom }) => cutFrom.length > 0],
  [NODE_STATUSES['catching up'], (_, isBehind) => isBehind],
  [NODE_STATUSES['drops next'], ({ dropNext }) => dropNext === true],
];

/** How a machine stands; `isBehind`: a copy on it lacks records. */
export const nodeStatus = (node: NodeOrInstanceView, isBehind = false): NodeStatus =>
  STATUS_RULES.find(([, matches]) => matches(node, isBehind))?.[0] ?? NODE_STATUSES.well;

/** What is seen of a machine or of a copy on it, or noted of a machine or a zone. */
export type WithNodeState = Pick<
  NodeOrInstanceView | SegmentView | NoteOf<'node' | 'instance' | 'zone'>,
  'state'
>;

/** Without power: nothing runs on it, and nothing will by itself. */
export const isDownOrDestroyed = ({ state }: WithNodeState): boolean =>
  state === 'down' || state === 'lost';

/** On its way back after it had no power. */
export const isNodeRestarting = ({ state }: Pick<NodeOrInstanceView, 'state'>): boolean =>
  state === 'restarting';

/** On its way to serve, by itself: it starts, or opens the volume, or learns where that stands. */
export const isComingOnline = ({ state }: Pick<NodeOrInstanceView, 'state'>): boolean =>
  state === 'restarting' || state === 'recovering' || state === 'attaching';

/** It runs, as far as it knows itself. */
export const isUp = ({ state }: WithNodeState): boolean => state === 'up' || state === 'open';

/** It runs, and whoever asks it hears an answer. */
export const isNodeReachable = (node: Pick<NodeOrInstanceView, 'state' | 'isolated'>): boolean =>
  isUp(node) && !node.isolated;

/** Who writes now; clients hear of a new one a little later. */
export const currentWriter = (view: ClusterView): InstanceView | undefined =>
  view.instances.find((each) => each.role === 'writer' && isUp(each)) ??
  findInstanceView(view, view.endpoint.writer);

/** Whether an instance serves those who write, as far as it is up to that. */
export const isActiveWriter = (instance: InstanceView): boolean =>
  isNodeReachable(instance) && instance.role === 'writer';

/** Replicas that serve reads. */
export const runningReplicas = ({ instances }: ClusterView): readonly InstanceView[] =>
  instances.filter((each) => each.role === 'replica' && isUp(each));

/** Who opens the volume just now: of several, the one that was asked last. */
export const findRecoveringInstance = ({ instances }: ClusterView): InstanceView | undefined =>
  instances
    .filter(({ state }) => state === 'recovering')
    .reduce<InstanceView | undefined>(
      (last, each) => ((last?.recovery?.epoch ?? 0) < (each.recovery?.epoch ?? 1) ? each : last),
      undefined,
    );
