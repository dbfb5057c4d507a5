import { differsOnlyInLeftOut } from '../../scenario/acts/left-out.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { positionOfDivergence } from './run-history.ts';
import type { RunPlayer } from './run-player.ts';

/** Undoes the last act, and returns to the moment at which it was applied. False if there is none. */
export function undoAndReturn(player: RunPlayer): boolean {
  const [before, now] = [player.run(), player.position()];
  if (!player.canUndo()) return false;
  // Undo alone starts a replay up to the present, which subscribers must not show as a long seek.
  player.batch(() => {
    player.undo();
    const after = player.run();
    // A comparison is about how the run ends, so undoing one keeps the time.
    if (differsOnlyInLeftOut(before, after)) return;
    const changedAt = after.scenario === before.scenario && positionOfDivergence(before, after);
    if (changedAt && comparePositions(changedAt, now) < 0) player.seek(changedAt);
  });
  return true;
}
