import type { ViewTab } from '../../../../app/store/views.ts';
import type { Run } from '../../../../scenario/run.ts';
import type { Position } from '../../../../sim/engine/time.ts';
import { usePage } from '../../hooks/page.ts';

/** Runs that the laboratory has opened: whoever comes back from one means the run before. */
const runsOpenedFromLab = new WeakSet<Run>();

interface RunOpener {
  /** The present run is one that the laboratory has opened, and nothing was done to it. */
  readonly isLabRunOpen: boolean;
  /** Shows a moment of a run in another view. Undo leads back to the run before. */
  open(
    run: Run,
    at: Position,
    options: { readonly tab: ViewTab; readonly toastText: string },
  ): void;
}

/** From an answer to a moment of the run that it rests on. */
export function useRunOpener(): RunOpener {
  const { player, store } = usePage();
  return {
    isLabRunOpen: runsOpenedFromLab.has(player.run()),
    open: (run, at, { tab, toastText }) => {
      runsOpenedFromLab.add(run);
      player.pause();
      if (player.run() === run) player.seek(at);
      else player.replaceRun(run, at);
      store.getState().setTab(tab);
      store.getState().toast(toastText, { action: 'undo' });
    },
  };
}
