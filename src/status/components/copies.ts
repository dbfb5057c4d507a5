import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { behindIn } from './behind.ts';
import { type ComponentStatus, defineStatusTable } from './condition.ts';
import { hostIn, type Machine, type NodeStatus, nodeStatus } from './machines.ts';

/** The first that is true of a copy is how it stands. */
export const COPY_CONDITIONS = defineStatusTable({
  replaced: ['ban', 'well', 'replaced'],
  down: ['cross', 'fail', 'down'],
  isolated: ['unlink', 'fail', 'partitioned'],
  'to come': ['copy', 'well', 'being created'],
  filling: ['copy', 'warn', 'being repaired'],
  suspected: ['question', 'warn', 'suspect'],
  damaged: ['warning', 'fail', 'corrupted'],
  'catching up': ['catching', 'warn', 'catching up'],
  well: [null, 'well', 'up to date'],
});

export type SegmentStatus = (typeof COPY_CONDITIONS)[keyof typeof COPY_CONDITIONS];

export function segmentStatus(
  view: ClusterView,
  { state, host, damage, simulated }: SegmentView,
): SegmentStatus {
  if (state === 'retired') return COPY_CONDITIONS.replaced;
  if (state === 'down') return COPY_CONDITIONS.down;
  if (hostIn(view, host)?.isolated || simulated === 'disk-failure') return COPY_CONDITIONS.isolated;
  if (state === 'absent') return COPY_CONDITIONS['to come'];
  if (state === 'hydrating') return COPY_CONDITIONS.filling;
  if (state === 'suspected') return COPY_CONDITIONS.suspected;
  if (damage.length > 0) return COPY_CONDITIONS.damaged;
  return state === 'catching up' ? COPY_CONDITIONS['catching up'] : COPY_CONDITIONS.well;
}

/** Whether a copy is out of reach because its machine is. */
export const isAway = ({ name }: ComponentStatus): boolean =>
  name === 'down' || name === 'isolated';

/** How a machine stands, with the copies on it. */
export const nodeStatusWithSegments = (view: ClusterView, machine: Machine): NodeStatus =>
  nodeStatus(
    machine,
    view.groups.some((group) => behindIn(group).some(({ host }) => host === machine.id)),
  );
