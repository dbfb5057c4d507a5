/** Decides whether the workbench follows the user's own statement or the workload. */
import { isTypedScript } from '../../analysis/requests/row/typed-script.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppState, AppStore } from './app-store.ts';

/** Returns the user's last statement in a run. Passing it to `leaveStatement` follows the workload. */
export const lastTypedAct = (interventions: readonly Intervention[]): Act | null =>
  interventions.findLast(({ act }) => isTypedScript(act))?.act ?? null;

/** True if the user has returned to the workload, and has run no statement since. */
export const hasLeftStatement = ({ leftStatement, summary }: AppState): boolean =>
  leftStatement !== null && leftStatement === lastTypedAct(summary.interventions);

/** Chapters draw the workbench's views too, and choose their own subjects. */
export const followsOwnStatement = (state: AppState): boolean =>
  !state.hidesTools && state.followedTxn === null && !hasLeftStatement(state);

/** The live first screen shows the workload, so playing it is a return to the workload. */
export function leaveStatementWhenLive(player: RunPlayer, store: AppStore): void {
  player.subscribe(() => {
    const { screen, leaveStatement } = store.getState();
    if (screen.kind === 'first' && player.isPlaying())
      leaveStatement(lastTypedAct(player.run().interventions));
  });
}
