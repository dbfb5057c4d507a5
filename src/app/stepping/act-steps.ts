import { stepActKind } from '../../lessons/stepping/acts.ts';
import type { Run } from '../../scenario/run.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';

/** A step that the user added: the kills of one instant, or the restarts of one click. */
export interface ActStep {
  readonly kind: 'fault' | 'repair';
  readonly before: Position;
  readonly after: Position;
}

/** Returns the steps that the user's acts add from `start` on. */
export function actSteps({ interventions }: Run, start: Position): readonly ActStep[] {
  const steps: ActStep[] = [];
  for (const { at, act } of interventions.filter((each) => comparePositions(each.at, start) >= 0)) {
    const kind = stepActKind(act);
    const last = steps.at(-1);
    const isSameStep = last?.before.n === at.n || (last?.kind === 'fault' && kind === 'fault');
    if (last && comparePositions(at, last.after) < 0) {
      if (isSameStep) continue;
      steps[steps.length - 1] = { ...last, after: at };
    }
    if (kind) steps.push({ kind, before: at, after: endOfInstant(at.timeUs) });
  }
  return steps;
}
