import type { Micros } from '../../sim/engine/time.ts';
import { isHostReachable } from '../../status/components/nodes.ts';
import { isCrashAct, isRestartAct, pastInterventions } from './observations.ts';
import type { QuestionMoment } from './question.ts';

/** Spreads the failures over the zones, and spares the writer's nearest node. */
export const KILL_ORDER = ['C2', 'B2', 'A2', 'C1', 'B1', 'A1'];

interface FailurePeriod {
  /** The storage nodes that have been killed and not restarted. */
  readonly down: readonly string[];
  readonly fromUs: Micros;
  toUs: Micros;
}

/** Splits the run so far at each kill or restart of storage nodes. */
export function failurePeriods(moment: QuestionMoment): readonly FailurePeriod[] {
  const { hosts, timeUs } = moment.view;
  const periods: FailurePeriod[] = [];
  for (const { at, act } of pastInterventions(moment)) {
    if (!isCrashAct(act) && !isRestartAct(act)) continue;
    const ids = hosts
      .filter(({ id, az }) => ('target' in act ? act.target === id : 'az' in act && act.az === az))
      .map(({ id }) => id);
    if (ids.length === 0) continue;
    const last = periods.at(-1);
    if (last) last.toUs = at.timeUs;
    const others = last?.down.filter((id) => !ids.includes(id)) ?? [];
    const down = isCrashAct(act) ? [...others, ...ids] : others;
    periods.push({ down, fromUs: at.timeUs, toUs: timeUs });
  }
  return periods;
}

/** Returns the running nodes to kill so that `count` are left. */
export const victimsLeaving = ({ view }: QuestionMoment, count: number): readonly string[] =>
  KILL_ORDER.filter((id) => isHostReachable(view, id)).slice(0, -count);
