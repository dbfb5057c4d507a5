import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** A toast's Undo or Switch back applies to one run, so the toast goes when that run is replaced. */
export function dismissStaleUndo(player: RunPlayer, store: AppStore): void {
  let run = player.run();
  player.subscribe(() => {
    if (player.run() === run) return;
    run = player.run();
    const { toasts, dismissToast } = store.getState();
    for (const { id, action } of toasts)
      if (action === 'undo' || action === 'switch back') dismissToast(id);
  });
  // Inside a batch, the toast appears before the player reports the change that it describes.
  store.subscribe(({ toasts }, before) => {
    if (toasts.some((each) => each.action && !before.toasts.includes(each))) run = player.run();
  });
}
