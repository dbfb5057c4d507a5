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

/** An act, and the position just after its own event. */
export interface TimedAct {
  readonly act: Act;
  readonly at: Position;
}

interface Addition {
  readonly at: Position;
  /** Undefined until the instance exists, and if it was refused. */
  readonly instance: string | undefined;
  readonly isRefused: boolean;
}

/** Pairs each act that adds an instance with its own. Quick clicks all precede the first instance. */
export function listAdditions(
  acts: readonly TimedAct[],
  history: ClusterHistory,
): readonly Addition[] {
  const additions: Addition[] = [];
  for (const { act, at } of acts) {
    if (act.op !== 'add-instance') continue;
    const known = [
      ...history.stateBefore(at).instances.map(({ id }) => id),
      ...additions.map(({ instance }) => instance),
    ];
    const isNew = ({ id, az }: ClusterState['instances'][number]): boolean =>
      az === act.az && !known.includes(id);
    const state = history.findState(at, ({ instances }) => instances.some(isNew));
    const refusal = history.next('refused', act.az, at);
    const isRefused = !!refusal && (!state || refusal.at.timeUs < state.at.timeUs);
    const instance = isRefused ? undefined : state?.instances.find(isNew)?.id;
    additions.push({ at, instance, isRefused });
  }
  return additions;
}

function restartedMachines({ act, at }: TimedAct, history: ClusterHistory): readonly string[] {
  if (act.op === 'restore')
    return history.next('restarting', act.target, at)?.at.timeUs === at.timeUs ? [act.target] : [];
  if (act.op !== 'restore-zone') return [];
  return history.milestones.flatMap((each) =>
    each.kind === 'restarting' && each.at.timeUs === at.timeUs ? each.subject : [],
  );
}

export function listStarts(acts: readonly TimedAct[], history: ClusterHistory): MachineStart[] {
  const startOf = (machine: string, at: Position): MachineStart => ({
    machine,
    endUs: history.endOfStart(machine, at)?.at.timeUs ?? null,
  });
  return [
    ...listAdditions(acts, history).flatMap(({ instance, at }) =>
      instance ? startOf(instance, at) : [],
    ),
    ...acts.flatMap((each) => restartedMachines(each, history).map((id) => startOf(id, each.at))),
  ];
}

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
