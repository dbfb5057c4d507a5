import { endOfInstant } from '../../sim/engine/time.ts';
import { endsWithBurstRace } from './run-history.ts';
import type { RunPlayer } from './run-player.ts';
import { undoAndReturn } from './undo-and-return.ts';

/**
 * Undoes the last action, and returns to the moment of it. If that was a change of quorum
 * settings, the previous run is restored at the current time instead of at its start.
 */
export function undoLastAction(player: RunPlayer): void {
  const { timeUs } = player.position();
  const { scenario, leftOut } = player.run();
  player.keepPlayingAcross(() => {
    // The stepper's statements came after the fault that the caption offers to undo.
    const isStatement = (): boolean =>
      !endsWithBurstRace(player.run()) &&
      ['sql', 'reserve-row'].includes(player.run().interventions.at(-1)?.act.op ?? '');
    const hasWord = player.run().interventions.some(({ act }) => act.op === 'reserve-row');
    const isSameRun = (): boolean =>
      player.run().scenario === scenario && player.run().leftOut === leftOut;
    while (hasWord && isSameRun() && isStatement() && undoAndReturn(player));
    if (isSameRun()) undoAndReturn(player);
    if (player.run().scenario !== scenario) player.seek(endOfInstant(timeUs));
  });
}
