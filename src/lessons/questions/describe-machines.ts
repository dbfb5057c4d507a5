import { type Machine, machineAnswers, nodeStatus } from '../../status/components/machines.ts';
import { capitalize, formatList } from '../../text/format.ts';

export const machineName = (id: string): string => (id === 'W' ? 'the writer' : id);

/** For screen readers: the state of each node or instance that is not responding, then the rest in one list. */
export function describeMachines(machines: readonly Machine[]): string {
  const isReplaced = machines.some(
    (each) => 'role' in each && each.role === 'writer' && each.id !== 'W',
  );
  const nameOf = ({ id }: Machine): string =>
    id === 'W' && isReplaced ? 'the old writer' : machineName(id);
  const up = machines.filter(machineAnswers).map(nameOf);
  const others = machines
    .filter((machine) => !machineAnswers(machine))
    .map((machine) => `${capitalize(nameOf(machine))}: ${nodeStatus(machine).label}.`);
  return [...others, ...(up.length > 0 ? [`Running: ${formatList(up)}.`] : [])].join(' ');
}
