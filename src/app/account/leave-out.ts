/** “Without it” and “Include it”. Each resolves to false if it was stopped or had nothing to do. */
import type { RunAction } from '../../analysis/account/actions/action.ts';
import { allActsOf, differsOnlyInLeftOut, withAllActions } from '../../scenario/acts/left-out.ts';
import type { Run } from '../../scenario/run.ts';
import { isWordUpdate } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { RunTimeline } from '../run/run-timeline.ts';
import { accountFeedOf } from './account-feed.ts';
import { draftWithout } from './draft-without.ts';

/** The time to which a run was to be recomputed. The player forgets it if the user stops the seek. */
const targetUs = new WeakMap<Run, Micros>();

/** Shows the run without the action, and with any other that was left out before. */
export async function leaveOut(handle: PlayerHandle, action: RunAction): Promise<boolean> {
  const { player } = handle;
  const run = player.run();
  const chosen = indexesOf(action, run);
  if (chosen.length === 0) return false;
  const untilUs = furthestUs(player);
  player.pause();
  const feed = accountFeedOf(handle);
  const draft = await feed.runTask(draftWithout(handle, chosen));
  if (!draft || player.run() !== run) return false;
  if (draft.recording) feed.offer(draft.recording);
  return show(handle, draft.run, untilUs, draft.timeline);
}

export async function includeAgain(handle: PlayerHandle): Promise<boolean> {
  const { player } = handle;
  const run = player.run();
  if (run.leftOut === undefined) return false;
  // The player recognizes the original's own list of acts, and may still have its timeline.
  const earlier = player.history().past.at(-1)?.run;
  const isOriginal = earlier && !earlier.leftOut && differsOnlyInLeftOut(earlier, run);
  return show(handle, isOriginal ? { ...earlier } : withAllActions(run), furthestUs(player));
}

/** Returns the indexes of the action's acts, and of the stepper's reservation of a row for them. */
function indexesOf({ interventions }: RunAction, run: Run): readonly number[] {
  return allActsOf(run).flatMap((each, index, all) => {
    const next = all[index + 1];
    const owner = next && isWordUpdate(each.act, next.act) ? next : each;
    return interventions.some(({ at, act }) => at === owner.at && act === owner.act) ? index : [];
  });
}

function furthestUs(player: RunPlayer): Micros {
  const run = player.run();
  const us = Math.max(player.edge().timeUs, player.destination().timeUs, targetUs.get(run) ?? 0);
  // With fewer events in its microsecond, an act's position would lie beyond the player's.
  return allActsOf(run).some(({ at }) => at.timeUs === us) ? us + 1 : us;
}

function show(
  { player, stepper }: PlayerHandle,
  run: Run,
  untilUs: Micros,
  draft?: RunTimeline,
): Promise<boolean> {
  targetUs.set(run, untilUs);
  // A script's later acts have been simulated, but they do not count as played.
  draft?.restoreKeyframe(endOfInstant(untilUs));
  player.batch(() => {
    stepper.stop();
    player.pause();
    player.replaceRun(run, undefined, draft);
    player.seek(endOfInstant(untilUs));
  });
  return player.settled();
}
