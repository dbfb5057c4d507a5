import { findPresetRun, opensAtResult } from '../../scenario/preset-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * Opens a preset scenario as a new run. A scripted preset uses its own seed and start position, and
 * any other preset keeps the current seed. Playback continues, unless it would leave the moment that a
 * demonstration is about. Does nothing if the ID is unknown.
 */
export function openScenario(player: RunPlayer, store: AppStore, id: string): void {
  const opening = findPresetRun(id);
  if (opening === undefined) return;
  const { run, at } = opening;
  const { seed } = player.run();
  const open = () => player.open(run.interventions.length > 0 ? run : { ...run, seed }, at);
  if (opensAtResult(id)) open();
  else player.keepPlayingAcross(open);
  store.getState().setDescribedScenario(run.scenario);
}
