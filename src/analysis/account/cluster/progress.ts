/** Finds the work that goes on after an action, so that a replay can follow it. */
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { ClusterHistory } from './cluster-history.ts';
import type { ClusterState } from './cluster-state.ts';
import type { MilestoneKind } from './milestones.ts';

export interface MachineStart {
  readonly machine: string;
  /** When it was up, or went down again. Null while it is starting. */
  readonly endUs: Micros | null;
}

export function findNewInstance(
  az: string,
  at: Position,
  history: ClusterHistory,
): string | undefined {
  const before = history.stateBefore(at);
  const isNew = (each: ClusterState['instances'][number]): boolean =>
    each.az === az && before.instances.every(({ id }) => id !== each.id);
  return history.findState(at, ({ instances }) => instances.some(isNew))?.instances.find(isNew)?.id;
}

function startedMachines(act: Act, at: Position, history: ClusterHistory): readonly string[] {
  if (act.op === 'add-instance') return [findNewInstance(act.az, at, history) ?? []].flat();
  if (act.op === 'restore')
    return history.next('restarting', act.target, at)?.at.timeUs === at.timeUs ? [act.target] : [];
  if (act.op !== 'restore-zone') return [];
  return history.milestones.flatMap((each) =>
    each.kind === 'restarting' && each.at.timeUs === at.timeUs ? each.subject : [],
  );
}

export const listStarts = (act: Act, at: Position, history: ClusterHistory): MachineStart[] =>
  startedMachines(act, at, history).map((machine) => ({
    machine,
    endUs: history.endOfStart(machine, at)?.at.timeUs ?? null,
  }));

/** Returns what keeps the repair of a node from finishing, at the end of the history. */
export function findRepairObstacle({ states }: ClusterHistory, node: string) {
  const { copying, blocked } = (states.at(-1) ?? states[0]).repair;
  // The node's copies in other groups can still make progress.
  if (copying.some(({ from }) => from === node)) return undefined;
  return blocked.find((each) => each.node === node)?.obstacle;
}

/** True if a repair has begun, and time will finish it. */
export function isRepairing(history: ClusterHistory): boolean {
  const count = (kind: MilestoneKind) =>
    history.milestones.filter(
      (each) => each.kind === kind && !findRepairObstacle(history, each.subject),
    ).length;
  return count('repair-begun') > count('repaired') + count('repair-undone');
}
