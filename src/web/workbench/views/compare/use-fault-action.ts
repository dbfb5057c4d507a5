import type { ViewAction } from '../../../../app/store/ui-state.ts';
import { killOrRestartZoneAction, toggleSlowAction } from '../../../../scenario/acts/power.ts';
import { hasManyNodes } from '../../../../status/components/nodes.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import { SLOW_DISK_NODE } from './faults.tsx';

/** Returns the remedy for a blocked cluster, or else a fault that both systems can have. */
export function useFaultAction(): ViewAction | null {
  const { player } = usePage();
  const suggestedAction = useSuggestedAction();
  const intervene = useApplyAct();
  const choose = () => {
    const view = player.view();
    // Among many nodes, a zone is the smallest storage fault that both systems can have.
    const [{ act, on }, start, end] = hasManyNodes(view)
      ? [killOrRestartZoneAction(view, 'B'), 'Kill AZ B', 'Restart AZ B']
      : [toggleSlowAction(view, SLOW_DISK_NODE), 'Slow down a disk', 'Restore disk speed'];
    return act && { label: on ? end : start, run: () => intervene(act) };
  };
  useRunSummary(() => choose()?.label);
  return suggestedAction ?? choose();
}
