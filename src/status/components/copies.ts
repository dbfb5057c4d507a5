import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { behindIn } from './behind.ts';
import { type ThingCondition, thingConditions } from './condition.ts';
import { conditionOf, hostIn, type Machine, type MachineCondition } from './machines.ts';

/** The first that is true of a copy is how it stands. */
export const COPY_CONDITIONS = thingConditions({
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

export type CopyCondition = (typeof COPY_CONDITIONS)[keyof typeof COPY_CONDITIONS];

export function copyCondition(
  view: ClusterView,
  { state, host, damage, simulated }: SegmentView,
): CopyCondition {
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
export const isAway = ({ name }: ThingCondition): boolean => name === 'down' || name === 'isolated';

/** How a machine stands, with the copies on it. */
export const machineCondition = (view: ClusterView, machine: Machine): MachineCondition =>
  conditionOf(
    machine,
    view.groups.some((group) => behindIn(group).some(({ host }) => host === machine.id)),
  );
