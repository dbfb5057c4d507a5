import type { RunPlayer } from '../run/run-player.ts';
import type { StepSelection } from './step-selection.ts';

/**
 * Ends stepping. Returns a function that resumes it, provided that the run and the position have not
 * changed since.
 */
export function suspendStepping(player: RunPlayer, selection: StepSelection): () => void {
  const step = selection.getState();
  if (step !== null && player.state() === 'stepping') player.finishStep();
  const [run, count] = [player.run(), player.count()];
  selection.setState(null);
  return () => {
    if (player.run() === run && player.count() === count && !player.isPlaying())
      selection.setState(step);
  };
}
