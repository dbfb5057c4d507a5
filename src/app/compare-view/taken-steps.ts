/**
 * Records each Next step of a run, so that Previous step can undo it. The stops alone cannot say where a
 * step began: it may have been at a kill, or wherever the user had paused.
 */
import type { Run } from '../../scenario/run.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { arrive } from '../director/traveler.ts';
import type { RunPlayer } from '../run/run-player.ts';

interface TakenStep {
  readonly from: Position;
  /** Unset while the step's end is being searched for. */
  toUs?: Micros;
}

const stepsOf = new WeakMap<Run, readonly TakenStep[]>();

export async function takeStep(player: RunPlayer, move: () => unknown): Promise<void> {
  // A press on the way to a stop only arrives there.
  if (arrive(player)) return;
  const step: TakenStep = { from: player.position() };
  stepsOf.set(player.run(), [...(stepsOf.get(player.run()) ?? []), step]);
  await move();
  step.toUs = player.destination().timeUs;
}

/** Returns the start of the latest step that has led to the playhead. */
export function findStepStart(player: RunPlayer): Position | undefined {
  const nowUs = player.destination().timeUs;
  const leadsHere = ({ from, toUs = nowUs }: TakenStep) => toUs === nowUs && from.timeUs < nowUs;
  return stepsOf.get(player.run())?.findLast(leadsHere)?.from;
}
