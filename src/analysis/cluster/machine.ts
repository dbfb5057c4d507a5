import { clickActionFor } from '../../scenario/acts/click-action.ts';
import type { ComponentStatus } from '../../status/components/component-status.ts';
import { nodeStatusInCluster } from '../../status/components/empty-nodes.ts';
import {
  isDownOrDestroyed,
  type NodeOrInstanceView,
  type NodeStatus,
  nodeStatus,
} from '../../status/components/nodes.ts';
import type { Context } from './context.ts';
import type { MachineModel, Note } from './model.ts';

export const statusNote = ({ label, tone, icon }: ComponentStatus, ...longer: string[]): Note => ({
  wordings: [...longer, label],
  tone: tone === 'healthy' ? 'plain' : tone,
  icon,
});

/** True if no message gets between the two machines, in at least one direction. */
export const isCut = (a: NodeOrInstanceView, b: NodeOrInstanceView): boolean =>
  healthOf(a) !== 'up' ||
  healthOf(b) !== 'up' ||
  a.cutFrom.includes(b.id) ||
  b.cutFrom.includes(a.id);

export function healthOf(machine: NodeOrInstanceView): MachineModel['health'] {
  if (isDownOrDestroyed(machine)) return 'down';
  const isSilent = machine.isolated || machine.state === 'restarting';
  return isSilent || nodeStatus(machine).name === 'failing' ? 'unreachable' : 'up';
}

const CONDITIONS: Partial<Record<NodeStatus['name'], MachineModel['condition']>> = {
  starting: 'starting',
  restarting: 'starting',
  slow: 'slow',
  congested: 'slow',
  lost: 'destroyed',
};

/** A lesson's note replaces the machine's own, unless the machine has failed. */
export function deriveMachine(
  { view, options, hides }: Context,
  machine: NodeOrInstanceView,
  ownNote: Note | null,
): MachineModel {
  const { id } = machine;
  const health = healthOf(machine);
  const { name, label } = nodeStatusInCluster(view, machine);
  return {
    id,
    status: label,
    health,
    condition: CONDITIONS[name],
    note: (health === 'up' ? options.notes?.[id] : null) ?? ownNote,
    isDim: false,
    action: hides('controls') ? null : clickActionFor(view, id),
  };
}
