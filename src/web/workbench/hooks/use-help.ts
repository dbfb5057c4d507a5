import type { ViewAction } from '../../../app/store/look.ts';
import { useSummary } from './page.ts';
import { useIntervene } from './use-perform.ts';

/** The deed that ends what the cluster waits for; null while nothing is amiss, or nothing helps. */
export function useHelp(): ViewAction | null {
  const action = useSummary((summary) => summary.status.action);
  const intervene = useIntervene();
  if (!action) return null;
  const run = (): void => {
    intervene(action.act);
    // The button goes with the wait that it ends.
    document.getElementById('telling')?.focus();
  };
  return { label: action.label, run };
}
