import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** An opened machine belongs to one scenario, so it closes when another one opens. */
export function resetOpenedWithScenario(player: RunPlayer, store: AppStore): void {
  let scenarioId = player.run().scenario.id;
  // Inside a batch, a link opens its machine before the player reports the link's run.
  store.subscribe(({ opened }, before) => {
    if (opened !== before.opened) scenarioId = player.run().scenario.id;
  });
  player.subscribe(() => {
    if (player.run().scenario.id !== scenarioId) store.getState().setOpened(undefined);
  });
}
