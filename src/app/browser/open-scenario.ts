import { findPresetRun } from '../../scenario/preset-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * Begins a scenario anew: a demonstration with its own seed and script where it opens, any other with the
 * present seed. A name that nothing has changes nothing.
 */
export function openScenario(player: RunPlayer, store: AppStore, id: string): void {
  const opening = findPresetRun(id);
  if (opening === undefined) return;
  const { run, at } = opening;
  const { seed } = player.run();
  player.open(run.interventions.length > 0 ? run : { ...run, seed }, at);
  store.getState().setDescribedScenario(run.scenario);
}
