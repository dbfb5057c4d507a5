import { arrive } from '../director/traveler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { StepSelection } from '../stepper/step-selection.ts';
import { coveredViewName } from '../store/covered-view.ts';
import type { Screen } from '../store/navigation/screen.ts';
import type { LessonDeps } from './question-lesson.ts';

/**
 * Ends stepping. Returns a function that resumes it, provided that the run and the position have not
 * changed since.
 */
function suspendStepping(player: RunPlayer, selection: StepSelection): () => void {
  const step = selection.getState();
  if (step !== null) arrive(player);
  const [run, count] = [player.run(), player.count()];
  selection.setState(null);
  return () => {
    if (player.run() === run && player.count() === count && !player.isPlaying())
      selection.setState(step);
  };
}

/**
 * The steps cover the tools' view and panels. Choosing “All tools”, another view or a lesson therefore
 * suspends them until the user returns. A replay ends instead. Both go on when the tools are hidden.
 */
export function suspendSteppingElsewhere({
  player,
  director,
  store,
  stepSelection: selection,
  stepper,
}: LessonDeps): void {
  stepper.coveredView = () => coveredViewName(store);
  let suspended: { readonly origin: Screen; resume(): void } | null = null;
  store.subscribe(({ screen }, before) => {
    if (screen === before.screen) return;
    const showsStepsOf = (origin: Screen): boolean =>
      screen.kind === 'first' ||
      (screen.kind === 'workbench' && origin.kind === 'workbench' && screen.view === origin.view);
    if (!showsStepsOf(before.screen)) director.endReplay();
    if (selection.getState() !== null)
      suspended = showsStepsOf(before.screen)
        ? null
        : { origin: before.screen, resume: suspendStepping(player, selection) };
    else if (suspended && showsStepsOf(suspended.origin)) {
      suspended.resume();
      suspended = null;
    }
  });
}
