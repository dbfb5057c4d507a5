import { stepActKind } from '../../lessons/captions/stepper/acts.ts';
import type { AnyMoment } from '../../lessons/captions/stepper/step-moment.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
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

/** Returns the latest kill, restart or drop before the playhead, if it can be undone. */
export function undoableAct(player: RunPlayer, moment: AnyMoment | null): Intervention | undefined {
  if (!player.canUndo()) return undefined;
  const now = player.position();
  const last = player
    .run()
    .interventions.findLast(({ at, act }) => stepActKind(act) && comparePositions(at, now) < 0);
  // Undoing a fault from before a typed statement would also undo all the SQL since.
  const start = moment?.isTyped && moment.request.steps[0]?.at;
  return last && start && comparePositions(last.at, start) < 0 ? undefined : last;
}

/**
 * Undoes `target`, or else the last action, and returns to the moment at which it was applied.
 * Resolves to false if that has brought back another run.
 */
export async function undoAct(player: RunPlayer, target?: Intervention): Promise<boolean> {
  const before = player.run();
  const from = target?.at ?? player.position();
  const isSameRun = (): boolean => hasSameScenarioAndSeed(before, player.run());
  player.seek(from);
  while (player.undo() && target && player.run().interventions.includes(target) && isSameRun());
  const changedAt = positionOfDivergence(before, player.run()) ?? from;
  player.seek(comparePositions(changedAt, from) < 0 ? changedAt : from);
  await player.settled();
  return isSameRun();
}
