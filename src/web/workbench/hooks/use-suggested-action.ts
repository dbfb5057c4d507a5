import type { ViewAction } from '../../../app/store/ui-state.ts';
import { useRunSummary } from '../../kit/hooks/page.ts';
import { useApplyAct } from './use-run-action.ts';

/**
 * Returns the action that would unblock the cluster, or null if the cluster is healthy or no action
 * would help.
 */
export function useSuggestedAction(): ViewAction | null {
  const action = useRunSummary((summary) => summary.status.action);
  const intervene = useApplyAct();
  // The caption already offers to let Aurora replace a node.
  if (!action || action.act.op === 'replace') return null;
  const run = (): void => {
    intervene(action.act);
    // The button disappears once the cluster is unblocked, so move focus to the caption.
    document.getElementById('caption')?.focus();
  };
  return { label: action.label, run };
}
