import type { ViewDeed } from '../../../app/store/look.ts';
import { useSummary } from './page.ts';
import { useIntervene } from './use-perform.ts';

/** The deed that ends what the cluster waits for; null while nothing is amiss, or nothing helps. */
export function useHelp(): ViewDeed | null {
  const deed = useSummary((summary) => summary.situation.deed);
  const intervene = useIntervene();
  if (!deed) return null;
  const run = (): void => {
    intervene(deed.act);
    // The button goes with the wait that it ends.
    document.getElementById('telling')?.focus();
  };
  return { words: deed.words, run };
}
