import { findPresetRun, opensAtResult } from '../../scenario/preset-run.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

/** Returns to the run's opening without the user's actions. Undo brings them back. */
export function startOver(player: RunPlayer): void {
  const { scenario, seed } = player.run();
  const opening = findPresetRun(scenario.id);
  const interventions = opening?.run.interventions ?? [];
  // With a copy of the scenario, the player starts a new run at the given position.
  player.replaceRun(
    { scenario: { ...scenario }, seed, interventions },
    opening?.at ?? START_POSITION,
  );
  // A seek ends playback, which would leave the moment that the demonstration is about.
  if (opening && opensAtResult(scenario.id)) player.seek(opening.at);
}
