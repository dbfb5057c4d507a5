import type { RunAction } from '../../analysis/account/actions/action.ts';
import { allActsOf, withActs, withAllActions } from '../../scenario/acts/left-out.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';

export function leaveOut(handle: PlayerHandle, action: RunAction): Promise<boolean> {
  const run = handle.player.run();
  const isChosen = allActsOf(run).map((each) => action.interventions.includes(each));
  const acts = withAllActions(run).interventions.map((each, index) =>
    isChosen[index] ? { ...each, reason: 'chosen' as const } : each,
  );
  return show(handle, withActs(run, acts));
}

export const includeAgain = (handle: PlayerHandle): Promise<boolean> =>
  show(handle, withAllActions(handle.player.run()));

function show({ player }: PlayerHandle, run: Run): Promise<boolean> {
  const end = endOfInstant(player.edge().timeUs);
  player.batch(() => {
    player.pause();
    player.replaceRun(run);
    player.seek(end);
  });
  return player.settled();
}
