import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type {
  ClusterView,
  HostView,
  InstanceView,
  SegmentView,
} from '../../sim/aurora/view/view.ts';
import { defineStatusTable } from './condition.ts';

/** A storage node or an instance. */
export type Machine = HostView | InstanceView;

const MACHINE = defineStatusTable({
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

export type NodeStatus = (typeof MACHINE)[keyof typeof MACHINE];

export const hostIn = ({ hosts }: ClusterView, id: string | null): HostView | undefined =>
  hosts.find((host) => host.id === id);
export const instanceIn = (
  { instances }: ClusterView,
  id: string | null,
): InstanceView | undefined => instances.find((instance) => instance.id === id);
export const machineIn = (view: ClusterView, id: string | null): Machine | undefined =>
  hostIn(view, id) ?? instanceIn(view, id);

/** What is known of any machine, and what only of a storage node or an instance. */
type Known = Pick<Machine, 'state' | 'isolated' | 'cutFrom' | 'simulated'> &
  Partial<Pick<HostView, 'patching' | 'slow' | 'dropNext'>> &
  Partial<Pick<InstanceView, 'role' | 'isNew'>>;

/** The first that is true of a machine is how it stands. */
const INSTEAD_OF_WELL: readonly (readonly [
  condition: NodeStatus,
  isTrue: (machine: Known, isBehind: boolean) => boolean,
])[] = [
  [MACHINE.lost, ({ state }) => state === 'lost'],
  [MACHINE.patching, ({ patching }) => patching === true],
  [MACHINE.down, ({ state }) => state === 'down'],
  [MACHINE.starting, ({ isNew }) => isNew === true],
  [MACHINE.restarting, ({ state }) => state === 'restarting'],
  [MACHINE.fenced, ({ state }) => state === 'fenced'],
  // Replaced, but storage has not rejected it yet.
  [{ ...MACHINE.fenced, label: 'zombie' }, ({ role }) => role === 'zombie'],
  [MACHINE.isolated, ({ isolated }) => isolated],
  [MACHINE.failing, ({ simulated }) => simulated?.endsWith('failure') ?? false],
  [MACHINE.recovering, ({ state }) => state === 'recovering'],
  [MACHINE.attaching, ({ state }) => state === 'attaching'],
  [MACHINE.congested, ({ simulated }) => simulated === 'disk-congestion'],
  [MACHINE.slow, ({ slow }) => slow === true],
  [MACHINE['partly cut off'], ({ cutFrom }) => cutFrom.length > 0],
  [MACHINE['catching up'], (_, isBehind) => isBehind],
  [MACHINE['drops next'], ({ dropNext }) => dropNext === true],
];

/** How a machine stands; `isBehind`: a copy on it lacks records. */
export const nodeStatus = (machine: Machine, isBehind = false): NodeStatus =>
  INSTEAD_OF_WELL.find(([, isTrue]) => isTrue(machine, isBehind))?.[0] ?? MACHINE.well;

/** What is seen of a machine or of a copy on it, or noted of a machine or a zone. */
export type SeenMachine = Pick<
  Machine | SegmentView | NoteOf<'node' | 'instance' | 'zone'>,
  'state'
>;

/** Without power: nothing runs on it, and nothing will by itself. */
export const isOff = ({ state }: SeenMachine): boolean => state === 'down' || state === 'lost';

/** On its way back after it had no power. */
export const isStarting = ({ state }: Pick<Machine, 'state'>): boolean => state === 'restarting';

/** On its way to serve, by itself: it starts, or opens the volume, or learns where that stands. */
export const isComing = ({ state }: Pick<Machine, 'state'>): boolean =>
  state === 'restarting' || state === 'recovering' || state === 'attaching';

/** It runs, as far as it knows itself. */
export const isUp = ({ state }: SeenMachine): boolean => state === 'up' || state === 'open';

/** It runs, and whoever asks it hears an answer. */
export const machineAnswers = (machine: Pick<Machine, 'state' | 'isolated'>): boolean =>
  isUp(machine) && !machine.isolated;

/** Who writes now; clients hear of a new one a little later. */
export const writerOf = (view: ClusterView): InstanceView | undefined =>
  view.instances.find((each) => each.role === 'writer' && isUp(each)) ??
  instanceIn(view, view.endpoint.writer);

/** Whether an instance serves those who write, as far as it is up to that. */
export const isWriting = (instance: InstanceView): boolean =>
  machineAnswers(instance) && instance.role === 'writer';

/** Replicas that serve reads. */
export const openReplicas = ({ instances }: ClusterView): readonly InstanceView[] =>
  instances.filter((each) => each.role === 'replica' && isUp(each));

/** Who opens the volume just now: of several, the one that was asked last. */
export const recoveringIn = ({ instances }: ClusterView): InstanceView | undefined =>
  instances
    .filter(({ state }) => state === 'recovering')
    .reduce<InstanceView | undefined>(
      (last, each) => ((last?.recovery?.epoch ?? 0) < (each.recovery?.epoch ?? 1) ? each : last),
      undefined,
    );
