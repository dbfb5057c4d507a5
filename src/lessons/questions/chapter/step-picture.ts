import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { statusGroupId } from '../../../status/cluster/status-group.ts';
import type { ChapterStep } from '../../steps/step.ts';
import { focusedGroupOfStep } from '../../steps/step-setup.ts';
import type { ClusterChoice } from '../cluster-renderer.ts';

/** Returns what a step's picture shows, in the app and in the transcript. */
export function stepPicture(step: ChapterStep, view: ClusterView): ClusterChoice {
  const focus = focusedGroupOfStep(step);
  const group = view.groups[typeof focus === 'number' ? focus : statusGroupId(view)];
  return {
    show: view.groups.length > 1 ? ['segments'] : [],
    ...(typeof step.picture === 'function' ? step.picture(view) : step.picture),
    ...(group && { group }),
  };
}
