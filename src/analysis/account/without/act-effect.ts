/** Decides what an act would do to a cluster, so that its effects in two runs can be compared. */

import { deepEqual } from '../../../base/json-values.ts';
import type {
  ActOf,
  ActTable,
  CommandOp,
  CrashOp,
  DropOp,
  MessageFaultOp,
} from '../../../scenario/acts/act-families.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import { whyActIsNoOp } from '../../../scenario/acts/preconditions.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { NetworkState } from '../../../sim/aurora/cluster/network.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isInstanceId, RESTORED_INSTANCE_ID } from '../../../sim/aurora/volume/topology.ts';
import type { WorkloadConfig } from '../../../sim/database/workload.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import {
  findHostView,
  findInstanceView,
  isDownOrDestroyed,
  type NodeOrInstanceView,
} from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';
import { targetsOf } from '../actions/action.ts';

export interface ClusterState {
  readonly view: ClusterView;
  readonly network: NetworkState;
  readonly workload: WorkloadConfig;
}

/** In increasing order. A restart of a running machine is `partial` if it ends another fault. */
export const EFFECT = { noTarget: 0, none: 1, partial: 2, full: 3 } as const;

function exists(view: ClusterView, id: ActorId): boolean {
  if (id === RESTORED_INSTANCE_ID) return view.restored !== null;
  if (isSegment(id))
    return view.groups.some(({ segments }) => segments.some((each) => each.id === id));
  return !isInstanceId(id) || findInstanceView(view, id) !== undefined;
}

const machinesOf = (act: Act, { hosts, instances }: ClusterView): readonly NodeOrInstanceView[] =>
  [...hosts, ...instances].filter(({ id, az }) =>
    'az' in act ? az === act.az : targetsOf(act).includes(id),
  );

export function effectOf(act: Act, state: ClusterState): number {
  const { view, network } = state;
  if (!targetsOf(act).every((id) => exists(view, id))) return EFFECT.noTarget;
  if (whyActIsNoOp(() => view, act) !== null || !changesState(act, state)) return EFFECT.none;
  if (act.op !== 'restore' && act.op !== 'restore-zone') return EFFECT.full;
  const machines = machinesOf(act, view);
  if (machines.some(isDownOrDestroyed)) return EFFECT.full;
  const impaired = [...network.slow, ...network.isolated];
  return machines.some(({ id }) => impaired.includes(id)) ? EFFECT.partial : EFFECT.none;
}

/** Covers the acts that the player accepts even when they change nothing. */
function changesState(act: Act, { view, network, workload }: ClusterState): boolean {
  const machines = machinesOf(act, view);
  const isRunning = !machines.some(isDownOrDestroyed);
  const hasControl = isControlPlaneUp(view);
  switch (act.op) {
    case 'slow':
      return network.slow.includes(act.target) !== act.on && isRunning;
    case 'isolate':
      return act.on ? isRunning : network.isolated.includes(act.target);
    case 'isolate-zone':
      return machines.some(({ id }) => network.isolated.includes(id) !== act.on);
    case 'partition': {
      const cut = network.blocked.filter(
        ({ from, to }) => act.from.includes(from) && act.to.includes(to),
      );
      return cut.length !== (act.on ? act.from.length * act.to.length : 0);
    }
    case 'loss':
      return act.ppm !== network.lossPpm;
    case 'duplicate':
      return act.ppm !== network.duplicatePpm;
    case 'workload':
      return !deepEqual(act.workload, workload);
    case 'control':
      return act.on !== hasControl;
    case 'extended-loss':
      return hasControl && view.control.withoutZone === (act.on ? null : act.az);
    case 'promote':
      return hasControl && isRunning && act.target !== view.endpoint.writer;
    case 'set-tier':
      return hasControl && act.tier !== findInstanceView(view, act.target)?.tier;
    case 'replace':
      return hasControl && findHostView(view, act.target)?.segments.length !== 0;
    default:
      act satisfies ActOf<CommandOp | CrashOp | DropOp | 'corrupt'>;
      return true;
  }
}

const RESTARTS = ['restore', 'restore-zone'] as const;
const RECONNECTS = ['isolate', 'isolate-zone', ...RESTARTS] as const;

/** Any other fault is ended by an act of its own kind. */
const ENDED_BY: ActTable<
  readonly Act['op'][],
  CommandOp | MessageFaultOp | 'partition' | 'control' | 'corrupt'
> = {
  crash: RESTARTS,
  'crash-zone': RESTARTS,
  lose: RESTARTS,
  slow: ['slow', ...RESTARTS],
  isolate: RECONNECTS,
  'isolate-zone': RECONNECTS,
};

/** True if `later`, which has lost its effect without `chosen`, was there to undo it. */
export function isOpposite(chosen: Act, later: Act): boolean {
  if (chosen.op === 'add-instance') return later.op === 'remove-instance';
  if ('target' in chosen && 'target' in later && chosen.target !== later.target) return false;
  if (!isFault(chosen))
    return chosen.op === later.op && !isFault(later) && !deepEqual(chosen, later);
  return !isFault(later) && (ENDED_BY[chosen.op] ?? [chosen.op]).includes(later.op);
}
