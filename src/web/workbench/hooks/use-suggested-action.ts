import type { ViewAction } from '../../../app/store/ui-state.ts';
import { useRunSummary } from './page.ts';
import { useApplyAct } from './use-run-action.ts';

/** The deed that ends what the cluster waits for; null while nothing is amiss, or nothing helps. */
export function useSuggestedAction(): ViewAction | null {
  const action = useRunSummary((summary) => summary.status.action);
  const intervene = useApplyAct();
  if (!action) return null;
  const run = (): void => {
    intervene(action.act);
    // The button goes with the wait that it ends.
    document.getElementById('telling')?.focus();
  };
  return { label: action.label, run };
}
