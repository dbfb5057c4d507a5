/**
 * A run with an action left out is a comparison. Its `interventions` are what is simulated, and its
 * `leftOut` holds the rest, so the original run can be rebuilt exactly.
 */
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { LeftOutAct, Run } from '../run.ts';

/** An act that has a reason is left out. */
export interface MarkedAct extends Intervention {
  readonly reason?: LeftOutAct['reason'];
}

/** Returns the objects of `interventions` and `leftOut` in their original order. */
export function allActsOf({ interventions, leftOut = [] }: Run): readonly MarkedAct[] {
  const all = [...interventions];
  for (const each of leftOut) all.splice(each.index, 0, each);
  return all;
}

export function withMarkedActs(
  { scenario, seed }: Pick<Run, 'scenario' | 'seed'>,
  acts: readonly MarkedAct[],
): Run {
  const interventions = acts.filter(({ reason }) => !reason);
  const leftOut = acts.flatMap(({ at, act, reason }, index) =>
    reason ? { at, act, reason, index } : [],
  );
  return { scenario, seed, interventions, ...(leftOut.length > 0 && { leftOut }) };
}

/** Returns the original of a comparison, and any other run itself. Each `act` keeps its identity. */
export function withAllActions(run: Run): Run {
  const unmark = (each: MarkedAct) => (each.reason ? { at: each.at, act: each.act } : each);
  return run.leftOut ? withMarkedActs(run, allActsOf(run).map(unmark)) : run;
}

/** True if the runs differ in what they leave out, and in nothing else. */
export function differsOnlyInLeftOut(a: Run, b: Run): boolean {
  if (a.leftOut === b.leftOut || a.scenario !== b.scenario) return false;
  const [ours, theirs] = [allActsOf(a), allActsOf(b)];
  return ours.length === theirs.length && ours.every(({ act }, i) => act === theirs[i]?.act);
}
