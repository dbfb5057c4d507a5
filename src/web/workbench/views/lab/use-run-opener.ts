import type { ViewTab } from '../../../../app/store/views.ts';
import type { Run } from '../../../../scenario/run.ts';
import type { Position } from '../../../../sim/engine/time.ts';
import { usePage } from '../../../kit/hooks/page.ts';

/**
 * The runs that the user has opened from an experiment's results. While one of them is open, the
 * experiment keeps its original base run instead of switching to the opened run.
 */
const runsOpenedFromLab = new WeakSet<Run>();

/** Lets the user jump from an experiment's result to the run and position that produced it. */
export function useRunOpener() {
  const { player, director, store } = usePage().app;
  return {
    /** True if the current run was opened from the lab and has not been modified since. */
    isLabRunOpen: runsOpenedFromLab.has(player.run()),
    /** Undo returns to the previous run. */
    open(run: Run, at: Position, tab: ViewTab, toastText: string): void {
      runsOpenedFromLab.add(run);
      director.pause();
      if (player.run() === run) director.seek(at);
      else player.replaceRun(run, at);
      store.getState().setTab(tab);
      store.getState().toast(toastText, { action: 'undo' });
    },
  };
}
