import { remedyLabel } from '../../analysis/wording/remedy.ts';
import { createMemo } from '../../base/memoize.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import type { StatusSummary } from '../store/app-store.ts';

function computeStatus(player: RunPlayer): StatusSummary {
  const view = player.view();
  const { remedy, writes } = diagnosePlayer(player);
  const { action, isAutomatic } = remedy;
  return {
    action: action && { ...action, label: remedyLabel(action, currentWriter(view)?.id) },
    isAwaiting: isAutomatic,
    awaited: (writes === 'wait' && action?.target) || null,
  };
}

/** Creates a selector that returns the same object until the view changes. */
export function createStatusSelector(player: RunPlayer): () => StatusSummary {
  const memo = createMemo<StatusSummary>();
  return () => memo([player.view()], () => computeStatus(player));
}
