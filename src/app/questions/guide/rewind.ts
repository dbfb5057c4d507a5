/** Puts the run back to a step that the reader has left. */

import type {
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../../lessons/kit/question.ts';
import type { Run } from '../../../scenario/run.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import type { QuestionActions } from '../runner/question-actions.ts';
import type { QuestionDeps } from '../runner/question-deps.ts';
import { countPresetInterventions } from '../runner/question-openings.ts';
import type { QuestionPlayback } from '../runner/question-playback.ts';
import type { PastStep } from './guide-state.ts';

export interface RewindDeps extends QuestionDeps {
  readonly playback: QuestionPlayback;
  readonly actions: QuestionActions;
  readonly runner: {
    moment(): QuestionMoment;
    caption(): QuestionCaption | null;
    runAction(action: QuestionAction): Promise<void>;
    refresh(): void;
  };
}

/** More actions than any question suggests in one run. */
const MAX_REPLAYED_ACTIONS = 20;

/** Returns to `at` in `leftRun` or, without one, in the current run, whose later acts it undoes. */
export function rewindTo(
  { player, actions, question }: RewindDeps,
  at: Position,
  leftRun?: Run,
): void {
  if (leftRun) {
    const rateUs = question()?.opening(leftRun)?.rateUs ?? player.rateUs();
    actions.openRun({ run: leftRun, at, rateUs }, question());
    return;
  }
  const hasLaterAct = () =>
    player
      .run()
      .interventions.slice(countPresetInterventions(player.run(), question()))
      .some((each) => comparePositions(each.at, at) >= 0);
  player.batch(() => {
    // Undo replays the run up to the playhead, so it is cheaper after the seek.
    player.seek(at);
    while (hasLaterAct() && player.canUndo()) player.undo();
    player.seek(at);
  });
}

export async function reopen({ actions, playback, runner, question }: RewindDeps): Promise<void> {
  const opening = question()?.opening(undefined, runner.moment().word);
  if (!opening) return;
  actions.openRun(opening, question());
  await playback.playOpening(opening.until, true);
}

/**
 * Rebuilds the run that preceded a link's run, by taking the suggested actions again for as long as
 * `shouldContinue` returns true. Resolves to the steps that it passed.
 */
export async function replayFirstRun(
  deps: RewindDeps,
  shouldContinue: () => boolean,
): Promise<readonly PastStep[]> {
  const { runner, playback, player } = deps;
  await reopen(deps);
  const trail = [{ at: player.position(), isAsking: true, index: 0 }];
  for (let count = 0; count < MAX_REPLAYED_ACTIONS && shouldContinue(); count++) {
    const { action, inputs } = runner.caption() ?? {};
    if (!action || action.opensRun) break;
    // As in `QuestionGuide.choose`, an opening caption with inputs is a step of its own.
    if (count > 0 || inputs) trail.push({ at: player.position(), isAsking: false, index: 0 });
    await runner.runAction(action);
    await playback.finish();
  }
  return trail;
}

/** Like `replayFirstRun`, for a question whose every step opens a run. It stops at step `stopIndex`. */
export async function replayStops(
  deps: RewindDeps,
  stopIndex: number,
  shouldContinue: () => boolean,
): Promise<readonly PastStep[]> {
  const { runner, playback, player } = deps;
  await reopen(deps);
  const trail: PastStep[] = [];
  for (let index = 0; index < stopIndex && shouldContinue(); index++) {
    const action = runner.caption()?.action;
    if (!action) break;
    trail.push({ at: player.position(), isAsking: index === 0, index, leftRun: player.run() });
    await runner.runAction(action);
    await playback.finish();
  }
  return trail;
}
