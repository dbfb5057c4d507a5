import { stepActKind } from '../../lessons/captions/stepper/acts.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** A step that the user added: the kills of one instant, or the restarts of one click. */
export interface ActStep {
  readonly kind: 'fault' | 'repair';
  readonly killsWriter: boolean;
  readonly before: Position;
  readonly after: Position;
}

/** Returns the steps that the user's acts add from `start` on. */
export function actSteps(player: RunPlayer, start: Position): readonly ActStep[] {
  const { interventions } = player.run();
  const steps: ActStep[] = [];
  for (const { at, act } of interventions.filter((each) => comparePositions(each.at, start) >= 0)) {
    const kind = stepActKind(act);
    const last = steps.at(-1);
    // The story's crash has a press of its own, so Previous step must undo it alone.
    const killsWriter = act.op === 'crash' && act.target === player.writerAt(at);
    const isSameStep =
      last?.before.n === at.n || (last?.kind === 'fault' && kind === 'fault' && !killsWriter);
    if (last && comparePositions(at, last.after) < 0) {
      if (isSameStep) continue;
      steps[steps.length - 1] = { ...last, after: at };
    }
    if (kind) steps.push({ kind, killsWriter, before: at, after: endOfInstant(at.timeUs) });
  }
  return steps;
}
