/**
 * Only a simulation shows which later acts go with an action that is left out. It runs on a copy of
 * the player's timeline and is recorded, so the player and the account need no second pass.
 */
import type { RunRecording } from '../../analysis/account/run-recording.ts';
import { runWithout } from '../../analysis/account/without/run-without.ts';
import { withAllActions } from '../../scenario/acts/left-out.ts';
import type { Run } from '../../scenario/run.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { EVENTS_PER_CLOCK_CHECK } from '../clock/sliced-task.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { RunTimeline } from '../run/run-timeline.ts';
import { accountFeedOf } from './account-feed.ts';
import type { ProgressTask } from './task-queue.ts';

interface Draft {
  readonly run: Run;
  readonly timeline?: RunTimeline;
  readonly recording?: RunRecording | undefined;
}

/** `chosen` has the ascending indexes of the action's acts, among all acts of the player's run. */
export function* draftWithout(
  handle: PlayerHandle,
  chosen: readonly number[],
): ProgressTask<Draft> {
  const { player } = handle;
  const shown = player.run();
  const original = withAllActions(shown);
  // A keyframe may have passed a left-out act, unless the act before that one is still to come.
  const lastShared = Math.min(...chosen, (shown.leftOut?.[0]?.index ?? Infinity) - 1);
  const start = player.forkBeforeAct(lastShared);
  const timeline = player.copyBeforeAct(lastShared);
  const world = timeline.inspect((kernel) => kernel);
  const past = { ...original, interventions: original.interventions.slice(0, chosen[0]) };
  const recording = accountFeedOf(handle).forkFor(past)?.continueAs(past);
  while (recording && !recording.advanceTo(world.position, EVENTS_PER_CLOCK_CHECK)) yield 0;
  timeline.listener = (event) => recording?.read(event, world, timeline.writes());
  try {
    const run = yield* runWithout(original, chosen, start, {
      world,
      reschedule: (acts) => timeline.setInterventions(acts),
      step: () => timeline.stepForward(),
    });
    return { run, timeline, recording: recording?.continueAs(run) };
  } catch (error) {
    if (!(error instanceof RunLimitError)) throw error;
    // A fork may pass the run's limit. The player then stops there, and explains why.
    return { run: yield* runWithout(original, chosen, start) };
  }
}
