import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import { findRead } from '../../../analysis/cluster/row.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { statusGroupId } from '../../../status/cluster/status-group.ts';
import type { ChapterStep } from '../../chapters/model/step.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';

/** Returns what a step's picture shows, in the app and in the transcript. */
export function stepPicture(step: ChapterStep, view: ClusterView): ClusterChoice {
  const group = view.groups[step.group ?? statusGroupId(view)];
  return {
    show: view.groups.length > 1 ? ['segments'] : [],
    ...(typeof step.picture === 'function' ? step.picture(view) : step.picture),
    ...(group && { group }),
  };
}

/** Also follows the step's SELECT. Until that has been sent, the row's values would give its result away. */
export function playedStepPicture(
  step: ChapterStep,
  moment: ClusterSource,
  startUs: Micros,
): ClusterChoice {
  const picture = stepPicture(step, moment.view);
  if (!step.showsResult) return picture;
  const select = findRead(moment, startUs, () => true);
  const hide = picture.hide ?? [];
  if (select)
    return { ...picture, hide: hide.filter((part) => part !== 'values'), select, write: null };
  return step.prediction ? { ...picture, hide: [...hide, 'values'] } : picture;
}
