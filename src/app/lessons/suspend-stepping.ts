import type { RunPlayer } from '../run/run-player.ts';
import type { LazyStepper } from '../stepping/lazy-stepper.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';

/**
 * Ends stepping. Returns a function that resumes it, provided that the run and the position have not
 * changed since.
 */
function suspendStepping(player: RunPlayer, selection: StepSelection): () => void {
  const step = selection.getState();
  if (step !== null && player.state() === 'stepping') player.finishStep();
  const [run, count] = [player.run(), player.count()];
  selection.setState(null);
  return () => {
    if (player.run() === run && player.count() === count && !player.isPlaying())
      selection.setState(step);
  };
}

/**
 * The stepper goes on when the tools are shown or hidden. It covers the view in which it started, so
 * choosing another view or a lesson suspends it until the user returns. A replay ends instead.
 */
export function suspendSteppingElsewhere(
  player: RunPlayer,
  store: AppStore,
  selection: StepSelection,
  stepper: LazyStepper,
): void {
  let suspended: { readonly tab: ViewTab; resume(): void } | null = null;
  store.subscribe(({ screen, tab }, before) => {
    if (screen === before.screen) return;
    const showsStepsOf = (startTab: ViewTab): boolean =>
      screen.kind === 'first' || (screen.kind === 'workbench' && tab === startTab);
    if (!showsStepsOf(before.tab)) stepper.replay?.leave(false);
    if (selection.getState() !== null)
      suspended = showsStepsOf(before.tab)
        ? null
        : { tab: before.tab, resume: suspendStepping(player, selection) };
    else if (suspended && showsStepsOf(suspended.tab)) {
      suspended.resume();
      suspended = null;
    }
  });
}
